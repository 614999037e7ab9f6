// The words of a reply when an action has completed one step of a lab's task, but not the whole lab. Such a reply has
// `praise` for that step, and may have a `text` about the check that still fails.
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { TaskPosition } from "../model/steps/position.ts";
import { listGainedSteps, type TaskStep } from "../model/steps/steps.ts";
import { loopText } from "../text/loop.ts";
import { isSameFailure } from "./failure.ts";
import type { GradedContext, ReplyWords } from "./reply.ts";

/** What is left to say about the check that still fails. */
type StepCase =
  /** The picture plays a test run in which the learner's files fail, so the reply must not look like a success. */
  | "filesStillFail"
  /** The task moves on to the next goal, and so already says what is left. */
  | "inOrder"
  /** An earlier goal is still open, and fails as it did before. */
  | "outOfOrder"
  | "outOfOrderWithNewFailure";

export function describeStep(context: GradedContext): ReplyWords {
  const { card, result, showsRun } = context;
  const { text } = context.failureMessage;
  const [completed] = listGainedSteps(card, result);
  const praise = completed && praiseStep(card, completed);
  switch (classifyStep(context, completed)) {
    case "filesStillFail":
      return { tone: "wait", praise, text };
    case "inOrder":
      // A test run in the picture needs its explanation.
      return { praise, text: showsRun ? text : undefined };
    case "outOfOrder":
      return { tone: "good", praise, lead: loopText.stillOpen(), text };
    case "outOfOrderWithNewFailure":
      return { tone: "plain", praise, lead: loopText.stillOpen(), text };
  }
}

function classifyStep(context: GradedContext, completed: TaskStep | undefined): StepCase {
  const { card, position, showsRun, failureMessage } = context;
  if (showsRun && !card.takesCommands && failureMessage.text !== undefined) return "filesStillFail";
  const isOutOfOrder = listStepsNotYetDue(position).some(({ id }) => id === completed?.id);
  if (!isOutOfOrder) return "inOrder";
  return isSameFailure(context) ? "outOfOrder" : "outOfOrderWithNewFailure";
}

/** The steps after the first open goal, which is a step that is not a question. Without one, no step is due. */
function listStepsNotYetDue({ steps }: TaskPosition): readonly TaskStep[] {
  const openGoal = steps.find(({ isDone, question }) => !isDone && question === undefined);
  return openGoal === undefined ? steps : steps.slice(steps.indexOf(openGoal) + 1);
}

/** Returns the title of the step's main check, or the lab's longer sentence about what that check `proves`. */
function praiseStep(card: BenchCard, step: TaskStep): string | undefined {
  const mainCheck = findMainCheck(card, step);
  if (mainCheck === undefined) return undefined;
  const words = card.words.checks[mainCheck];
  // That sentence describes a right answer, which a half-finished file is not. It may also give away a later step,
  // unless the lab's author has written the steps.
  const maySayWhatItProves = card.takesCommands && step.text !== undefined;
  return maySayWhatItProves && words?.proves ? words.proves : words?.title;
}

/** The step's last check that the learner had to make pass. The lab's `guards` have passed from the start. */
function findMainCheck({ guards = [] }: BenchCard, { checks }: TaskStep): string | undefined {
  return checks.findLast((id) => !guards.includes(id)) ?? checks[0];
}
