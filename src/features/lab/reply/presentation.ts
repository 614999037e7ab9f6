// Decides what the result's pane shows: a picture, and the reply below it, which are about the same failed check. The
// picture is of the learner's own cluster, or of a test run: one play of their answer in a fresh cluster.
import { drawsRun, isAidedLevel, keepsRun } from "../../../runtime/protocol/card.ts";
import { type DrawingRequest, isWorthDrawing } from "../model/evaluator/run-request.ts";
import type { DrawnRun } from "../model/grade/state.ts";
import { loopText } from "../text/loop.ts";
import { chooseReply } from "./choose-reply.ts";
import { chooseRun, drawingOf } from "./choose-run.ts";
import { remarkOnCluster, remarkOnRun } from "./remark.ts";
import { replyToAnswer } from "./reply-to-answer.ts";
import type { LabReply, PictureSources, ReplyContext } from "./reply.ts";

export interface PresentationSources extends PictureSources {
  /** Whether a level is solved, and its picture has yet to play the repair. */
  readonly isWinning?: boolean;
}

/** What the result's pane draws. */
export interface Presentation {
  /** The test run that the reply is about. Undefined if that is about the learner's cluster. */
  readonly request: DrawingRequest | undefined;
  /** The same request, if the lab's own picture cannot show that run. The pane then records it in the Cluster view. */
  readonly clipRequest: DrawingRequest | undefined;
  /** Identifies the run that has arrived. The pane plays the run again when this changes. */
  readonly key: string | undefined;
  /** The test run to play. Without one, the pane shows the learner's cluster. */
  readonly run: DrawnRun | undefined;
  /** Whether the requested run has yet to arrive. Until then, `run` is the previous one. */
  readonly isDrawing: boolean;
  /** Whether the answer could not run, so that nothing is known about its goals. */
  readonly isUnknown: boolean;
  /** Whether a `run` is that of an earlier answer, because this one has none. */
  readonly isOld: boolean;
  /** A warning about the picture, such as that it does not show the failure. */
  readonly remark: string | undefined;
  readonly reply: LabReply;
}

/** Returns the picture and the reply for the current state. The pane calls it on every render. */
export function choosePresentation(sources: PresentationSources): Presentation {
  const { card, state, position, insteadOfPicture, live: clusterDrawing } = sources;
  const { request, clipRequest, picture } = chooseRun(sources);
  const arrivedRun = picture?.run;
  const isDrawing = request !== undefined && request.key !== picture?.key;
  const drawingInView = insteadOfPicture === undefined ? drawingOf(arrivedRun, clusterDrawing) : undefined;
  // The reply has to agree with the picture, so it is told what that shows.
  const context: ReplyContext = {
    card,
    state,
    position,
    showsRun: arrivedRun !== undefined || isDrawing,
    hasQuestionMark: drawingInView?.hasQuestionMark === true,
    found: clusterDrawing?.found,
  };
  return {
    request,
    clipRequest,
    key: picture?.key,
    run: arrivedRun ?? findEarlierRun(sources),
    isDrawing,
    isUnknown: couldNotRun(context),
    isOld: lacksOwnRun(context),
    remark: request === undefined ? remarkOnCluster(sources) : remarkOnRun(request, picture),
    reply: chooseAnyReply(context, sources),
  };
}

/** The run to keep in view while the answer has none, in a level that cannot draw the learner's cluster. */
function findEarlierRun({ card, state }: PictureSources): DrawnRun | undefined {
  // An aided level is any level of a series but the last. It draws either test runs or the cluster, and never both.
  if (isAidedLevel(card)) return drawsRun(card) ? state.lastDrawnRun : undefined;
  // The last level may also be able to draw only runs, but gives way to a cluster that a command has changed.
  const drawsOnlyRuns = keepsRun(card);
  return drawsOnlyRuns && !state.isClusterChangedByHand ? state.lastDrawnRun : undefined;
}

/** Whether grading has failed, or the learner's files were judged without a test run, as invalid ones are. */
function couldNotRun({ card, state: { result, error }, position }: ReplyContext): boolean {
  if (error !== undefined) return true;
  return result !== undefined && !card.takesCommands && !isWorthDrawing(card, result, position);
}

/** Whether grading has failed, or the learner has changed something and no run of that is shown or on its way. */
function lacksOwnRun({ state: { result, error }, showsRun }: ReplyContext): boolean {
  return error !== undefined || (result?.isTouched === true && !showsRun);
}

function chooseAnyReply(context: ReplyContext, { isWinning }: PresentationSources): LabReply {
  if (isWinning === true) return { tone: "plain", text: loopText.watch(), isInterim: true };
  // The reply to a question comes first, and otherwise it is about the last edit or command.
  return replyToAnswer(context) ?? chooseReply(context);
}
