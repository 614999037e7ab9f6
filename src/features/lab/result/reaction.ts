// What the lab says below its picture.
import { describeFailure, fill, type Finding, gapSentence, type Report } from "@workbook/labs";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { gapsIn, messageOf } from "../../../workbench/findings/findings.ts";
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
  if (position.isRuleBroken) return { tone: "bad", lead: loopText.ruleBroken(), ...advice };
  if (gap !== undefined && result.isTouched)
    return { tone: "wait", lead: card.phrases.notSimulated.head, text: gapSentence(gap, card.phrases), advice };
  if (!result.isTouched) return showsRun ? { tone: "bad", text, advice } : { ...invite(scene), advice };
  const praise = describeGain(card, result);
  if (praise !== undefined)
    return { tone: showsRun ? "wait" : "good", praise, text: showsRun ? text : undefined, advice };
  return card.takesCommands
    ? reactToCommand(scene.state, result, failure, advice)
    : { tone: "bad", lead: describeLateness(card, failure), ...advice };
}

/** A command may be one of several that a step needs, so advice comes by itself only if the failure has changed. */
function reactToCommand(
  state: LoopState,
  { action }: Result,
  failure: Finding,
  advice: Pick<Reaction, "text" | "next">,
): Reaction {
  if (action.kind !== "change") return { tone: "plain", text: advice.text, advice };
  if (state.hasChangeFailed) return { tone: "wait", lead: loopText.commandFailed(), ...advice };
  const isKnown = action.before?.findings.some(
    ({ id, reason, facts }) => id === failure.id && reason === failure.reason && isSame(facts, failure.facts),
  );
  return { tone: "wait", lead: loopText.notYet(), ...(isKnown === true ? { text: advice.text, advice } : advice) };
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
