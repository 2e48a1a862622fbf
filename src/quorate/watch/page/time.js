// Instants and durations are microseconds of the cluster's clock. The browser's clock is never shown.

import { h } from "./dom.js";
import { state } from "./state.js";

export const SECOND = 1e6;
const format = (options) => new Intl.DateTimeFormat("en-GB", { hourCycle: "h23", ...options });
const MINUTES = format({ hour: "2-digit", minute: "2-digit" });
const SECONDS = format({ hour: "2-digit", minute: "2-digit", second: "2-digit" });
const DAY = format({ day: "numeric", month: "short" });
const ZONE = format({ timeZoneName: "short" });

export const dayOf = (at) => DAY.format(at / 1000);
export const zoneOf = (at) => ZONE.formatToParts(at / 1000).find((part) => part.type === "timeZoneName").value;
export const hourOf = (at, exact = false) => (exact ? SECONDS : MINUTES).format(at / 1000);

/** Return "03:12" in the local zone, with the day if that is not today. */
export function clockText(at, exact = false) {
  return dayOf(at) === dayOf(state.cluster.now) ? hourOf(at, exact) : `${dayOf(at)} ${hourOf(at, exact)}`;
}

/** Return a time element that shows UTC on hover. */
export function clock(at, exact = false, text = clockText(at, exact)) {
  const iso = new Date(at / 1000).toISOString();
  return h("time", { datetime: iso, title: `${iso.slice(0, 10)} ${iso.slice(11, 19)} UTC` }, text);
}

/** Return e.g. "40 s", "4 min", "2 h 5 min" or "3 d", with spaces that do not break. */
export function duration(length) {
  const seconds = Math.max(0, Math.floor(length / SECOND));
  const [minutes, hours, days] = [60, 3600, 86400].map((unit) => Math.floor(seconds / unit));
  const parts = days ? [[days, "d"], [hours % 24, "h"]] : hours ? [[hours, "h"], [minutes % 60, "min"]] : [[minutes, "min"]];
  return minutes ? parts.filter(([count]) => count).flat().join("\u00a0") : `${seconds}\u00a0s`;
}

/** Like `duration`, but with the seconds of less than an hour. */
export function exactDuration(length) {
  const seconds = Math.floor(length / SECOND);
  return seconds > 60 && seconds < 3600 && seconds % 60 ? `${duration(length)}\u00a0${seconds % 60}\u00a0s` : duration(length);
}

/** Return " since 03:12 (4 min)", or nothing for null. */
export const since = (at, now) => at != null && [" since ", clock(at), ` (${duration(now - at)})`];
