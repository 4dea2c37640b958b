// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later
// Reads {title: {panel, values}}, and prints {title: "colour text"} as Grafana's own library shows each tile.
const { window } = new (require("jsdom").JSDOM)("", { url: "http://localhost/" });
for (const name of ["window", "document", "localStorage", "navigator", "HTMLElement", "Element", "Node"]) globalThis[name] ??= window[name];
const grafana = require("@grafana/data");
const theme = grafana.createTheme();

function shown({ panel, values }) {
  const config = panel.fieldConfig.defaults;
  config.thresholds.steps[0].value = -Infinity;
  const data = values.map((value) => {
    const frame = grafana.toDataFrame({ fields: [{ name: "Value", type: "number", values: [Number(value.replace("Inf", "Infinity"))], config }] });
    frame.fields[0].display = grafana.getDisplayProcessor({ field: frame.fields[0], theme });
    return frame;
  });
  const options = { data, theme, fieldConfig: panel.fieldConfig, reduceOptions: panel.options.reduceOptions, replaceVariables: String };
  return grafana.getFieldDisplayValues(options).map(({ display }) => {
    const colour = ["green", "orange", "red", "blue"].find((name) => theme.visualization.getColorByName(name) === display.color);
    return `${colour ?? display.color} ${grafana.formattedValueToString(display)}`;
  }).join(", ");
}

const tiles = Object.entries(JSON.parse(require("fs").readFileSync(0, "utf8")));
console.log(JSON.stringify(Object.fromEntries(tiles.map(([title, tile]) => [title, shown(tile)]))));
