// Runs with the text below a chart, so that a chart does not depend on our lab's settings.

import { keepInView } from "./in_view.js";
import { adaptPage } from "./adapting.js";
import { guardPlainOutputs } from "./keeping.js";

adaptPage();
guardPlainOutputs();

// The chart is the output before this one. One inside a widget is drawn again at every change, and must not move the page.
const text = document.currentScript?.closest(".jp-OutputArea-child:not(.jupyter-widgets *)");
keepInView(text?.previousElementSibling);
