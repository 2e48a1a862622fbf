// What the parts of the page share. They change it with `change`, which draws the page again.

export const NOT_ASKED = "ready, members not asked";
export const STATES = ["down", "problem", "degraded", "unknown", "changing", NOT_ASKED, "healthy", "ready", "stopped"];

export const state = {
  connection: "connecting", // or "live", "lost", "refused" (the token), "expired" (the login at a proxy)
  failure: "", // the server's reason why the connection is lost, if it gave one
  cluster: null,
  workloads: [], // the worst first
  nodes: [],
  past: null, // {at, workloads} while an earlier time is shown
  opened: "", // the id of the workload whose details are open
};

let draw = () => {};
let due = false;

export function drawWith(drawing) {
  draw = drawing;
  change();
}

/** Change the state. The promise is resolved when the page shows it. */
export async function change(fields = {}) {
  Object.assign(state, fields);
  due = true;
  await null; // not an animation frame: a tab in the background has none, and its title must stay true
  if (due) {
    due = false;
    draw();
  }
}

/** Return a handler that keeps the value of a form field in `object[name]`. */
export const keepIn = (object, name) => (event) => {
  object[name] = event.target.value;
  change();
};

export const shownWorkloads = () => state.past?.workloads ?? state.workloads;
export const shownTime = () => state.past?.at ?? state.cluster.now;

/** Return the time of the last data if it is stale, else null. */
export function staleSince() {
  return state.cluster?.stale_since ?? (state.connection === "live" ? null : state.cluster?.now ?? null);
}

const byName = new Intl.Collator("en", { numeric: true }).compare;
const pages = (workload) => workload.alerts.some((alert) => alert.severity === "critical" && !alert.silenced);
const rank = (workload) => 2 * STATES.indexOf(workload.state) + (pages(workload) ? 0 : 1);

export const worstFirst = (workloads) => [...workloads].sort((a, b) => rank(a) - rank(b) || byName(a.id, b.id));
export const sortedNames = (names) => [...new Set(names)].filter(Boolean).sort(byName);
