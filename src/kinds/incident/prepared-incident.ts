import type { IncidentRequest } from "./protocol.ts";
import { makeWorker, returnWorker } from "../../runtime/client/new-worker.ts";

export interface PreparedIncident {
  /** Makes the worker that has the incident's cluster the next one to be used. */
  readonly take: () => void;
  /** Has no effect after `take`. */
  readonly discard: () => void;
}

/** Draws an incident and simulates its past in a worker of its own, so that another choice does not have to wait for it. */
export function prepareIncident(request: IncidentRequest): PreparedIncident {
  const worker = makeWorker();
  let isOver = false;
  const end = (action: () => void): void => {
    if (!isOver) action();
    isOver = true;
  };
  void worker.call("chooseIncident", request).then((reply) => {
    if (reply.kind !== "done" || reply.value === undefined) end(worker.close);
    else void worker.call("boot", reply.value);
  });
  return { take: () => end(() => returnWorker(worker)), discard: () => end(worker.close) };
}
