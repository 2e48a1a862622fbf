// Ready pods and the error budget over time: as charts (uPlot), and in words.

import { h } from "./dom.js";
import { cell, count, headings, percent } from "./signs.js";
import { change } from "./state.js";
import { SECOND, clock, clockText, dayOf, exactDuration, hourOf } from "./time.js";

const HEIGHT = 150;
const MAX_LINES = 50;
const dark = matchMedia("(prefers-color-scheme: dark)");
dark.onchange = () => change();
const plots = new Map(); // id of the element -> {plot, element, dark}
const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/** Return the points with one for the present, so that the lines reach it. */
export function untilNow(points, workload, now) {
  const { ready, wanted, needed } = workload;
  return [...points.filter((point) => point.at < now), { at: now, ready, wanted, needed, left: workload.error_budget?.left ?? null, outage: workload.replication?.outage ?? "" }];
}

function inWords(points) {
  const lacks = (point) => point.ready < point.needed || Boolean(point.outage);
  const outages = points.filter((point, i) => lacks(point) && !(i && lacks(points[i - 1]))).length;
  const length = points.reduce((sum, point, i) => sum + (lacks(point) ? (points[i + 1] ?? point).at - point.at : 0), 0);
  const lowest = points.reduce((least, point) => Math.min(least, point.ready), Infinity);
  const gaps = outages ? `down ${outages === 1 ? "once" : `${outages} times`}, for ${exactDuration(length)} in total` : "never down";
  return ["Since ", clock(points[0].at), `: at least ${count(lowest, "pod")} ready; ${gaps}.`];
}

export function chartsView(points) {
  const changes = points.filter((point, i) => !i || ["ready", "wanted", "outage"].some((name) => point[name] !== points[i - 1][name]));
  const line = (point) => h("tr", { key: point.at }, cell(null, clock(point.at, true)),
    cell(null, `${point.ready} of ${point.wanted}`, point.outage && `, but ${point.outage}`), cell(null, point.needed), cell(null, point.left == null ? "–" : percent(point.left)));
  const chart = (id, title) => h("div", null, h("h4", null, title), h("div", { id, class: "chart", "aria-hidden": "true" }));
  return [
    h("p", null, inWords(points)),
    h("div", { class: "charts" },
      chart("chart-members", "Ready pods"),
      points.some((point) => point.left != null) && chart("chart-budget", "Error budget left")),
    h("details", null,
      h("summary", null, changes.length > MAX_LINES ? `Last ${MAX_LINES} changes as a table` : "Changes as a table"),
      h("table", null, headings("From", "Ready", "Needed", "Error budget left"), h("tbody", null, changes.slice(-MAX_LINES).reverse().map(line)))),
  ];
}

function timeLabels(_, ticks, _axis, _space, step) {
  return ticks.map((tick) => (step >= 86400 || (step >= 3600 && hourOf(tick * SECOND) === "00:00") ? dayOf(tick * SECOND) : hourOf(tick * SECOND, step < 60)));
}

function options(series, range, valueAxis) {
  const line = { stroke: colour("line"), width: 1 };
  const axis = { stroke: colour("soft"), grid: line, ticks: { show: false }, font: "12px system-ui, sans-serif" };
  return {
    height: HEIGHT,
    padding: [10, 24, 0, 0],
    cursor: { y: false, drag: { x: false }, sync: { key: "history" } },
    scales: { y: { range } },
    axes: [{ ...axis, size: 26, space: 80, values: timeLabels }, { ...axis, size: 56, space: 24, ...valueAxis }],
    series: [{ label: "at", value: (_, at) => (at == null ? "–" : clockText(at * SECOND, true)) },
      ...series.map((one) => ({ width: 2, points: { show: false }, value: (_, value) => value ?? "–", ...one }))],
  };
}

function membersOptions() {
  const paths = uPlot.paths.stepped({ align: 1 });
  const series = [
    { label: "ready", paths, stroke: colour("link"), fill: `${colour("link")}22` },
    { label: "needed", paths, stroke: colour("down"), dash: [5, 4], width: 1.5 },
  ];
  return options(series, (_, _least, most) => [0, most + 0.3], { size: 36, incrs: [1, 2, 5, 10, 20, 50, 100, 500] });
}

function budgetOptions() {
  const series = [{ label: "left", stroke: colour("link"), value: (_, left) => (left == null ? "–" : percent(left)) }];
  return options(series, (_, least) => [Math.min(0, least), 1], { values: (_, ticks) => ticks.map(percent) });
}

function drawChart(id, makeOptions, points, names) {
  const element = points && document.getElementById(id);
  let old = plots.get(id);
  if (old && (old.element !== element || old.dark !== dark.matches)) {
    old.plot.destroy();
    plots.delete(id);
    old = null;
  }
  if (!element) return;
  const data = [points.map((point) => point.at / SECOND), ...names.map((name) => points.map((point) => point[name]))];
  const width = element.clientWidth;
  if (!old) plots.set(id, { element, dark: dark.matches, plot: new uPlot({ ...makeOptions(), width }, data, element) });
  else if (old.plot.width !== width) old.plot.setSize({ width, height: HEIGHT });
  old?.plot.setData(data);
}

/** Draw into the elements of `chartsView`. Without points, free the charts. */
export function drawCharts(points) {
  drawChart("chart-members", membersOptions, points, ["ready", "needed"]);
  drawChart("chart-budget", budgetOptions, points, ["left"]);
}
