// Describe elements with `h`; `patch` changes only what differs, so that focus, selection and open details survive an update.
// Strings always become text nodes. Nothing here parses HTML.

/**
 * Describe an element. Children may be strings, numbers, descriptions, arrays of them, or null and false for nothing.
 * Properties are attributes, except: `key` (its identity among its siblings), `on…` (a handler), `value`, and
 * `opens` (details open when it becomes true; only the reader closes them).
 */
export const h = (tag, properties, ...children) => ({ tag, properties: properties ?? {}, children });

/** Text that only screen readers present. */
export const spoken = (text) => h("span", { class: "spoken" }, text);

/** Return properties that call `handler` when the reader points at an element, or reaches it with the keyboard. */
export const whenUsed = (handler) => ({ onpointerdown: handler, onclick: handler, onkeyup: handler });

const drawn = new WeakMap(); // element -> Map(key -> {description, node})

/** Make the children of `parent` match the descriptions. A description that is the same object as before is skipped. */
export function patch(parent, children) {
  const before = drawn.get(parent) ?? new Map();
  const after = new Map();
  for (const [path, description] of flatten(children, "")) {
    let key = `${description.tag}:${description.properties?.key ?? path}`;
    while (after.has(key)) key += "'";
    const old = before.get(key);
    const node = old?.node ?? create(description);
    if (old?.description !== description) update(node, old?.description, description);
    after.set(key, { description, node });
  }
  for (const [key, { node }] of before) if (!after.has(key)) node.remove();
  arrange(parent, Array.from(after.values(), (child) => child.node));
  drawn.set(parent, after);
}

function* flatten(children, path) {
  for (const [index, child] of children.entries()) {
    if (Array.isArray(child)) yield* flatten(child, `${path}${index}.`);
    else if (child || child === 0) yield [path + index, typeof child === "object" ? child : String(child)];
  }
}

const create = (description) =>
  typeof description === "string" ? document.createTextNode("") : document.createElement(description.tag);

function update(node, old, description) {
  if (typeof description === "string") {
    node.data = description;
    return;
  }
  const [before, after] = [old?.properties ?? {}, description.properties];
  for (const name of Object.keys({ ...before, ...after })) {
    const value = after[name];
    if (value === before[name] || name === "key" || name === "value") continue;
    if (name === "opens") node.open ||= value;
    else if (name.startsWith("on")) node[name] = value;
    else if (value == null || value === false) node.removeAttribute(name);
    else node.setAttribute(name, value === true ? "" : value);
  }
  patch(node, description.children);
  // Last, because a select needs its options and a range its limits.
  if ("value" in after && (!old || node.value !== String(after.value))) node.value = after.value;
}

/** Put the nodes in order. A node that moves loses focus and selection, so the one that has them stays and the others move. */
function arrange(parent, nodes) {
  if (nodes.every((node, index) => node.parentNode === parent && node.previousSibling === (nodes[index - 1] ?? null))) return;
  const holding = (inner) => nodes.findIndex((node) => node.contains(inner));
  const stays = [holding(document.activeElement), holding(selected), 0].find((index) => index >= 0);
  if (nodes[stays].parentNode !== parent) parent.prepend(nodes[stays]);
  for (let i = stays - 1; i >= 0; i--) if (nodes[i].nextSibling !== nodes[i + 1]) nodes[i + 1].before(nodes[i]);
  for (let i = stays + 1; i < nodes.length; i++) if (nodes[i].previousSibling !== nodes[i - 1]) nodes[i - 1].after(nodes[i]);
}

// Reading the selection forces a layout, so it is not read while nodes are arranged.
let selected = null;
document.addEventListener("selectionchange", () => (selected = getSelection().anchorNode));
