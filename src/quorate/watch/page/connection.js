// The token, requests, and the stream of updates.

import { change, state, worstFirst } from "./state.js";

const STORED = "quorate-watch-token";
const EXPIRED = "expired"; // in place of a status: a proxy asks for a login
const [RETRY_MS, POLL_MS, SILENCE_MS] = [1000, 10_000, 10_000];

let offered = ""; // a token from the address or the form
let request = new AbortController();
let [lastSign, lastUpdate] = [Date.now(), Date.now()]; // when the present request began or brought bytes; when an update came
let wake = () => {};
const workloads = new Map();

// localStorage belongs to one port, unlike a cookie, and is there for a link that opens in a new tab, unlike sessionStorage.
function storedToken(replacement) {
  try {
    if (replacement) localStorage.setItem(STORED, replacement);
    return localStorage.getItem(STORED) ?? "";
  } catch {
    return ""; // the browser forbids it: the token lasts as long as this page
  }
}

const token = () => offered || storedToken();
export const hasToken = () => token() !== "";

export function offerToken(text) {
  offered = text.replace(/[^ -~]/g, "").trim();
  reconnect();
}

function reconnect() {
  request.abort("again");
  wake();
}

class Refusal extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

async function send(path, options = {}) {
  // Without a token the request is still sent: a proxy that has authenticated the user may add it.
  const headers = hasToken() ? { Authorization: `Bearer ${token()}` } : {};
  const response = await fetch(path, { ...options, headers, redirect: "manual" });
  if (response.ok) return response;
  const fromProxy = response.status === 401 && response.headers.get("WWW-Authenticate") !== "Bearer";
  if (fromProxy || response.type === "opaqueredirect") throw new Refusal(EXPIRED, "Your login has expired. Reload the page.");
  const ours = response.headers.get("Content-Type")?.startsWith("text/plain");
  throw new Refusal(response.status, ours ? (await response.text()).trim() : `HTTP ${response.status}.`);
}

export const get = async (path, query = {}) => (await send(`api/${path}?${new URLSearchParams(query)}`)).json();
export const post = async (path, body) => (await send(`api/${path}`, { method: "POST", body: JSON.stringify(body) })).json();
export const reasonOf = (error) => (error instanceof Refusal ? error.message : "quorate watch is not responding.");

function apply(update) {
  // Only a token that was accepted is kept, so that an old link does not lock out the other tabs.
  if (update.complete) storedToken(offered);
  lastUpdate = Date.now();
  if (update.complete) workloads.clear();
  for (const id of update.removed) workloads.delete(id);
  for (const workload of update.workloads) workloads.set(workload.id, workload);
  const differs = update.complete || update.workloads.length || update.removed.length;
  change({
    connection: "live",
    cluster: update.cluster,
    nodes: update.nodes ?? state.nodes,
    workloads: differs ? worstFirst(workloads.values()) : state.workloads,
  });
}

/** Read server-sent events until the stream ends. EventSource cannot send a token. */
async function stream() {
  const response = await send("api/events", { signal: request.signal });
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ; ) {
    const { value, done } = await reader.read();
    if (done) throw new Error("the stream has ended");
    lastSign = Date.now();
    const events = (rest + value).split("\n\n");
    rest = events.pop();
    for (const event of events) apply(JSON.parse(event.slice("data: ".length)));
  }
}

async function poll() {
  apply(await (await send("api/state", { signal: request.signal })).json());
  await pause(POLL_MS);
}

function pause(milliseconds) {
  return new Promise((resolve) => {
    wake = resolve;
    setTimeout(resolve, milliseconds);
  });
}

/** A browser opens up to six connections to a server, so only one background tab keeps a stream. */
function follow() {
  if (!document.hidden) return stream();
  return navigator.locks?.request("stream", { ifAvailable: true }, (lock) => (lock ? stream() : poll())) ?? poll();
}

/** Keep the state up to date for as long as the page is open. */
export async function connect() {
  document.addEventListener("visibilitychange", () => {
    // A phone freezes a tab in the background, for hours maybe.
    if (state.connection === "live" && Date.now() - lastUpdate > 2 * POLL_MS) change({ connection: "connecting" });
    reconnect();
  });
  addEventListener("storage", () => state.connection === "refused" && offerToken(""));
  // A connection can die without an error, as when a laptop sleeps. The server sends something every second.
  setInterval(() => Date.now() - lastSign > SILENCE_MS && request.abort("silence"), 1000);
  for (;;) {
    request = new AbortController();
    lastSign = Date.now();
    try {
      await follow();
    } catch (error) {
      if (request.signal.reason === "again") continue;
      request.abort();
      const stored = storedToken();
      if (error.status === 401 && offered && stored && stored !== offered) {
        offered = "";
        continue;
      }
      const connection = { 401: "refused", [EXPIRED]: "expired" }[error.status] ?? "lost";
      change({ connection, failure: error.status ? error.message : "" });
      await pause(connection === "lost" ? RETRY_MS : POLL_MS);
    }
  }
}
