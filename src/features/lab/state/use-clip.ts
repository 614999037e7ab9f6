import { useEffect, useEffectEvent } from "react";
import { startRemote } from "../../../runtime/client/remote.ts";
import type { KeyedRequest } from "../model/run-request.ts";
import type { Picture } from "../model/state.ts";
import { failureClip } from "../model/clips.ts";

/** Records the requested failure in another cluster, which takes too long for the sentence to wait. */
export function useClip(lab: string, request: KeyedRequest | undefined, onRecorded: (clip?: Picture) => void): void {
  const record = useEffectEvent(async (signal: AbortSignal): Promise<void> => {
    if (request?.failure === undefined) return onRecorded();
    const session = startRemote({ lab, files: {}, isGraded: false });
    signal.addEventListener("abort", session.close);
    // Without its picture, a result still has its sentence.
    const clip = await failureClip({ session, signal }, request.submission, request.failure).catch(() => undefined);
    session.close();
    if (!signal.aborted) onRecorded({ key: request.key, run: clip && { clip } });
  });
  useEffect(() => {
    const work = new AbortController();
    void record(work.signal);
    return () => work.abort();
  }, [request?.key]);
}
