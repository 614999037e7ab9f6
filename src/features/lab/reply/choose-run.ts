// Chooses the test run that a lab's picture shows, if any. A test run is one play of the learner's work in a fresh
// cluster. The worker draws it in the lab's own picture. If the lab has none, the page records it as a clip: a series
// of frames of the general Cluster view.
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { type DrawingRequest, requestDrawing } from "../model/evaluator/run-request.ts";
import type { DrawnRun, ResultPicture } from "../model/grade/state.ts";
import { needsRun } from "./needs-run.ts";
import type { PictureSources } from "./reply.ts";

interface ChosenRun {
  /** The test run to show. Without one, the picture is of the learner's own cluster. */
  readonly request?: DrawingRequest;
  /** The same request, if the run has to be recorded as a clip. */
  readonly clipRequest?: DrawingRequest;
  /** The picture that has arrived so far, which may still be that of an earlier request. */
  readonly picture?: ResultPicture | undefined;
}

export function chooseRun(sources: PictureSources): ChosenRun {
  const { card, state, position, clip } = sources;
  const { result, picture: workersPicture } = state;
  if (result === undefined || !needsRun(sources, result)) return {};
  const request = requestDrawing(card, result, position);
  if (request === undefined) return {};
  const workerDrewNothing = workersPicture?.key === request.key && workersPicture.run === undefined;
  if (workerDrewNothing && isWorthRecording(card, request)) return { request, clipRequest: request, picture: clip };
  return { request, picture: workersPicture };
}

/** Whether the run has injected faults that the Cluster view can replay. */
function isWorthRecording(card: BenchCard, { failure }: DrawingRequest): boolean {
  const declaresPicture = card.picture !== undefined;
  // The Cluster view shows nothing of a lab about graphs or addresses.
  const isAboutOtherView = card.view === "metrics" || card.view === "address";
  if (declaresPicture || isAboutOtherView) return false;
  const injectsFaults = card.hasStory;
  // A replay needs the random parameters that were `drawn` for the run.
  return injectsFaults && failure?.drawn !== undefined;
}

/** The drawing that is in view: that of the run, or else that of the learner's cluster. */
export function drawingOf(run: DrawnRun | undefined, clusterDrawing: PictureSources["live"]): PictureSources["live"] {
  return run?.clip.kind === "picture" ? run.clip.drawing : clusterDrawing;
}
