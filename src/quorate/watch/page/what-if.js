// A failure is simulated from the current state of the cluster.

import { post, reasonOf } from "./connection.js";
import { h } from "./dom.js";
import { command } from "./problems.js";
import { badge, choice, count, field, linkTo, list, section } from "./signs.js";
import { change, keepIn, sortedNames, state } from "./state.js";
import { clock, exactDuration } from "./time.js";

const EVENTS = {
  "node-fail": { label: "a node fails", target: "Node", verb: "fails" },
  "node-drain": { label: "a node is drained", target: "Node", verb: "is drained" },
  "zone-fail": { label: "a zone fails", target: "Zone", verb: "fails" },
  "pod-delete": { label: "a pod is deleted", target: "Pod", verb: "is deleted" },
};
const [FIRST_EFFECTS, MAX_SUGGESTIONS] = [8, 50];
const form = { event: "node-fail", Node: "", Zone: "", Pod: "" };
let result = null; // {event, target, at, answer, failure}

/** Ask, and move the focus to where the answer will be. */
export async function ask(event, target) {
  if (!result || result.answer || result.failure) {
    Object.assign(form, { event, [EVENTS[event].target]: target });
    const current = (result = { event, target, at: state.cluster.now });
    post("what-if", { event, target })
      .then((answer) => (current.answer = answer), (error) => (current.failure = reasonOf(error)))
      .then(() => change());
  }
  await change();
  document.getElementById("what-if").scrollIntoView();
  document.getElementById("answer").focus({ preventScroll: true });
}

function targetControl(kind) {
  if (kind === "Pod") {
    const pods = state.workloads.flatMap((w) => w.members.map((member) => `${w.namespace}/${member.pod}`));
    const suggested = pods.filter((pod) => pod.includes(form.Pod)).slice(0, MAX_SUGGESTIONS);
    return [
      h("input", { list: "pods", value: form.Pod, oninput: keepIn(form, "Pod"), placeholder: "namespace/pod", required: true }),
      h("datalist", { id: "pods" }, suggested.map((pod) => h("option", { key: pod, value: pod }))),
    ];
  }
  const remarks = new Map(state.nodes.map((node) => [node.name, !node.ready ? " (not ready)" : node.cordoned ? " (cordoned)" : ""]));
  const names = sortedNames(state.nodes.map((node) => (kind === "Node" ? node.name : node.zone)));
  if (!names.length) return h("input", { value: form[kind], oninput: keepIn(form, kind), required: true });
  if (!names.includes(form[kind])) form[kind] = names.find((name) => !remarks.get(name)) ?? names[0];
  return choice(form[kind], keepIn(form, kind), names.map((name) => [name, name + ((kind === "Node" && remarks.get(name)) || "")]));
}

/** Commands stand between backticks. */
function remedyView(remedy) {
  const parts = remedy.split("`").map((part, i) => (i % 2 ? command(part) : h("p", { class: "soft" }, part.replace(/^\. ?/, ""))));
  return h("details", null, h("summary", { class: "soft" }, "How to recover"), parts);
}

function effectView(effect) {
  const story = effect.timeline.map(([after, text]) => h("li", null, h("span", { class: "soft" }, `+${exactDuration(after)}`), h("span", null, text)));
  return h("li", { key: effect.workload },
    h("p", null, h("b", null, linkTo(effect.workload)), " ", badge(effect.verdict), " ", effect.summary),
    effect.remedy.length > 0 && remedyView(effect.remedy),
    story.length > 0 && h("details", null, h("summary", { class: "soft" }, "Timeline"), h("ol", { class: "story" }, story)));
}

function answerView({ event, target, at, answer, failure }) {
  const effects = (some) => some.length > 0 && h("ul", { class: "effects" }, some.map(effectView));
  const rest = answer?.effects.slice(FIRST_EFFECTS) ?? [];
  return h("div", { class: "card answer" },
    h("h3", { id: "answer", tabindex: -1 }, `What if ${target} ${EVENTS[event].verb}?`),
    h("p", { class: failure ? "risk" : "remedy", role: "status" }, answer?.summary ?? failure ?? "Simulating…"),
    answer && [
      effects(answer.effects.slice(0, FIRST_EFFECTS)),
      rest.length > 0 && h("details", null, h("summary", null, count(rest.length, "more workload")), effects(rest)),
      h("p", { class: "soft" }, `Simulated for ${exactDuration(answer.simulated)}, from the state at `, clock(at, true), ". ",
        answer.unaffected > 0 && `Not affected: ${count(answer.unaffected, "workload")}.`),
      answer.assumptions.length > 0 && h("details", null, h("summary", null, "Assumptions"), list(answer.assumptions)),
    ]);
}

export function whatIfView() {
  const kind = EVENTS[form.event].target;
  const submit = (event) => {
    event.preventDefault();
    ask(form.event, form[kind].trim());
  };
  return section("what-if", "What if",
    h("p", { class: "soft" }, "Simulates a failure from the current state. The cluster itself is not changed."),
    h("form", { class: "controls", onsubmit: submit },
      field("Event", choice(form.event, keepIn(form, "event"), Object.entries(EVENTS).map(([name, { label }]) => [name, label]))),
      field(kind, targetControl(kind)),
      h("button", { class: "primary" }, "Simulate")),
    result && answerView(result));
}
