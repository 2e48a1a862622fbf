// History is not in the stream of updates: it is requested again when it may have changed.

import { reasonOf } from "./connection.js";
import { change, state } from "./state.js";

const [MIN_PAUSE_MS, MAX_AGE_MS] = [900, 5000];

/**
 * Return {data, failure, refresh}. Call `refresh(subject, version)` at each drawing: it calls `load(subject, data)` at once
 * for another subject, soon for another version, and otherwise every few seconds. `data` is null until it is loaded.
 */
export function history(load) {
  let last = { subject: null, version: null, at: -Infinity, busy: false };
  const result = { data: null, failure: "", refresh };

  async function refresh(subject, version) {
    const same = subject === last.subject;
    const pause = version === last.version ? MAX_AGE_MS : MIN_PAUSE_MS;
    if (same && (last.busy || document.hidden || state.connection !== "live" || performance.now() - last.at < pause)) return;
    if (!same) Object.assign(result, { data: null, failure: "" });
    const current = (last = { subject, version, at: performance.now(), busy: true });
    const loaded = await load(subject, result.data).then(
      (data) => ({ data, failure: "" }),
      (error) => ({ failure: `Cannot read the history. ${reasonOf(error)}` }),
    );
    current.busy = false;
    if (current !== last) return;
    Object.assign(result, loaded);
    change();
  }

  return result;
}
