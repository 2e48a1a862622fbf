// The page as it was at an earlier time, and the bar that says that what is shown is not the present.

import { get, reasonOf } from "./connection.js";
import { h } from "./dom.js";
import { badge } from "./signs.js";
import { change, staleSince, state, worstFirst } from "./state.js";
import { SECOND, clock, clockText, duration } from "./time.js";
import { liveVerdict } from "./verdict.js";

let slider = null; // {from, to, at, failure}. Its ends stay put, so that the thumb does not run away under the pointer
let loading = false;

/** Load the time at which the slider stands. Positions that it passes during a request are skipped. */
async function load() {
  if (loading) return;
  loading = true;
  try {
    while (slider && slider.at !== state.past?.at) {
      const { at } = slider;
      const workloads = worstFirst(await get("past", { at }));
      if (slider) {
        slider.failure = "";
        await change({ past: { at, workloads } });
      }
    }
  } catch (error) {
    if (slider) slider.failure = `Cannot load that time. ${reasonOf(error)}`;
  }
  loading = false;
  await change();
}

export async function showPast(at) {
  slider = { from: Math.min(at, state.cluster.kept_since), to: Math.max(at, state.cluster.now), at, failure: "" };
  await load();
  scrollTo(0, 0);
  document.getElementById("slider")?.focus();
}

export async function showLive() {
  slider = null;
  await change({ past: null });
  document.getElementById(state.opened ? "details-title" : "verdict").focus();
}

function move(at) {
  slider.at = Math.round(Math.min(Math.max(at, slider.from), slider.to));
  change();
  load();
}

function sliderView() {
  const step = Math.max(SECOND, (slider.to - slider.from) / 200);
  const onkeydown = (event) => {
    const steps = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, PageDown: -20, PageUp: 20 }[event.key];
    if (!steps || event.altKey) return;
    event.preventDefault();
    move(slider.at + steps * step);
  };
  return h("input", {
    id: "slider", type: "range", min: 0, max: slider.to - slider.from, value: slider.at - slider.from, onkeydown,
    oninput: (event) => move(slider.from + Number(event.target.value)),
    "aria-label": "Time that is shown", "aria-valuetext": clockText(slider.at, true),
  });
}

/** Return the bar that stays in view while the past or old data is shown. */
export function notice(withSlider) {
  const live = liveVerdict();
  if (slider) {
    return h("div", { key: "past", class: "notice past" },
      h("p", null, state.past
        ? [h("b", null, "History: ", clock(state.past.at, true)), `, ${duration(state.cluster.now - state.past.at)} ago`]
        : !slider.failure && "Loading…", " ", h("b", null, slider.failure)),
      withSlider && sliderView(),
      h("p", { class: "now" }, "Now: ", badge(live.level, live.text)),
      h("button", { type: "button", onclick: showLive }, "Back to live"));
  }
  const { origin = "cluster" } = state.cluster ?? {};
  if (origin !== "cluster" && staleSince() == null) {
    return h("div", { key: "snapshot", class: "notice stale" },
      h("p", null, h("b", null, "Not a live cluster."), ` This ${origin} is a snapshot and does not change.`));
  }
  return staleSince() != null && h("div", { key: "stale", class: "notice stale" },
    h("p", null, h("b", null, "Not live."), " Last data from ", clock(staleSince(), true), `: ${live.reason}.`));
}
