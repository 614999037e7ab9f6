import { useEffect, useEffectEvent, useState } from "react";
import { callOnce } from "../../runtime/client/call-once.ts";
import type { Methods } from "../../runtime/client/engine-worker.ts";
import type { ArgsOf, Failure, ResultOf } from "../../runtime/protocol/calls.ts";

type PracticeMethod = "drawIncidents" | "openIncident" | "writePostmortem" | "drawFault" | "openSheet" | "gradePaper";

interface ReplyState<Method extends PracticeMethod> {
  /** Undefined until the worker has answered. */
  readonly reply?: ResultOf<Methods[Method]> | Failure | undefined;
  /** How much is done, 0 to 1. */
  readonly share: number;
}

/** A grade takes many seconds, so returning to a result must not repeat it. */
const replies = new Map<string, unknown>();

/** Stores a reply that was fetched in advance, so that `useReply` returns it at once. */
export function keepReply<Method extends PracticeMethod>(
  method: Method,
  args: ArgsOf<Methods[Method]>,
  reply: ResultOf<Methods[Method]>,
): void {
  replies.set(JSON.stringify([method, args]), reply);
}

/**
 * Calls a worker, unless `args` is undefined, and returns the progress and then the reply.
 * @param onReply can give the worker its next job before the page renders the reply
 */
export function useReply<Method extends PracticeMethod>(
  method: Method,
  args: ArgsOf<Methods[Method]> | undefined,
  onReply?: (reply: ResultOf<Methods[Method]>) => void,
): ReplyState<Method> {
  const key = args === undefined ? "" : JSON.stringify([method, args]);
  const [latest, setLatest] = useState<ReplyState<PracticeMethod> & { readonly key: string }>();
  const notify = useEffectEvent((reply: unknown) => onReply?.(reply as ResultOf<Methods[Method]>));
  useEffect(() => {
    if (key === "" || replies.has(key)) return undefined;
    return callOnce(...(JSON.parse(key) as [PracticeMethod, never]), {
      onProgress: (share) => setLatest({ key, share }),
      onResult: (reply) => {
        if (reply.kind !== "failed") {
          replies.set(key, reply);
          notify(reply);
        }
        setLatest({ key, reply, share: 1 });
      },
    });
  }, [key]);
  return (latest?.key === key ? latest : { reply: replies.get(key), share: 0 }) as ReplyState<Method>;
}
