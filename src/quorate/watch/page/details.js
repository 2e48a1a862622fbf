// One workload in a dialog. The address says which: #workload=prod/db.

import { chartsView, drawCharts, untilNow } from "./chart.js";
import { get } from "./connection.js";
import { h, patch, spoken } from "./dom.js";
import { history } from "./history.js";
import { notice } from "./past.js";
import { findings } from "./problems.js";
import { lag, role, writes } from "./replication.js";
import { badge, cell, headings, memberChip, memberState, nameOf, percent, quorum } from "./signs.js";
import { change, shownTime, shownWorkloads, staleSince, state } from "./state.js";
import { duration, exactDuration, since } from "./time.js";
import { filterTimeline } from "./timeline.js";
import { announcer, unhealthy, unhealthySince } from "./verdict.js";
import { ask } from "./what-if.js";
import { evictions, revision, shortRevision } from "./workloads.js";

const dialog = document.getElementById("details");
const points = history((workload) => get("points", { workload }));

function close() {
  window.history.replaceState(null, "", location.pathname);
  return change({ opened: "" });
}

// "close" is fired later than Escape closes it: a drawing in between would open the dialog again.
dialog.oncancel = close;
dialog.onclose = () => state.opened && !dialog.open && close();
// The dialog itself is hit only on its backdrop. Not a click: that also follows a selection that ends there.
dialog.onmousedown = (event) => event.target === dialog && close();

function memberRow(workload, member, index) {
  const question = (event, target, label) => target && member.state !== "missing" &&
    h("button", { type: "button", class: "quiet", onclick: () => close().then(() => ask(event, target)) },
      spoken("What if "), label, spoken(`: ${target}`));
  const volume = ({ claim, phase, size }) =>
    h("div", null, claim, " ", phase === "Bound" ? h("span", { class: "soft" }, size) : h("b", { class: "problem" }, phase));
  return h("tr", { key: member.pod },
    h("th", { scope: "row" }, h("span", { "aria-hidden": "true" }, memberChip(member, index)), " ", member.pod),
    cell("State", memberState(member), member.restarts > 0 && h("span", { class: "note" }, ` restarts: ${member.restarts}`)),
    workload.replication && [cell("Role", role(member)), cell("Lag", lag(member, workload.replication))],
    cell("Node", member.node || "–", member.zone && h("span", { class: "note" }, ` ${member.zone}`)),
    cell("Revision", member.revision ? h("code", { title: member.revision }, shortRevision(member.revision)) : "–"),
    cell("Volumes", member.volumes.length ? member.volumes.map(volume) : "none"),
    cell("What if", question("pod-delete", `${workload.namespace}/${member.pod}`, "pod is deleted"), " ", question("node-fail", member.node, "node fails")));
}

function errorBudget({ slo, objective, period, outage, allowed, left, burn_1h, burn_6h }) {
  const rate = (burn) => `${Number(burn.toFixed(burn < 100 ? 1 : 0))}×`;
  return [
    h("b", { class: left < 0 ? "down" : null }, left < 0 ? `overspent by ${exactDuration(outage - allowed)}` : `${percent(left)} left`),
    h("span", { class: "note" }, ` ${exactDuration(outage)} down of ${exactDuration(allowed)} allowed`),
    h("span", { class: "note" }, ` ${objective}\u00a0% over ${duration(period)} (${slo || "default"})`),
    h("span", { class: "note" }, ` burn rate ${rate(burn_1h)} (1\u00a0h), ${rate(burn_6h)} (6\u00a0h)`),
  ];
}

function content(workload, series) {
  const fact = (name, ...value) => h("div", null, h("dt", null, name), h("dd", null, value));
  const toTimeline = async () => {
    await Promise.all([close(), filterTimeline(workload.id)]);
    document.getElementById("timeline").scrollIntoView();
    document.getElementById("timeline-title").focus();
  };
  return [
    h("p", { class: "soft" }, [workload.software, workload.state].filter(Boolean).join(", "),
      since(unhealthy(workload) ? unhealthySince(workload) : workload.since, shownTime())),
    findings(workload, "h3"),
    h("dl", { class: "facts" },
      fact("Quorum", h("b", null, quorum(workload)), h("span", { class: "note" }, workload.needs === "one" ? " one ready pod is enough" : " a majority must be ready")),
      workload.replication && fact("Writes", writes(workload.replication)),
      fact("Revision", revision(workload)),
      fact("PodDisruptionBudget", evictions(workload), workload.budget && h("span", { class: "note" }, ` ${workload.budget.name}`)),
      workload.error_budget && fact("Error budget", errorBudget(workload.error_budget))),
    workload.members.length > 0 && [
      h("h3", { id: "members-title" }, "Pods"),
      h("table", { class: "rows", "aria-labelledby": "members-title" },
        headings("Pod", "State", ...(workload.replication ? ["Role", "Lag"] : []), "Node", "Revision", "Volumes", "What if"),
        h("tbody", null, workload.members.map((member, index) => memberRow(workload, member, index)))),
    ],
    h("h3", null, "History"),
    points.failure && h("p", { class: "risk" }, points.failure),
    series && chartsView(series),
    h("p", null, h("button", { type: "button", onclick: toTimeline }, "Show timeline")),
  ];
}

export function drawDetails() {
  if (!state.opened || !state.cluster) {
    drawCharts(null);
    dialog.close();
    patch(dialog, []);
    return;
  }
  const workload = shownWorkloads().find((workload) => workload.id === state.opened);
  if (workload) points.refresh(workload.id, workload);
  const series = workload && points.data && untilNow(points.data, workload, state.past?.at ?? staleSince() ?? shownTime());
  patch(dialog, [
    h("div", { class: "top" },
      notice(false),
      h("div", { class: "title" },
        h("h2", { id: "details-title", tabindex: -1, autofocus: true, class: "data" }, nameOf(state.opened), " ", workload && badge(workload.state)),
        h("button", { type: "button", onclick: close }, "Close"))),
    h("div", { key: state.opened, class: "body data" },
      workload ? content(workload, series) : h("p", null, state.past ? "It did not exist at that time." : "Workload not found. It may have been deleted.")),
    announcer(), // the page's own is inert behind a dialog
  ]);
  if (!dialog.open) dialog.showModal();
  drawCharts(series);
}
