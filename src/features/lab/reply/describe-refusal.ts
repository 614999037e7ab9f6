// The words of a reply when the cluster has refused a command or a file, or does not simulate it. A reply has a bold
// `lead`, a `text` about what happened, and perhaps a further line (`next`).
import { formatFact } from "@workbook/labs";
import { gapLine } from "../../../workbench/findings/findings.ts";
import { findNewGap } from "../model/grade/gaps.ts";
import { loopText } from "../text/loop.ts";
import { explainFailure } from "./failure.ts";
import { explainNginxError } from "./nginx-error.ts";
import { explainRefusal } from "./refusal.ts";
import type { GradedContext, ReplyWords } from "./reply.ts";

/** Explains why a command or a file was refused. */
export function describeRefusal(context: GradedContext): ReplyWords {
  return context.card.takesCommands ? describeFailedCommand(context) : describeRefusedFile(context);
}

/** The error itself is in the terminal, so the reply only explains it, or points to it. */
function describeFailedCommand(context: GradedContext): ReplyWords {
  const lastError = context.result.report.notes?.findLast(({ kind }) => kind === "commandFailed")?.facts["error"];
  const explanation = explainRefusal(formatFact(lastError ?? ""));
  if (explanation === undefined) return { lead: loopText.commandFailed(), ...explainFailure(context) };
  return { lead: loopText.refused(), text: explanation };
}

/** A refused file fails a check, whose `failureMessage` quotes the error. A plain explanation goes before that. */
function describeRefusedFile({ position, result, failureMessage }: GradedContext): ReplyWords {
  const { words: errorOutput = "", slip: syntaxMistake } = position.failure?.facts ?? {};
  const error = formatFact(errorOutput);
  const nginxExplanation = explainNginxError(error, result.submission.files);
  if (nginxExplanation !== undefined) return { text: nginxExplanation };
  // The check's message already explains a mistake in the syntax of YAML or JSON.
  if (syntaxMistake !== undefined) return failureMessage;
  const explanation = explainRefusal(error);
  return explanation === undefined ? failureMessage : { text: explanation, next: failureMessage.text };
}

/** Names the gap in the simulation: the command or the field that the learner has used, and that is not simulated. */
export function describeUnsimulated({ card, result }: GradedContext): ReplyWords {
  const gap = findNewGap(card, result);
  return { lead: loopText.cannotJudge(), text: gap && gapLine(card, gap) };
}
