import type { FromWorker, ToWorker } from "../protocol/protocol.ts";
import type { IncidentRequest } from "../protocol/incident.ts";
import { makeWorker, returnWorker } from "./new-worker.ts";

export interface PreparedIncident {
  /** Makes the worker that has the incident's cluster the next one to be used. */
  readonly take: () => void;
  /** Has no effect after `take`. */
  readonly discard: () => void;
}

/** Draws an incident and simulates its past in a worker of its own, so that another choice does not have to wait for it. */
export function prepareIncident(ask: IncidentRequest): PreparedIncident {
  const worker = makeWorker();
  const listeners = new AbortController();
  let isDrawn = false;
  const end = (isWanted: boolean): void => {
    if (listeners.signal.aborted) return;
    listeners.abort();
    // The next user of the worker would take a reply that is still due for its own.
    if (isWanted && isDrawn) returnWorker(worker);
    else worker.terminate();
  };
  const boot = ({ data }: MessageEvent<FromWorker>): void => {
    const lab = data.kind === "incident" && data.answer.kind === "draw" ? data.answer.lab : undefined;
    if (lab === undefined) return end(false);
    isDrawn = true;
    worker.postMessage({ kind: "boot", lab } satisfies ToWorker);
  };
  worker.addEventListener("message", boot, listeners);
  worker.addEventListener("error", () => end(false), listeners);
  worker.postMessage({ kind: "incident", ask, id: 0 } satisfies ToWorker);
  return { take: () => end(true), discard: () => end(false) };
}
