// What the members of a group say: their roles and lag, and whether it accepts writes.

import { h } from "./dom.js";
import { count } from "./signs.js";

const MAX_LEADERS = 3;

/** As `amount_text` in wording.py. */
function amount(lag, unit) {
  if (!lag || unit !== "bytes") return lag ? `${lag.toLocaleString("en")} ${unit}` : "0";
  const power = Math.min(Math.floor(Math.log2(lag) / 10), 4);
  return `${Number((lag / 1024 ** power).toFixed(1))} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

const unknown = () => h("span", { class: "soft" }, "unknown");
const sources = ({ origin }) => origin && ` according to ${origin}`;

export const role = (member) => (!member.role?.name ? unknown() : member.role.leads ? h("b", null, member.role.name) : member.role.name);

export function lag({ role }, { unit }) {
  if (role?.leads) return "–";
  return [role?.lag == null ? unknown() : amount(role.lag, unit), role?.name && role.in_sync === false && [" ", h("b", { class: "problem" }, "not in sync")]];
}

/** For the row of a workload: its leaders, and the largest lag. */
export function leaders({ members, replication }) {
  if (!replication) return "–";
  const names = members.filter((member) => member.role?.leads).map((member) => member.pod);
  const lags = members.map((member) => member.role?.lag).filter((value) => value != null);
  const isKnown = members.every((member) => member.role?.name);
  return [
    names.length > MAX_LEADERS ? count(names.length, "leader") : names.join(", ") || (isKnown ? "none" : unknown()),
    h("span", { class: "note" }, lags.length > 0 && ` lag ${amount(Math.max(...lags), replication.unit)}`,
      !replication.sources.includes("members") && sources(replication)),
  ];
}

/** The role and lag of each member, as lines. */
export const roles = ({ members, replication }) =>
  members.map((member) => [member.pod, " ", role(member), member.role?.name && !member.role.leads && [", lag ", lag(member, replication)]]);

export function writes(replication) {
  const { writable, can_lose } = replication;
  return [
    writable == null ? unknown() : h("b", { class: writable ? null : "down" }, writable ? "accepted" : "refused"),
    h("span", { class: "note" }, can_lose == null ? " failure tolerance unknown" : ` can lose ${count(can_lose, "member")}`),
    h("span", { class: "note" }, sources(replication)),
  ];
}
