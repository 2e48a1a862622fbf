// Small pieces that several parts show. Every state has a sign and a word, so that none depends on colour.

import { h, spoken } from "./dom.js";
import { NOT_ASKED } from "./state.js";

export const SIGNS = {
  down: "✗", problem: "!", degraded: "▽", changing: "↻", healthy: "✓", stopped: "–", unknown: "?", blocks: "‖",
  ready: "✓", [NOT_ASKED]: "○",
};
const MEMBER_SIGNS = { ready: "✓", "not-ready": "✗", pending: "…", terminating: "↓", missing: "?" };
const MAX_MEMBERS = 12;

export const count = (number, noun) => `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;
export const sign = (text) => h("span", { class: "sign", "aria-hidden": "true" }, text);
export const badge = (name, text = name) => h("span", { class: `badge ${name === NOT_ASKED ? "not-asked" : name}` }, sign(SIGNS[name]), " ", text);
export const list = (items, name) => items.length > 0 && h("ul", { class: name }, items.map((item) => h("li", null, item)));

/** Return "statefulset/db in prod" for the id "prod/db", and "deployment/wiki in prod" for "prod/Deployment/wiki". */
export function nameOf(id) {
  const [namespace, kind, name] = id.split("/");
  return `${name ? `${kind.toLowerCase()}/${name}` : `statefulset/${kind}`} in ${namespace}`;
}

export const linkTo = (id) => h("a", { href: `#workload=${encodeURIComponent(id).replaceAll("%2F", "/")}` }, nameOf(id));
export const quorum = (w) =>
  (w.wanted ? `${w.ready} of ${w.wanted} ready, ${w.replication?.outage ? `but ${w.replication.outage}` : `needs ${w.needed}`}` : w.kind === "CronJob" ? "backup" : "scaled to 0");
export const memberState = (member) => member.state.replace("-", " ") + (member.reason ? `: ${member.reason}` : "");

export function memberChip(member, index) {
  const name = `member ${member.state}`;
  const title = `${member.pod} is ${memberState(member)}${member.node ? `, on ${member.node}` : ""}`;
  const label = `${member.ordinal ?? index}${MEMBER_SIGNS[member.state]}`;
  return h("span", { key: member.pod, class: name, role: "img", title, "aria-label": title }, label);
}

/** Of many members, those that are not ready are shown first. */
export function members(workload) {
  const all = workload.members.map((member, index) => [member, index]);
  const worst = [...all].sort(([a], [b]) => (a.state === "ready") - (b.state === "ready"));
  const shown = worst.slice(0, MAX_MEMBERS).sort(([, a], [, b]) => a - b);
  const more = all.length - shown.length;
  return h("span", { class: "members" }, shown.map((pair) => memberChip(...pair)), more > 0 && h("span", null, `+${more}`));
}

export const memberLegend = () =>
  h("p", { class: "legend", "aria-hidden": "true" }, Object.entries(MEMBER_SIGNS).map(([name, text]) =>
    h("span", null, h("span", { class: `member ${name}` }, text), ` ${name.replace("-", " ")}`)));

/** Round down, so that an error budget that is partly spent never reads 100 %. */
export const percent = (share) => `${Math.floor(share * 100 + 1e-9).toLocaleString("en")}\u00a0%`;

export function budgetLeft({ left }) {
  const meter = h("meter", { value: Math.max(left, 0), low: 0.1, high: 0.3, optimum: 1, "aria-hidden": "true" });
  return h("span", { class: "budget" }, meter, left < 0 ? h("b", { class: "down" }, "overspent") : [percent(left), spoken(" left")]);
}

export const field = (label, control) => h("label", null, h("span", null, label), control);

/** `choices` are [value, text]. */
export const choice = (value, onchange, choices) =>
  h("select", { value, onchange }, choices.map(([value, text]) => h("option", { key: value, value }, text)));

export const section = (id, title, ...content) =>
  h("section", { key: id, id, "aria-labelledby": `${id}-title` }, h("h2", { id: `${id}-title`, tabindex: -1 }, title), content);

export const headings = (...names) => h("thead", null, h("tr", null, names.map((name) => h("th", { scope: "col" }, name))));

/** A cell that carries its heading, for narrow screens, where a row is a block. */
export const cell = (label, ...content) => h("td", { "data-label": label }, content);
