// Run by check.sh, in a folder with the dashboards and Grafana's packages.
const assert = require("node:assert/strict");
const fs = require("node:fs");
const ts = require("typescript");
const { window } = new (require("jsdom").JSDOM)("", { url: "http://localhost/" });
Object.assign(globalThis, { window, document: window.document });
globalThis.navigator ??= window.navigator;
const grafana = require("@grafana/data");
const { lastValueFrom } = require("rxjs");

const NAMES = ["executive", "on-call", "debug"];
const TYPES = "./node_modules/@grafana/schema/dist/types";
const read = (file) => JSON.parse(fs.readFileSync(file, "utf8"));

// -- the types

const without = (object, ...keys) => Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)));
// The types know only the fields that the annotations of all data sources share.
const OF_PROMETHEUS_ANNOTATIONS = ["expr", "step", "titleFormat", "textFormat", "tagKeys"];

/** Return [type, value] for each part of a dashboard. */
function typed(classic, v2) {
  const parts = [
    [`import("${TYPES}/schema/dashboard/v2").Spec`, v2.spec],
    [`import("${TYPES}").Dashboard`, without(classic, "panels", "templating", "annotations")],
    ...classic.templating.list.map((v) => [`import("${TYPES}").VariableModel`, v]),
    ...classic.annotations.list.map((a) => [`import("${TYPES}").AnnotationQuery`, without(a, ...OF_PROMETHEUS_ANNOTATIONS)]),
  ];
  for (const panel of classic.panels) {
    parts.push([`import("${TYPES}").${panel.type === "row" ? "RowPanel" : "Panel"}`, panel]);
    const plugin = `import("${TYPES}/raw/composable/${panel.type.replace("-", "")}/panelcfg/x/types.gen")`;
    if (panel.options) parts.push([`${plugin}.Options`, panel.options]);
    if (panel.fieldConfig?.defaults.custom) parts.push([`${plugin}.FieldConfig`, panel.fieldConfig.defaults.custom]);
  }
  return parts;
}

function typeErrors(parts) {
  // JSON has the values of enums, not their members.
  const json = "type Json<T> = T extends string ? `${T}` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;";
  const lines = parts.map(([type, value], i) => `export const v${i}: Json<${type}> = ${JSON.stringify(value)};`);
  fs.writeFileSync("parts.ts", [json, ...lines].join("\n"));
  const program = ts.createProgram(["parts.ts"], { strict: true, noEmit: true, skipLibCheck: true, types: [] });
  return ts.getPreEmitDiagnostics(program).map((error) => ts.flattenDiagnosticMessageText(error.messageText, " ").slice(0, 200));
}

// -- tables and values

const theme = grafana.createTheme();
const show = (config, value) => grafana.getDisplayProcessor({ field: { type: "number", config }, theme })(value);
grafana.standardTransformersRegistry.setInit(() =>
  [...new Set(Object.values(grafana.standardTransformers))].map((t) => ({ ...t, transformation: () => Promise.resolve(t) })),
);

/** Give the table two series for each query, shaped as the Prometheus data source does. It must make two whole rows of them. */
async function checkTable(panel, lacking) {
  const titles = panel.transformations.at(-1).options.renameByName;
  const order = panel.transformations.at(-1).options.indexByName;
  const names = Object.keys(titles).filter((name) => name !== lacking).sort((a, b) => order[a] - order[b]);
  const labels = names.filter((name) => !name.startsWith("Value")).sort();
  const frames = panel.targets.map(({ refId }, i) => grafana.toDataFrame({ refId, fields: [
    { name: "Time", type: "time", values: [i, i] },
    ...labels.map((name) => ({ name, type: "string", values: ["a", "b"] })),
    { name: panel.targets.length > 1 ? `Value #${refId}` : "Value", type: "number", values: [0.5, 1] },
  ] }));
  const tables = await lastValueFrom(grafana.transformDataFrame(panel.transformations, frames));
  const columns = tables[0].fields.map((field) => grafana.getFieldDisplayName(field, tables[0], tables));
  assert.deepEqual([tables.length, tables[0].length, columns], [1, 2, names.map((name) => titles[name])], panel.title);
  const byName = panel.fieldConfig.overrides.filter(({ matcher }) => matcher.id === "byName").map(({ matcher }) => matcher.options);
  for (const name of [...byName, panel.options.sortBy[0].displayName]) assert(columns.includes(name), `${panel.title}: ${name}`);
}

async function checkPanel(panel) {
  const config = panel.fieldConfig.defaults;
  const text = JSON.stringify(panel);
  for (const [, unit] of text.matchAll(/(?:"unit":|"id":"unit","value":)"(.*?)"/g)) {
    assert(unit.startsWith("suffix:") || unit in grafana.getValueFormatterIndex(), `${panel.title}: unit ${unit}`);
  }
  for (const [, color] of text.matchAll(/"(?:color|fixedColor)":"(?!rgb)(.*?)"/g)) {
    assert.notEqual(theme.visualization.getColorByName(color), color, `${panel.title}: color ${color}`);
  }
  if (panel.type === "table") for (const lacking of ["", "cluster"]) await checkTable(panel, lacking);
  if (panel.type === "stat") {
    assert.deepEqual([show(config, null).text, show(config, null).color], [config.noValue, theme.colors.text.primary], panel.title);
  }
  for (const [value, state] of panel.type === "state-timeline" ? Object.entries(config.mappings[0].options) : []) {
    const { text, color } = show(config, Number(value));
    assert.deepEqual([text, color], [state.text, theme.visualization.getColorByName(state.color)], panel.title);
  }
}

async function main() {
  const parts = NAMES.flatMap((name) => typed(read(`${name}.classic.json`), read(`${name}.v2.json`)));
  assert.deepEqual(typeErrors(parts), []);
  const panels = NAMES.flatMap((name) => read(`${name}.classic.json`).panels).filter((panel) => panel.targets);
  for (const panel of panels) await checkPanel(panel);

  const planted = (value, good, bad) => JSON.parse(JSON.stringify(value).replaceAll(good, bad));
  const mistakes = [['"gridPos"', '"grid"'], ['"stepAfter"', '"steps"'], ['"mergeValues"', '"merge"'], ['"GridLayout"', '"Grid"']];
  for (const mistake of mistakes) assert(typeErrors(planted(parts, ...mistake)).length, `not found: ${mistake}`);
  const others = [['"percentunit"', '"share"'], ['"purple"', '"lilac"'], ['"id":"merge"', '"id":"noop"'], ["Value #B", "Value B"]];
  for (const mistake of others) await assert.rejects(Promise.all(planted(panels, ...mistake).map(checkPanel)), assert.AssertionError);
  console.log(`${parts.length} parts fit their types, ${panels.length} panels format and transform as meant;`);
  console.log(`all ${mistakes.length + others.length} planted mistakes were found.`);
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
