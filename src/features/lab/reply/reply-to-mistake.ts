// Chooses the reply to a wrong answer to a question. A guess, which asks what the learner expects to happen, is told
// the right answer. Other questions only have their mistake pointed out, so that the learner can try again.
import { describeFailure, factsOf, filledMessage, type Finding, formatFact, isMatrix } from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Result } from "../model/grade/state.ts";
import { isGuess, type QuestionStep } from "../model/steps/steps.ts";
import { labQuestionsText } from "../text/lab-questions.ts";
import type { LabReply } from "./reply.ts";

/** `finding` is the result of the check that the answer has failed. */
export function replyToMistake(card: BenchCard, step: QuestionStep, result: Result, finding: Finding): LabReply {
  const lead = isGuess(card, step) ? labQuestionsText.surprise() : labQuestionsText.notQuite();
  // A row of checkboxes in which nothing is ticked is graded as unanswered.
  if (finding.reason === "unanswered") return { tone: "wait", lead, text: labQuestionsText.missingOption() };
  const { happened: labsOwnSentence, next } = filledMessage(card.words, finding, card.phrases);
  const knowsRightAnswer = "question" in finding.facts && "expected" in finding.facts;
  if (labsOwnSentence !== undefined || !knowsRightAnswer)
    return { tone: "wait", lead, text: describeFailure(card.words, finding, card.phrases), next };
  const mistake = readMistake(card, step, finding);
  const text = shouldTellAnswer(card, step, result) ? tellAnswer(mistake) : pointAtMistake(mistake);
  return { tone: "wait", lead, text, next };
}

function shouldTellAnswer(card: BenchCard, step: QuestionStep, { observed }: Result): boolean {
  // If only the grading has `observed` the right answer, the lab's help has no reference answer to show.
  const isMissingFromHelp = card.reference === undefined && step.question.id in observed;
  return isGuess(card, step) || isMissingFromHelp;
}

/** Where an answer is wrong, in the lab's words. */
interface Mistake {
  /** The option or column, where the question has several. */
  readonly part: string | undefined;
  readonly expected: string;
  /** For checkboxes: whether the option was ticked but is wrong, or is right but was not ticked. */
  readonly tick: "extra" | "missing" | undefined;
}

/** Reads the mistake from the finding's facts, which are the named values in its message. */
function readMistake(card: BenchCard, { question }: QuestionStep, finding: Finding): Mistake {
  const facts = factsOf(card.words, finding, card.phrases);
  const factText = (name: string): string => formatFact(facts[name] ?? "", card.words.phrases);
  const expected = factText("expected");
  const wasTicked = finding.facts["answered"] === "yes";
  const tick = wasTicked ? "extra" : "missing";
  const isListOfCheckboxes = question.kind === "many";
  if (isListOfCheckboxes) return { part: factText("row"), expected, tick };
  const isTableOfCheckboxes = question.kind === "table" && isMatrix(question);
  if (isTableOfCheckboxes) return { part: factText("column"), expected, tick };
  const hasSeveralColumns = question.kind === "table" && question.columns.length > 1;
  return { part: hasSeveralColumns ? factText("column") : undefined, expected, tick: undefined };
}

function tellAnswer({ part, expected, tick }: Mistake): string {
  if (part === undefined) return labQuestionsText.truth({ expected });
  if (tick === undefined) return labQuestionsText.truthOf({ part, expected });
  return tick === "extra" ? labQuestionsText.extraOption({ part }) : labQuestionsText.missedOption({ part });
}

function pointAtMistake({ part, tick }: Mistake): string | undefined {
  if (part === undefined) return undefined;
  if (tick === undefined) return labQuestionsText.wrongCell({ part });
  // Naming the missing option would tell the answer.
  return tick === "extra" ? labQuestionsText.extraOption({ part }) : labQuestionsText.missingOption();
}
