import { useEffect, useState } from "react";
import { callOnce } from "../../runtime/client/call-once.ts";
import type { ExamRequest, ExamResponse } from "../../runtime/protocol/exam.ts";
import type { IncidentRequest, IncidentResponse } from "../../runtime/protocol/incident.ts";

export type PracticeRequest =
  | { readonly kind: "exam"; readonly ask: ExamRequest }
  | { readonly kind: "incident"; readonly ask: IncidentRequest };

type PracticeReply = ExamResponse | IncidentResponse;

/** A grade takes many seconds, so returning to a result must not repeat it. */
const replies = new Map<string, PracticeReply>();

interface ReplyState {
  /** Undefined until the worker has answered. */
  readonly reply?: PracticeReply | undefined;
  /** How much is done, 0 to 1. */
  readonly share: number;
}

/** Sends a request to a worker, unless it is undefined, and returns the progress and then the reply. */
export function useReply(request: PracticeRequest | undefined): ReplyState {
  const key = request === undefined ? "" : JSON.stringify(request);
  const [latest, setLatest] = useState<ReplyState & { readonly key: string }>();
  useEffect(() => {
    if (key === "" || replies.has(key)) return undefined;
    const { kind, ask } = JSON.parse(key) as PracticeRequest;
    return callOnce(kind, ask, {
      onProgress: (share) => setLatest({ key, share }),
      onResult: (reply) => {
        if (reply.kind !== "failed") replies.set(key, reply);
        setLatest({ key, reply, share: 1 });
      },
    });
  }, [key]);
  return latest?.key === key ? latest : { reply: replies.get(key), share: 0 };
}
