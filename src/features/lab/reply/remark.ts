// Chooses the warning below a picture that would otherwise seem to contradict the reply. The picture shows either a
// test run of the learner's work, or their own cluster.
import { mainActivityOf } from "../../../runtime/protocol/card.ts";
import type { DrawingRequest } from "../model/evaluator/run-request.ts";
import type { ResultPicture } from "../model/grade/state.ts";
import { loopText } from "../text/loop.ts";
import { drawingOf } from "./choose-run.ts";
import type { PictureSources } from "./reply.ts";

/**
 * Warns if a test run could not be drawn, or does not show its failure. A check may also judge what no drawing has,
 * such as a setting that would fail with other timings.
 */
export function remarkOnRun(request: DrawingRequest, picture: ResultPicture | undefined): string | undefined {
  const isOfThisRun = picture?.key === request.key;
  if (!isOfThisRun) return undefined;
  if (picture.error !== undefined) return loopText.cannotDraw({ why: picture.error });
  const drawing = drawingOf(picture.run, undefined);
  // A picture can hide its trouble behind a "?", until the learner finds it with a command.
  const looksHealthy = drawing?.showsTrouble === false && drawing.hasQuestionMark !== true;
  return request.failure !== undefined && looksHealthy ? loopText.notDrawn() : undefined;
}

/**
 * Warns if the learner's cluster looks broken although the lab is solved. Files are graded in a fresh cluster, whereas
 * the learner's Pods may still have the settings of an earlier attempt.
 */
export function remarkOnCluster(sources: PictureSources): string | undefined {
  const { card, state, live: clusterDrawing, insteadOfPicture, isSolved } = sources;
  const isLabOfFiles = mainActivityOf(card) === "files" && card.level === undefined;
  if (!isLabOfFiles || isSolved !== true) return undefined;
  // The learner has changed the cluster with a command since, and the reply already says so.
  if (state.isClusterChangedByHand) return undefined;
  const isDrawingInView = insteadOfPicture === undefined;
  return isDrawingInView && clusterDrawing?.showsTrouble === true ? loopText.leftOver() : undefined;
}
