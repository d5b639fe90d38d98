// Does for other anywidgets, such as Plotly's, what hearing.js does for ours, and then tells Python (plotly_box.py).

import { listenAgain } from "./hearing.js";
import { adaptPage } from "./adapting.js";

export default {
  initialize({ model }) {
    const others = model.get("others").map((id) => listenAgain(model, id));
    void Promise.all(others).then(() => model.send("reconnected"));
  },
  render: () => adaptPage(),
};
