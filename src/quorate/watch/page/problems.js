// The incidents, the worst first, each with its fix.

import { h, spoken, whenUsed } from "./dom.js";
import { roles } from "./replication.js";
import { badge, count, linkTo, list, members, nameOf, quorum, section } from "./signs.js";
import { change, shownTime, shownWorkloads, state } from "./state.js";
import { since } from "./time.js";
import { nodeFailure, reasonFor, unhealthy, unhealthySince } from "./verdict.js";

const MIN_GROUP = 4; // so many workloads with one cause share a card
const [OPEN_CARDS, FIRST_CARDS, MAX_LISTED] = [2, 8, 50];
let maxCards = FIRST_CARDS;
const inUse = new Set(); // ids whose cards the reader has touched: no update takes them away while the problem lasts
let copied = { text: null, result: "" };

async function copy(text, code) {
  let result = "Copied";
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // Over plain HTTP, only localhost has the clipboard API.
    getSelection().selectAllChildren(code);
    if (!document.execCommand("copy")) result = "Press Ctrl+C";
  }
  const latest = (copied = { text, result });
  change();
  setTimeout(() => {
    latest.text = null;
    change();
  }, 2500);
}

export function command(text) {
  const onclick = (event) => copy(text, event.currentTarget.previousSibling);
  const button = h("button", { type: "button", onclick }, copied.text === text ? copied.result : "Copy", spoken(`: ${text}`));
  // Each word is a box, so that a line does not break after the dashes of an option.
  const words = text.split(/(\s+)/).map((word, i, all) => {
    if (word.trim()) return h("span", null, word);
    return all[i - 1] === "&&" ? "\n" : word; // a step on each line; a shell reads that the same way
  });
  return h("div", { key: text, class: "command" }, h("code", null, words), button);
}

function alertLine(alert) {
  return [
    h("b", null, alert.name), " ",
    h("span", { class: "tag" }, alert.severity === "critical" ? "page" : "ticket"), " ",
    alert.silenced && [h("span", { class: "tag" }, "silenced"), " "],
    h("span", { class: "soft" }, since(alert.since, shownTime()), alert.source === "alertmanager" && ", from Alertmanager"),
    h("div", null, alert.summary),
  ];
}

/** The diagnosis, fix and alerts of a workload. `heading` is the tag of its headings. */
export function findings(workload, heading) {
  const { problem, alerts, planned, replication } = workload;
  const shown = [problem?.headline, ...(problem?.evidence ?? [])];
  const others = [...new Set([...(problem?.others ?? []), ...(replication?.problems ?? [])])].filter((text) => !shown.includes(text));
  const part = (title, ...content) => h("div", { key: title, class: "part" }, h(heading, null, title), h("div", null, content));
  const remedy = (problem?.remedy ? "Fix" : "Next steps") + (state.past ? " at that time" : "");
  return [
    planned && part("Planned", h("p", null, planned)),
    problem && part(problem.cause ? "Cause" : "Observed", h("p", null, problem.headline)),
    !problem && !planned && workload.ready < workload.wanted && unhealthy(workload) && part("Cause", h("p", null, "Unknown so far.")),
    problem && (problem.remedy || problem.commands.length > 0) && part(remedy,
      problem.remedy && h("p", { class: "remedy" }, problem.remedy),
      problem.risk && h("p", { class: "risk" }, h("b", null, "Risk: "), problem.risk),
      problem.commands.map(command)),
    problem?.evidence.length > 0 && part("Evidence", list(problem.evidence, "evidence")),
    others.length > 0 && part("Other problems", list(others)),
    replication?.unknowns.length > 0 && part("Unknown", list(replication.unknowns)),
    alerts.length > 0 && part("Alerts", list(alerts.map(alertLine), "plain")),
    problem?.diagnose && part("Full diagnosis", command(problem.diagnose)),
  ];
}

/** Return lists of workloads: one for each card, in the order of their worst. */
function grouped(workloads) {
  const causeOf = (w) => (w.node_failure ? "nodes" : `${w.problem?.cause ?? w.alerts[0]?.name ?? ""}/${w.state}`);
  const byCause = new Map();
  for (const workload of workloads) {
    if (!byCause.has(causeOf(workload))) byCause.set(causeOf(workload), []);
    byCause.get(causeOf(workload)).push(workload);
  }
  return workloads.flatMap((workload) => {
    const group = byCause.get(causeOf(workload));
    if (workload.node_failure) return group[0] === workload ? [group] : [];
    if (group[0] === workload && group.length >= MIN_GROUP) return [group];
    return group.length < MIN_GROUP || inUse.has(workload.id) ? [[workload]] : [];
  });
}

function limited(workloads, line) {
  const rest = workloads.length - MAX_LISTED;
  const lines = workloads.slice(0, MAX_LISTED).map((workload) => h("li", { key: workload.id }, linkTo(workload.id), line(workload)));
  return h("ul", { class: "plain" }, lines, rest > 0 && h("li", null, `and ${rest} more, under `, h("a", { href: "#workloads" }, "Workloads")));
}

/** The diagnosis is that of the worst workload. Another cause that one of them also has is named beside it. */
function nodeFailureCard(workloads) {
  const [worst] = workloads;
  const { name, impact, at } = nodeFailure(workloads);
  const other = ({ problem }) => problem?.cause && problem.cause !== worst.problem?.cause && `; ${problem.title}`;
  return h("details", { key: "nodes", class: `card ${worst.state}`, opens: true },
    h("summary", null, h("h3", null, name), " ", badge(worst.state, "failed"), " ",
      h("span", { class: "soft" }, since(at, shownTime())), " ", h("span", { class: "gist" }, impact)),
    h("div", { class: "part" }, h("h4", null, "Workloads"),
      limited(workloads, (w) => [" ", badge(w.state), " ", h("span", { class: "count" }, quorum(w)), other(w)])),
    findings(worst, "h4"));
}

function card([workload, ...others], index) {
  if (workload.node_failure) return nodeFailureCard([workload, ...others]);
  const alike = workload.problem?.cause ? "the same kind of cause" : "no known cause either";
  const used = whenUsed(() => void inUse.add(workload.id));
  const opens = index < OPEN_CARDS && !inUse.has(workload.id);
  return h("details", { key: workload.id, class: `card ${workload.state}`, opens, ...used },
    h("summary", null,
      h("h3", null, nameOf(workload.id), others.length > 0 && ` and ${others.length} more`), " ", badge(workload.state), " ",
      h("span", { class: "soft" }, since(unhealthySince(workload), shownTime())), " ",
      h("span", { class: "gist" }, reasonFor(workload))),
    h("p", { class: "quorum" }, members(workload), h("span", null, quorum(workload)), h("span", null, "Pods and history: ", linkTo(workload.id))),
    workload.replication?.problems.length > 0 && h("div", { class: "part" }, h("h4", null, "Members"), list(roles(workload), "plain")),
    findings(workload, "h4"),
    others.length > 0 && h("details", { class: "others" },
      h("summary", null, `${count(others.length, "more workload")} with ${alike}; open one for its own commands`),
      limited(others, (other) => ` ${other.problem?.headline ?? quorum(other)}`)));
}

export function problemsView() {
  const cards = grouped(shownWorkloads().filter(unhealthy));
  for (const id of inUse) if (!cards.some(([workload]) => workload.id === id)) inUse.delete(id);
  const shown = cards.filter(([workload], index) => index < maxCards || inUse.has(workload.id));
  const planned = shownWorkloads().filter((workload) => workload.planned && !unhealthy(workload));
  const more = async () => {
    const first = maxCards;
    maxCards = Infinity;
    await change();
    document.querySelectorAll("#problems .card > summary")[first].focus();
  };
  return [
    cards.length > 0 && section("problems", state.past ? "Incidents at that time" : "Incidents",
      shown.map(card),
      cards.length > shown.length && h("button", { type: "button", onclick: more }, `Show ${cards.length - shown.length} more`)),
    planned.length > 0 && section("planned", "Planned changes", limited(planned, (w) => `: ${w.planned} (${quorum(w)})`)),
  ];
}
