import type { FromWorker, ToWorker } from "../protocol/protocol.ts";
import type { ExamResponse, ExamRequest } from "../protocol/exam.ts";
import type { IncidentResponse, IncidentRequest } from "../protocol/incident.ts";
import { workerFailure } from "../protocol/load-failure.ts";
import { newWorker, returnWorker } from "./new-worker.ts";

export type PracticeRequest =
  | { readonly kind: "exam"; readonly ask: ExamRequest }
  | { readonly kind: "incident"; readonly ask: IncidentRequest };

export type PracticeReply = ExamResponse | IncidentResponse;

interface Listener {
  readonly onReply: (reply: PracticeReply) => void;
  /** Called with the completed fraction, from 0 to 1. */
  readonly onShare?: (share: number) => void;
}

/** Sends an exam or incident request to an idle worker. Returns a function that cancels the request. */
export function requestFromWorker(request: PracticeRequest, { onReply, onShare }: Listener): () => void {
  const worker = newWorker();
  const listeners = new AbortController();
  const cancel = (): void => {
    if (!listeners.signal.aborted) worker.terminate();
    listeners.abort();
  };
  const finish = (reply: PracticeReply): void => {
    if (reply.kind === "failed") cancel();
    else returnWorker(worker);
    listeners.abort();
    onReply(reply);
  };
  const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
    if (data.kind === "share") onShare?.(data.share);
    if (data.kind === "examined" || data.kind === "incident") finish(data.answer);
    if (data.kind === "failed") finish({ kind: "failed", message: data.message.replace(/^Error: /, "") });
  };
  worker.addEventListener("message", onMessage, listeners);
  worker.addEventListener("error", (event) => finish({ kind: "failed", message: workerFailure(event) }), listeners);
  worker.postMessage({ ...request, id: 0 } satisfies ToWorker);
  return cancel;
}
