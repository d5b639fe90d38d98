// Runs with the text below a chart, so that a chart does not depend on our lab's settings.

import { adaptCharts } from "./plotly.js";
import { guardPlainOutputs } from "./keeping.js";

adaptCharts();
guardPlainOutputs();
