// What the lab says below its picture.
import type { NotSimulated } from "@workbook/engine";
import { describeFailure, fill, type Finding, gapSentence, type Report } from "@workbook/labs";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { gapsIn, messageOf, refusalIn } from "../../../workbench/findings/findings.ts";
import { listMovedNames, onlyLists, stopsStaticPod } from "../../../runtime/console/command-effects.ts";
import { listGoals } from "../loop/is-solved.ts";
import type { Position } from "../loop/position.ts";
import type { LoopState, Result } from "../loop/state.ts";
import { holdsIn, listGainedSteps, listSteps } from "../loop/steps.ts";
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
  readonly advice?: Advice;
  readonly notes?: readonly string[];
  /** Whether it only fills the time until a result, and so is not read aloud. */
  readonly isInterim?: boolean;
}

type Advice = Pick<Reaction, "text" | "next">;

export interface Scene {
  readonly card: BenchCard;
  readonly state: LoopState;
  readonly position: Position;
  /** Whether the picture is that of a test run. */
  readonly showsRun: boolean;
  /** Whether the picture still has a question mark. */
  readonly isCovered: boolean;
  /** Set if the latest command only looked: whether it has turned a question mark into its value. */
  readonly look?: "uncovered" | "nothing new" | undefined;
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
  const notes = [...noteEarlierGap(card, result), ...listNotes(card, result.report)];
  return { ...reaction, notes: result.isTouched ? notes : [] };
}

function invite({ card, isCovered }: Scene): Reaction {
  const texts = { files: loopText.inviteFiles(), commands: loopText.inviteCommands(), answers: undefined };
  return { tone: "plain", text: isCovered ? loopText.inviteLooking() : texts[mainActivityOf(card)] };
}

function reactToPass(scene: Scene, result: Result): Reaction {
  const { schedules: count } = scene.card;
  const praise = describeGain(scene.card, result);
  if (result.isSolved) return { tone: "good", lead: loopText.solvedLead(), ...describeSuccess(scene.card) };
  if (result.final === undefined && result.isTouched)
    return { tone: "plain", text: loopText.heldSoFar({ count }), isInterim: true };
  return praise === undefined ? invite(scene) : { tone: "good", praise };
}

function describeSuccess(card: BenchCard): Pick<Reaction, "praise" | "text"> {
  const { schedules: count, stage, words } = card;
  const goals = listGoals(card);
  const goal = listSteps(card)
    .flatMap(({ checks }) => checks)
    .findLast((id) => goals.includes(id));
  if (stage !== undefined || goal === undefined) return { text: loopText.allHold() };
  return count > 1 ? { text: loopText.heldAlways({ count }) } : { praise: words.checks[goal]?.title };
}

function reactToFailure(scene: Scene, result: Result, failure: Finding): Reaction {
  const { card, position, showsRun, look } = scene;
  const gap = findNewGap(card, result);
  const text = describeFailure(card.words, failure, card.phrases);
  const advice = { text, next: messageOf(card, failure).message };
  if (position.isRuleBroken && isSetAside(scene.state, result, failure))
    return { tone: "wait", text: loopText.putBack(), advice };
  if (position.isRuleBroken) return { tone: "bad", lead: loopText.ruleBroken(), ...advice };
  if (gap !== undefined && result.isTouched)
    return { tone: "wait", lead: loopText.cannotJudge(), text: gapSentence(gap, card.phrases), advice };
  if (look === "uncovered") return { tone: "plain", praise: loopText.uncovered(), text, advice };
  if (result.isTouched) return reactToWork(scene, result, failure, advice);
  if (showsRun) return { tone: "bad", lead: loopText.inTestRun(), text, advice };
  return look === undefined || scene.isCovered ? { ...invite(scene), advice } : { tone: "plain", text, advice };
}

function reactToWork(scene: Scene, result: Result, failure: Finding, advice: Advice): Reaction {
  const { card, state, showsRun } = scene;
  const { text } = advice;
  const praise = describeGain(card, result);
  if (praise !== undefined) {
    const tellsFailure = showsRun || hasSkippedAhead(scene, result);
    return { tone: showsRun ? "wait" : "good", praise, text: tellsFailure ? text : undefined, advice };
  }
  const told = offersAdvice(scene, result, failure) ? advice : { text, advice };
  if (hasLostStep(scene, result, failure))
    return { tone: card.takesCommands ? "wait" : "bad", lead: loopText.stepLost(), ...told };
  if (!card.takesCommands) return { tone: "bad", lead: describeLateness(card, failure), ...told };
  if (result.action.kind !== "change") return { tone: "plain", text, advice };
  if (state.hasChangeFailed) return { tone: "wait", lead: loopText.commandFailed(), ...told };
  // The command may be a right one, of several that the step needs.
  if (isSame(findEarlierFailure(result, failure)?.facts, failure.facts))
    return { tone: "plain", lead: loopText.stillOpen(), ...told };
  return { tone: "wait", lead: loopText.notYet(), ...told };
}

function findEarlierFailure({ action }: Result, failure: Finding): Finding | undefined {
  return action.before?.findings.find(({ id, reason }) => id === failure.id && reason === failure.reason);
}

/** Whether the failure is that of an earlier step, which was done before the action. */
function hasLostStep({ card, position }: Scene, { action, report }: Result, failure: Finding): boolean {
  const earlier = position.steps.filter(({ question }) => question === undefined).slice(0, -1);
  const step = earlier.find(({ checks }) => checks.includes(failure.id));
  const isTried = action.kind === "change" && refusalIn(report) === undefined;
  return card.stage === undefined && isTried && step !== undefined && holdsIn(action.before, step.checks);
}

/** A gap in the simulation that the latest action has met. One from an earlier command stays in every later grade. */
export function findNewGap(card: BenchCard, { action, report }: Result): NotSimulated | undefined {
  const gaps = gapsIn(card, report);
  if (!card.takesCommands) return gaps[0];
  return gaps.findLast((gap) => action.before?.notSimulated?.some((known) => isSame(known, gap)) !== true);
}

function noteEarlierGap(card: BenchCard, result: Result): readonly string[] {
  if (findNewGap(card, result) !== undefined) return [];
  const gap = gapsIn(card, result.report).findLast(({ command }) => {
    const lines = result.submission.commands.filter((line) => line.includes(command));
    return lines.length === 0 || !lines.every(onlyLists);
  });
  return gap === undefined ? [] : [loopText.earlierGap({ command: gap.command })];
}

/**
 * Whether advice comes without being asked for. Where the picture hides a cause, a guess must not earn what a look would.
 * Elsewhere, a command may be one of several that a step needs, so it gets advice only if something new went wrong.
 */
function offersAdvice({ card, state, isCovered }: Scene, result: Result, failure: Finding): boolean {
  const before = findEarlierFailure(result, failure);
  const hidesCause = card.stage === undefined && (isCovered || card.firstPicture?.hasQuestionMark === true);
  if (hidesCause) return !card.takesCommands && result.action.kind === "change" && before === undefined;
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

/** The first few runs often play different faults, so a check that passed them may not have been tried. */
const LATE_RUN = 4;

function describeLateness({ stage }: BenchCard, { schedule = 0 }: Finding): string | undefined {
  return schedule < LATE_RUN || stage !== undefined ? undefined : loopText.heldBefore({ count: schedule });
}

/**
 * What a check `proves` is written for a right answer, which a file that meets one step need not be, and may name a later
 * cause unless the lab has written steps. Its title is always true. A stage's list shows its own progress.
 */
function describeGain(card: BenchCard, result: Result): string | undefined {
  const [step] = card.stage === undefined ? listGainedSteps(card, result) : [];
  const goal = step?.checks.findLast((id) => card.guards?.includes(id) !== true) ?? step?.checks[0];
  const words = goal === undefined ? undefined : card.words.checks[goal];
  return (card.takesCommands && step?.text !== undefined && words?.proves) || words?.title;
}

/** The terminal has already shown the errors of failed commands. */
export function listNotes(card: BenchCard, { notes = [] }: Report): readonly string[] {
  return notes
    .filter(({ kind }) => kind !== "commandFailed")
    .map(({ kind, facts }) => fill(card.phrases.notes[kind], facts, card.words.phrases));
}
