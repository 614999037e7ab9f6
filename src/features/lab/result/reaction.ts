// What the lab says below its picture.
import { describeFailure, fill, type Finding, gapSentence, type Report } from "@workbook/labs";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { gapsIn, messageOf } from "../../../workbench/findings/findings.ts";
import { listMovedNames, stopsStaticPod } from "../../../runtime/console/command-effects.ts";
import type { Position } from "../loop/position.ts";
import type { LoopState, Result } from "../loop/state.ts";
import { listGainedSteps } from "../loop/steps.ts";
import { isSame } from "../loop/submission.ts";
import { loopText } from "../text/loop.ts";

/** All texts are Markdown. */
export interface Reaction {
  readonly tone: "plain" | "good" | "wait" | "bad";
  /** What a step that was just completed has shown. */
  readonly praise?: string | undefined;
  readonly lead?: string | undefined;
  readonly text?: string | undefined;
  readonly next?: string | undefined;
  /** Shown instead when the learner asks what to look at. */
  readonly advice?: Pick<Reaction, "text" | "next">;
  readonly notes?: readonly string[];
  /** Whether it only fills the time until a result, and so is not read aloud. */
  readonly isInterim?: boolean;
}

export interface Scene {
  readonly card: BenchCard;
  readonly state: LoopState;
  readonly position: Position;
  /** Whether the picture is that of a test run. */
  readonly showsRun: boolean;
  /** Whether the picture still has a question mark. */
  readonly isCovered: boolean;
}

export function chooseReaction(scene: Scene): Reaction {
  const { card, state, position } = scene;
  const { result, grading, error } = state;
  if (error !== undefined) return { tone: "wait", text: loopText.couldNotRun({ why: error }) };
  if (grading !== undefined && grading.action !== result?.action && grading.action.kind !== "opening")
    return {
      tone: "plain",
      text: card.stage === undefined ? loopText.trying() : loopText.tryingDays(),
      isInterim: true,
    };
  if (state.hasOwnChanges) return { tone: "plain", text: loopText.ownCluster() };
  if (result === undefined) return invite(scene);
  const reaction =
    position.failure === undefined ? reactToPass(scene, result) : reactToFailure(scene, result, position.failure);
  return { ...reaction, notes: result.isTouched ? listNotes(card, result.report) : [] };
}

function invite({ card, isCovered }: Scene): Reaction {
  const texts = { files: loopText.inviteFiles(), commands: loopText.inviteCommands(), answers: undefined };
  return { tone: "plain", text: isCovered ? loopText.inviteLooking() : texts[mainActivityOf(card)] };
}

function reactToPass(scene: Scene, result: Result): Reaction {
  const { schedules: count, stage } = scene.card;
  const praise = describeGain(scene.card, result);
  if (result.isSolved) {
    const text = count > 1 && stage === undefined ? loopText.heldAlways({ count }) : loopText.allHold();
    return { tone: "good", lead: loopText.solvedLead(), text };
  }
  if (result.final === undefined && result.isTouched)
    return { tone: "plain", text: loopText.heldSoFar({ count }), isInterim: true };
  return praise === undefined ? invite(scene) : { tone: "good", praise };
}

function reactToFailure(scene: Scene, result: Result, failure: Finding): Reaction {
  const { card, position, showsRun } = scene;
  const [gap] = gapsIn(card, result.report);
  const text = describeFailure(card.words, failure, card.phrases);
  const advice = { text, next: messageOf(card, failure).message };
  if (position.isRuleBroken && isSetAside(scene.state, result, failure))
    return { tone: "wait", text: loopText.putBack(), advice };
  if (position.isRuleBroken) return { tone: "bad", lead: loopText.ruleBroken(), ...advice };
  if (gap !== undefined && result.isTouched)
    return { tone: "wait", lead: card.phrases.notSimulated.head, text: gapSentence(gap, card.phrases), advice };
  if (!result.isTouched) return showsRun ? { tone: "bad", text, advice } : { ...invite(scene), advice };
  const praise = describeGain(card, result);
  if (praise !== undefined) {
    const tellsFailure = showsRun || hasSkippedAhead(scene, result);
    return { tone: showsRun ? "wait" : "good", praise, text: tellsFailure ? text : undefined, advice };
  }
  const told = offersAdvice(scene, result, failure) ? advice : { text, advice };
  if (!card.takesCommands) return { tone: "bad", lead: describeLateness(card, failure), ...told };
  if (result.action.kind !== "change") return { tone: "plain", text, advice };
  return { tone: "wait", lead: scene.state.hasChangeFailed ? loopText.commandFailed() : loopText.notYet(), ...told };
}

/**
 * Whether advice comes without being asked for. Where the picture hides a cause, a guess must not earn what a look would.
 * Elsewhere, a command may be one of several that a step needs, so it gets advice only if something new went wrong.
 */
function offersAdvice({ card, state, isCovered }: Scene, { action }: Result, failure: Finding): boolean {
  const before = action.before?.findings.find(({ id, reason }) => id === failure.id && reason === failure.reason);
  const hidesCause = card.stage === undefined && (isCovered || card.firstPicture?.hasQuestionMark === true);
  if (hidesCause) return !card.takesCommands && before === undefined;
  return !card.takesCommands || state.hasChangeFailed || !isSame(before?.facts, failure.facts);
}

/** Whether the action has completed only steps after one that is still open. */
function hasSkippedAhead({ card, position }: Scene, result: Result): boolean {
  const [gained] = listGainedSteps(card, result);
  const open = position.steps.findIndex(({ isDone, question }) => !isDone && question === undefined);
  return position.steps.findIndex(({ id }) => id === gained?.id) > open;
}

/** Suspending Flux and moving a file away are ordinary parts of a repair, which only must not be left that way. */
function isSetAside({ lastChange }: LoopState, { submission }: Result, { reason, facts }: Finding): boolean {
  if (lastChange !== undefined && stopsStaticPod(lastChange)) return true;
  const changed = JSON.stringify(facts);
  if (reason === "out-of-scope") return changed.includes("spec.suspend");
  return (
    reason === "node-changed" && submission.commands.flatMap(listMovedNames).some((name) => changed.includes(name))
  );
}

function describeLateness({ stage }: BenchCard, { schedule = 0 }: Finding): string | undefined {
  return schedule === 0 || stage !== undefined ? undefined : loopText.heldBefore({ count: schedule });
}

/**
 * What a check `proves` is written for a right answer, which a file that meets one step need not be, and may name a later
 * cause unless the lab has written steps. Its title is always true. A stage's list shows its own progress.
 */
function describeGain(card: BenchCard, result: Result): string | undefined {
  const [step] = card.stage === undefined ? listGainedSteps(card, result) : [];
  const goal = step?.checks.findLast((id) => card.guards?.includes(id) !== true);
  const words = goal === undefined ? undefined : card.words.checks[goal];
  return (card.takesCommands && step?.text !== undefined && words?.proves) || words?.title;
}

/** The terminal has already shown the errors of failed commands. */
export function listNotes(card: BenchCard, { notes = [] }: Report): readonly string[] {
  return notes
    .filter(({ kind }) => kind !== "commandFailed")
    .map(({ kind, facts }) => fill(card.phrases.notes[kind], facts, card.words.phrases));
}
