// The whole cluster in one sentence: on the page, in the tab, and for screen readers.

import { hasToken, offerToken } from "./connection.js";
import { h } from "./dom.js";
import { SIGNS, count, field, list, nameOf, sign } from "./signs.js";
import { NOT_ASKED, STATES, shownTime, sortedNames, staleSince, state } from "./state.js";
import { clock, clockText, since } from "./time.js";

const PREFIXES = { cluster: "", dump: "In the dump: ", simulation: "Simulated: " };
const COLOURS = { down: "#c62828", problem: "#b26a00", degraded: "#b26a00", healthy: "#1f883d", changing: "#0b5cad" };

export const unhealthy = (workload) => STATES.indexOf(workload.state) <= STATES.indexOf("degraded");
const serves = (workload) => workload.wanted > 0 && workload.ready >= workload.needed;

/** For an outage its start counts; a diagnosis may know that it was before the watcher started. */
export function unhealthySince({ state, since, problem, alerts, node_failure }) {
  return node_failure?.since ?? (state === "down" ? since ?? problem?.since : problem?.since ?? since) ?? alerts[0]?.since ?? null;
}

export function reasonFor({ problem, alerts, planned }) {
  return problem?.title || problem?.headline || planned || alerts[0]?.summary || "";
}

/** Return {name, impact, at} for workloads that share a node failure, the worst first. As `NodeFailure` in state.py. */
export function nodeFailure(workloads) {
  const failures = workloads.map((workload) => workload.node_failure);
  const nodes = sortedNames(failures.flatMap((failure) => failure.nodes));
  const zone = failures.every((failure) => failure.zone === failures[0].zone) && failures[0].zone;
  const listed = nodes.slice(0, 3).join(", ") + (nodes.length > 3 ? ` and ${nodes.length - 3} more` : "");
  const down = workloads.filter((workload) => workload.state === "down");
  const [named, word] = down.length ? [down, "down"] : [workloads, "affected"];
  const more = workloads.length > named.length ? `, ${workloads.length - named.length} more affected` : "";
  return {
    name: zone ? `zone/${zone}` : nodes.length > 1 ? `${nodes.length} nodes (${listed})` : `node/${nodes[0]}`,
    impact: `${named.length > 1 ? `${named.length} workloads are` : `${nameOf(named[0].id)} is`} ${word}${more}`,
    at: Math.min(...failures.map((failure) => failure.since)),
  };
}

/** Return {level, text, at, reason} for workloads that are sorted with the worst first. */
function verdictOf(workloads) {
  const [worst] = workloads;
  if (!worst) return { level: "stopped", text: "No stateful workloads found" };
  const alike = workloads.filter((workload) => workload.state === worst.state);
  if (unhealthy(worst) && alike.every((workload) => workload.node_failure)) {
    const { name, impact, at } = nodeFailure(workloads.filter((workload) => workload.node_failure && unhealthy(workload)));
    return { level: worst.state, text: `Failure of ${name}`, at, reason: impact };
  }
  if (unhealthy(worst)) {
    const more = alike.length - 1;
    const [one, many] = {
      down: ["is down", "are down"],
      problem: serves(worst) && !more ? ["is available, but has a problem"] : ["has a problem", "have problems"],
      degraded: [`is degraded (${worst.ready} of ${worst.wanted} ready)`, "are degraded"],
    }[worst.state];
    const text = more ? `${nameOf(worst.id)} and ${more} more ${many}` : `${nameOf(worst.id)} ${one}`;
    const times = alike.map(unhealthySince).filter((at) => at != null);
    const shared = alike.every((workload) => reasonFor(workload) === reasonFor(worst));
    return { level: worst.state, text, at: times.length ? Math.min(...times) : null, reason: shared ? reasonFor(worst) : "" };
  }
  if (worst.state === "unknown") {
    const more = alike.length > 1 ? ` and ${alike.length - 1} more` : "";
    const text = `The status of ${nameOf(worst.id)}${more} is unknown`;
    return { level: "unknown", isCurrent: true, text, reason: worst.replication.unknowns[0] };
  }
  const running = workloads.filter((workload) => workload.state !== "stopped");
  const waiting = running.filter((workload) => !serves(workload));
  if (!running.length) return { level: "stopped", text: "All workloads are scaled to 0" };
  if (waiting.length) {
    const who = waiting.length > 1 ? `${nameOf(waiting[0].id)} and ${waiting.length - 1} more are` : `${nameOf(waiting[0].id)} is`;
    return { level: "changing", text: `${who} not available yet`, reason: waiting[0].planned };
  }
  const all = running.length < workloads.length ? "running workloads" : "workloads";
  const text = running.length > 1 ? `All ${running.length.toLocaleString("en")} ${all} are available` : `${nameOf(running[0].id)} is available`;
  const unasked = running.filter((workload) => workload.state === NOT_ASKED).length;
  if (unasked) return { level: "ready", text, reason: running.length > 1 ? `${unasked.toLocaleString("en")} ${NOT_ASKED}` : NOT_ASKED };
  return { level: "healthy", text };
}

/** The verdict on the present. Without fresh data there is none, whatever was known last. */
export function liveVerdict() {
  const reason = {
    connecting: "connecting",
    live: state.cluster?.stale_since == null ? null : "the cluster cannot be read",
    lost: state.failure || "quorate watch is not responding",
    expired: "your login has expired",
    refused: hasToken() ? "invalid token" : "token required",
  }[state.connection];
  if (reason === null) {
    const verdict = verdictOf(state.workloads);
    return { ...verdict, text: PREFIXES[state.cluster.origin] + verdict.text };
  }
  if (!state.cluster && state.connection === "connecting") return { level: "unknown", text: "Connecting" };
  return { level: "unknown", text: "No live data", at: staleSince(), reason };
}

/** The sentence without its age, so that it changes only when the verdict does. */
export const sentence = ({ text, at, reason }) => text + (at == null ? "" : ` since ${clockText(at)}`) + (reason ? `: ${reason}` : "");

export function showInTab() {
  const verdict = liveVerdict();
  const title = `${SIGNS[verdict.level]} ${sentence(verdict)} · ${state.cluster?.name || "quorate watch"}`;
  const icon = `data:image/svg+xml,${encodeURIComponent(
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16"><rect width="16" height="16" rx="4" fill="${
      COLOURS[verdict.level] ?? "#57606a"
    }"/><text x="8" y="12.5" font-size="13" font-weight="bold" text-anchor="middle" fill="#fff">${SIGNS[verdict.level]}</text></svg>`,
  )}`;
  const link = document.getElementById("icon");
  if (document.title !== title) document.title = title;
  if (link.href !== icon) link.href = icon;
}

export const announcer = () => h("p", { class: "spoken", role: "status" }, sentence(liveVerdict()));

function tally(workloads) {
  const counts = STATES.map((name) => [name, workloads.filter((workload) => workload.state === name).length]);
  const parts = counts.filter(([, number]) => number).map(([name, number]) => `${number.toLocaleString("en")} ${name === "problem" ? "with a problem" : name}`);
  return `${count(workloads.length, "workload")}: ${parts.join(", ")}`;
}

function tokenForm() {
  const submit = (event) => {
    event.preventDefault();
    const text = event.target.elements.token.value;
    offerToken(new URLSearchParams(text.split("#")[1]).get("token") ?? text);
    event.target.reset();
  };
  return [
    h("p", null, "Open the link that ", h("code", null, "quorate watch"), " printed at startup, or paste the link or the token here. ",
      "The token changes on every start unless you set one."),
    h("form", { class: "controls", onsubmit: submit },
      field("Link or token", h("input", { name: "token", type: "password", autocomplete: "off", required: true })),
      h("button", { class: "primary" }, "Connect")),
  ];
}

export function verdictView() {
  const verdict = state.past ? verdictOf(state.past.workloads) : liveVerdict();
  const workloads = state.past?.workloads ?? state.workloads;
  const unknown = verdict.level === "unknown" && !verdict.isCurrent;
  // While the connection is lost the cluster's clock is unknown, and so is the age.
  const time = unknown && state.connection !== "live" ? verdict.at != null && [" since ", clock(verdict.at)] : state.cluster && since(verdict.at, shownTime());
  return h("div", { class: `verdict ${verdict.level}` },
    sign(SIGNS[verdict.level]),
    h("div", null,
      h("h1", { id: "verdict", tabindex: -1 },
        state.past && ["At ", clock(state.past.at, true), ": "], verdict.text, time,
        verdict.reason && [": ", h("span", { class: "reason" }, verdict.reason)]),
      workloads.length > 0 && h("p", { class: "soft" }, unknown && "Last known: ", tally(workloads)),
      state.connection === "lost" && h("p", null, "Reconnecting. Is ", h("code", null, "quorate watch"), " still running?"),
      state.connection === "expired" && h("p", null, h("button", { type: "button", class: "primary", onclick: () => location.reload() }, "Log in again")),
      state.connection === "refused" && tokenForm(),
      !state.past && list(state.cluster?.warnings ?? [], "warnings")));
}
