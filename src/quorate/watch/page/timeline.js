// What happened, the newest first.

import { get, reasonOf } from "./connection.js";
import { h, spoken, whenUsed } from "./dom.js";
import { history } from "./history.js";
import { showPast } from "./past.js";
import { badge, field, linkTo, nameOf, section } from "./signs.js";
import { change, sortedNames, state } from "./state.js";
import { clock } from "./time.js";

const [PAGE, MAX_ENTRIES] = [20, 2000];
const LOOKS = { down: "down", problem: "problem", member: "degraded", alert: "problem", planned: "changing", recovered: "healthy", watch: "stopped" };
let chosen = "";
let options = [];
let older = { entries: [], complete: false }; // what the reader has asked for or touched; it does not slide away

const newest = history(async (workload) => {
  const entries = await get("timeline", { workload, limit: PAGE });
  const [kept] = older.entries;
  // Close the gap between these and the entries that are kept.
  for (let page = entries; kept && page.length >= PAGE && entries.at(-1).at > kept.at; entries.push(...page)) {
    if (entries.length >= MAX_ENTRIES) break;
    page = await get("timeline", { workload, before: entries.at(-1).at, limit: 10 * PAGE });
  }
  if (kept && workload === chosen) older.entries = joined(entries, older.entries);
  // A page that stays open for days must not grow without limit.
  if (entries.some((entry) => entry.at > kept?.at) && older.entries.length > MAX_ENTRIES) {
    older = { entries: older.entries.filter((entry) => entry.at >= older.entries[MAX_ENTRIES - 1].at), complete: false };
  }
  return entries;
});

const joined = (first, second) => [...first, ...second.filter((entry) => !first.length || entry.at < first.at(-1).at)];
const entries = () => joined(newest.data ?? [], older.entries);

export function filterTimeline(workload) {
  chosen = workload;
  older = { entries: [], complete: false };
  return change();
}

async function loadOlder() {
  const [shown, target] = [entries(), older];
  try {
    const page = await get("timeline", { workload: chosen, before: shown.at(-1).at, limit: 5 * PAGE });
    Object.assign(target, { entries: [...shown, ...page], complete: page.length < 5 * PAGE });
    await change();
    const buttons = document.querySelectorAll("#timeline li button");
    (buttons[shown.length] ?? buttons[shown.length - 1])?.focus();
  } catch (error) {
    newest.failure = reasonOf(error);
    change();
  }
}

function line(entry) {
  const current = entry.at === state.past?.at;
  return h("li", { key: `${entry.at} ${entry.workload} ${entry.text}`, "aria-current": current && "time" },
    h("button", { type: "button", class: "quiet", onclick: () => showPast(entry.at) }, spoken("Show as it was at "), clock(entry.at, true)),
    badge(LOOKS[entry.kind], entry.kind),
    h("span", null, entry.workload && [linkTo(entry.workload), " "], entry.text));
}

/** The options are made again only when a workload comes or goes: there may be a thousand. */
function workloadChoice() {
  const ids = new Set([chosen, ...state.workloads.map((workload) => workload.id), ""]);
  if (options.length !== ids.size || options.some((option) => !ids.has(option.properties.value))) {
    options = ["", ...sortedNames(ids)].map((id) => h("option", { key: id, value: id }, id ? nameOf(id) : "All"));
  }
  return h("select", { value: chosen, onchange: (event) => filterTimeline(event.target.value) }, options);
}

export function timelineView() {
  newest.refresh(chosen, state.workloads);
  const shown = entries();
  const keep = () => void (older.entries = shown);
  return section("timeline", "Timeline",
    h("div", { class: "controls" },
      field("Workload", workloadChoice()),
      h("button", { type: "button", onclick: () => showPast(state.past?.at ?? state.cluster.now) }, "Show an earlier time")),
    h("p", { class: "soft" }, "Kept since ", clock(state.cluster.kept_since), ". Select a time to see the page as it was then."),
    newest.failure && h("p", { class: "risk" }, newest.failure),
    shown.length > 0 ? h("ol", { class: "entries", ...whenUsed(keep) }, shown.map(line)) : newest.data && h("p", null, "No events."),
    shown.length >= PAGE && !older.complete && h("button", { type: "button", onclick: loadOlder }, "Load older"));
}
