import type { ClusterView } from "@workbook/engine";
import { useEffect, useEffectEvent } from "react";
import { callOnce } from "../../../runtime/client/call-once.ts";
import type { Failure } from "../../../runtime/protocol/calls.ts";
import type { DrawingRequest } from "../model/evaluator/run-request.ts";
import type { DrawnRun, ResultPicture } from "../model/grade/state.ts";

/**
 * Records a short replay (a clip) of the cluster around a failed check, and passes it to `onRecorded`. Recording is
 * slow, so it runs in a worker of its own, and the text of the result does not wait for it. Without a request,
 * `onRecorded` is called without a clip.
 */
export function useClip(
  labId: string,
  request: DrawingRequest | undefined,
  onRecorded: (clip?: ResultPicture) => void,
): void {
  const startRecording = useEffectEvent(() => {
    if (request === undefined) return onRecorded();
    const onResult = (reply: readonly ClusterView[] | Failure | undefined): void => {
      // Only a `Failure` has a `kind`. It is not reported, because the text of the result is enough.
      const hasFrames = reply !== undefined && !("kind" in reply);
      const run: DrawnRun | undefined = hasFrames ? { clip: { kind: "cluster", frames: reply } } : undefined;
      onRecorded({ key: request.key, run });
    };
    const cancel = callOnce("clip", { ...request, lab: labId }, { onResult });
    return cancel;
  });
  // Requests with the same key are for the same failure. A new key cancels the recording, and starts another.
  useEffect(() => startRecording(), [request?.key]);
}
