import type { ReactNode } from "react";
import { labelsOf, stripMarkdown } from "../../../ui/answers/answer.ts";
import type { BenchCard, Reference } from "../../../runtime/protocol/card.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { entriesOf } from "../model/steps/entries.ts";
import type { LabAttempt } from "../state/use-attempt.ts";
import { Diff } from "../../../workbench/editor/diff.tsx";

interface Props {
  readonly card: BenchCard;
  readonly reference: Reference;
  readonly attempt: LabAttempt;
}

/** One file, the commands or one question, as the learner has it and as the reference has it. */
interface Comparison {
  readonly title: string;
  readonly current: string;
  readonly expected: string;
}

/** The reference answer, as the changes that turn the learner's current work into it. */
export function ReferenceAnswer(props: Props): ReactNode {
  const all = [...compareFiles(props), ...compareCommands(props), ...compareAnswers(props)];
  const differences = all.filter(({ current, expected }) => current.trimEnd() !== expected.trimEnd());
  return (
    <details className="wb-reference">
      <summary>{workbenchText.reference()}</summary>
      <p className="wb-help">
        {differences.length === 0 ? workbenchText.referenceSame() : workbenchText.referenceHelp()}
      </p>
      {differences.map(({ title, current, expected }) => (
        <figure key={title}>
          <figcaption>{title}</figcaption>
          <Diff before={current} after={expected} />
        </figure>
      ))}
    </details>
  );
}

function compareFiles({ reference, attempt }: Props): readonly Comparison[] {
  return Object.entries(reference.files).map(([path, expected]) => ({
    title: path,
    current: attempt.files[path] ?? "",
    expected,
  }));
}

/** The reference's commands are shown in full, whatever the learner has typed. */
function compareCommands({ card, reference }: Props): readonly Comparison[] {
  if (!card.takesCommands) return [];
  return [{ title: workbenchText.referenceCommands(), current: "", expected: reference.commands.join("\n") }];
}

function compareAnswers({ card, reference, attempt }: Props): readonly Comparison[] {
  return card.predictions.map((question) => {
    // An answer becomes one line for each of its parts that is filled in, such as a table's cell.
    const textOf = (answers: Reference["answers"]): string =>
      entriesOf(question, answers[question.id], labelsOf(card, question.id))
        .filter(({ text }) => text !== "")
        .map(({ label, text }) => stripMarkdown(`${label} ${text}`).trim())
        .join("\n");
    const title = stripMarkdown(card.words.predictions[question.id]?.ask ?? question.id);
    return { title, current: textOf(attempt.answers), expected: textOf(reference.answers) };
  });
}
