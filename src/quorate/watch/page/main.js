// The page of `quorate watch`: its frame, its address, and its start.

import { connect, offerToken } from "./connection.js";
import { drawDetails } from "./details.js";
import { h, patch } from "./dom.js";
import { notice, showLive } from "./past.js";
import { problemsView } from "./problems.js";
import { badge } from "./signs.js";
import { change, drawWith, staleSince, state } from "./state.js";
import { clock, dayOf, hourOf, zoneOf } from "./time.js";
import { timelineView } from "./timeline.js";
import { announcer, showInTab, verdictView } from "./verdict.js";
import { whatIfView } from "./what-if.js";
import { workloadsView } from "./workloads.js";

const SECTIONS = { workloads: "Workloads", "what-if": "What if", timeline: "Timeline" };

function testResult({ tested, test_failed }) {
  if (test_failed) return h("p", { class: "tested failed" }, badge("problem", "Alert tests failed"), " ", tested);
  return h("p", { class: "tested soft" },
    tested || ["Alerts: not tested. Set ", h("code", null, "--tested"), " to the output of ", h("code", null, "quorate alerts test -o json"), "."]);
}

function header(cluster) {
  const { name, namespace, now } = cluster;
  return [
    h("div", { class: "line" },
      h("p", null, h("b", null, name), namespace && `, namespace ${namespace}`,
        h("span", { class: "soft" }, " · ", clock(now, true, `${dayOf(now)} ${hourOf(now, true)} ${zoneOf(now)}`))),
      h("nav", { "aria-label": "Sections" }, Object.entries(SECTIONS).map(([id, title]) => h("a", { href: `#${id}` }, title)))),
    testResult(cluster),
  ];
}

function draw() {
  const { cluster } = state;
  const bar = notice(true);
  document.body.dataset.shows = state.past ? "past" : staleSince() != null ? "stale" : "live";
  patch(document.getElementById("page"), [
    bar && h("aside", { class: "top", "aria-label": "What is shown" }, bar),
    h("header", null, cluster ? header(cluster) : h("p", null, h("b", null, "quorate watch"))),
    h("main", null,
      verdictView(),
      announcer(),
      cluster && [
        h("div", { class: "data" }, problemsView(), workloadsView()),
        whatIfView(),
        timelineView(),
      ]),
  ]);
  drawDetails();
  showInTab();
}

/** Take the token out of the address, so that it is neither on the screen nor in a link that is passed on. */
function readAddress() {
  const fragment = new URLSearchParams(location.hash.slice(1));
  if (fragment.has("token")) {
    offerToken(fragment.get("token"));
    fragment.delete("token");
    history.replaceState(null, "", location.pathname + `#${fragment}`.replaceAll("%2F", "/").replace(/#$/, ""));
  }
  change({ opened: fragment.get("workload") ?? "" });
}

addEventListener("hashchange", readAddress);
addEventListener("resize", () => state.opened && change());
addEventListener("keydown", (event) => {
  // In the details and in the search field, Escape has its usual meaning.
  if (event.key === "Escape" && state.past && !state.opened && event.target.id !== "find") showLive();
  if (event.key !== "/" || event.ctrlKey || event.metaKey || event.target.matches("input, select") || state.opened) return;
  event.preventDefault();
  document.getElementById("find")?.focus();
});
readAddress();
drawWith(draw);
connect();
