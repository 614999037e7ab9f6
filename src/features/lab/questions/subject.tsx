// What a lab that consists only of questions shows instead of its cluster, in which nothing happens: the file that the
// questions are about.
import type { ReactNode } from "react";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { Files } from "../../../workbench/editor/files.tsx";
import { givenFilesOf } from "../../../workbench/files/lab-files.ts";
import type { TaskStep } from "../model/steps/steps.ts";

/**
 * Returns the path of the file that a step of the task is about. It looks for the lab's paths in the step's own texts
 * first, and then in the more general ones. A file that no text mentions is never chosen.
 */
export function findSubjectFile(card: BenchCard, step?: TaskStep): string | undefined {
  const onlyAsksQuestions = mainActivityOf(card) === "answers";
  if (!onlyAsksQuestions) return undefined;
  const { task, predictions: wordsByQuestion } = card.words;
  const questionWords = step?.question && wordsByQuestion[step.question.id];
  // A step may ask for one row of a table, whose label is among the question's `options`.
  const rowLabel = step?.row && questionWords?.options?.[step.row];
  const textOfAllQuestions = JSON.stringify(wordsByQuestion);
  const mostSpecificFirst = [rowLabel, questionWords?.ask, step?.text, task, textOfAllQuestions];
  const mentioned = mostSpecificFirst.flatMap((text) => card.files.filter(({ path }) => text?.includes(path)));
  return mentioned[0]?.path;
}

interface Props {
  readonly card: BenchCard;
  readonly path: string;
  /** Whether it is shown before the lab has started, in which case the full editor is not loaded. */
  readonly isEarly?: boolean;
}

/** Shows the lab's files for reading, opened at `path`. */
export function SubjectFile({ card, path, isEarly = false }: Props): ReactNode {
  const files = givenFilesOf(card);
  return (
    <Files card={card} first={path} files={files} onEdit={() => undefined} onApply={undefined} isEarly={isEarly} />
  );
}
