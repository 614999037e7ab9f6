// The tone and the words for each effect that an action can have in a level, except the last one of a series. Such a
// level has no cause to diagnose, so its reply is usually the failed check's whole `failureMessage`: what happened
// (`text`), and what to try (`next`). It grades text that may be half typed, so its worst tone is "not there yet"
// (`wait`).
import { gap, separator } from "../../../text/join.ts";
import { refusalIn } from "../../../workbench/findings/findings.ts";
import { largestPaneOf } from "../model/levels/largest-pane.ts";
import { listChanges } from "../model/steps/progress.ts";
import { levelText } from "../text/level.ts";
import { describeProgress } from "./describe-progress.ts";
import { describeRefusal, describeUnsimulated } from "./describe-refusal.ts";
import { describeSuccess } from "./describe-success.ts";
import type { ActionEffect } from "./effect.ts";
import type { GradedContext, LabReply, ReplyWords } from "./reply.ts";

interface ReplyRule {
  readonly tone: LabReply["tone"];
  /** Returns the words. If it returns a tone too, that one counts. */
  readonly describe: (context: GradedContext) => ReplyWords;
}

const RULES: Readonly<Record<ActionEffect, ReplyRule>> = {
  nothingToJudge: { tone: "plain", describe: describeState },
  refused: { tone: "wait", describe: describeRefusal },
  unjudged: { tone: "wait", describe: describeUnsimulated },
  noEffect: { tone: "wait", describe: describeNoEffect },
  // A detour breaks something for the moment, as a repair may have to.
  detour: { tone: "plain", describe: wholeMessage },
  closer: { tone: "plain", describe: (context) => ({ ...describeCloser(context), isProgress: true }) },
  worse: { tone: "wait", describe: wholeMessage },
  stepDone: { tone: "plain", describe: (context) => ({ ...wholeMessage(context), isProgress: true }) },
  harm: { tone: "wait", describe: wholeMessage },
  solved: { tone: "good", describe: describeSuccess },
};

export function replyInLevel(context: GradedContext, effect: ActionEffect): LabReply {
  const isFileInvalid = refusalIn(context.result.report) !== undefined;
  if (isFileInvalid)
    return { tone: "plain", lead: levelText.notValidYet(), text: describeRefusal(context).text, notes: [] };
  const { tone, describe } = RULES[effect];
  const reply = { tone, ...describe(context) };
  return isFailedClick(context, effect) ? { ...reply, tone: "wait" } : reply;
}

function wholeMessage({ failureMessage }: GradedContext): ReplyWords {
  return failureMessage;
}

/** Adds what to try next once any command has run. Even a write that timed out, and changed nothing, was an attempt. */
function describeState({ result, failureMessage }: GradedContext): ReplyWords {
  return result.submission.commands.length > 0 ? failureMessage : { text: failureMessage.text };
}

/** A command without an effect is no mistake, because it may be the first of several that the goal needs. */
function describeNoEffect({ card, failureMessage }: GradedContext): ReplyWords {
  return card.takesCommands ? { tone: "plain", ...failureMessage } : failureMessage;
}

/** Puts the praise into the `text`. As `praise` it would get a tick, although the move may have done damage too. */
function describeCloser(context: GradedContext): ReplyWords {
  const { failureMessage } = context;
  const { praise, lead } = describeProgress(context);
  if (praise === undefined) return { lead, ...failureMessage };
  // The praise is either a sentence, or a check's title, which has no period.
  const isSentence = /\p{Sentence_Terminal}$/u.test(praise);
  return { ...failureMessage, text: [praise, failureMessage.text].join(isSentence ? gap() : separator("period")) };
}

/**
 * Whether a click in the picture has typed a command that failed and gained nothing. In a level that is played in the
 * terminal, an error is no mistake, because it may be the evidence that the learner was looking for.
 */
function isFailedClick(context: GradedContext, effect: ActionEffect): boolean {
  const isPlayedByClicking = largestPaneOf(context.card) === "picture";
  if (!isPlayedByClicking || context.result.failedCommand === undefined) return false;
  return (effect === "nothingToJudge" || effect === "noEffect") && !hasLastCommandGained(context);
}

/** Several commands can share one action and its gains. Only the first whose output can show them gets the credit. */
function hasLastCommandGained({ card, state, result }: GradedContext): boolean {
  const isFirstToShowGains = result.action.visibleFromCommand === state.commands.at(-1)?.index;
  return isFirstToShowGains && listChanges(card, result).some(({ isGain }) => isGain);
}
