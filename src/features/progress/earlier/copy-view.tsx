import type { Answer } from "@workbook/labs";
import { Fragment, type ReactNode } from "react";
import { earlierText } from "../text/earlier.ts";
import type { WorkCopy } from "./copies.ts";
import retiredQuestions from "./retired-questions.json";

interface Question {
  readonly ask: string;
  /** The labels of its options, rows and columns, by id. */
  readonly options?: Readonly<Record<string, string>>;
}

/** Stored answers have only ids, so this keeps the English wording of each retired lab's questions. */
const QUESTIONS: Readonly<Record<string, Readonly<Record<string, Question>>>> = retiredQuestions;

/** The files, commands and answers of one copy, as text. */
export function CopyView({ id, copy }: { readonly id: string; readonly copy: WorkCopy }): ReactNode {
  const { kind, files, commands, answers } = copy;
  const parts = [
    ...Object.entries(files),
    ...(commands.length === 0 ? [] : [[earlierText.commands(), commands.join("\n")] as const]),
    ...Object.entries(answers).map(([name, answer]) => {
      const question = Object.entries(QUESTIONS[id] ?? {}).find(([key]) => key === name)?.[1];
      return [question?.ask.replaceAll("`", "") ?? name, linesOf(answer, question).join("\n")] as const;
    }),
  ];
  return (
    <div data-copy={kind}>
      <h3>{earlierText[`copy.${kind}`]()}</h3>
      <dl>
        {parts.map(([name, text], index) => (
          <Fragment key={index}>
            <dt>{name}</dt>
            <dd>
              <pre>{text}</pre>
            </dd>
          </Fragment>
        ))}
      </dl>
    </div>
  );
}

function linesOf(answer: Answer, question: Question | undefined): readonly string[] {
  const labels = new Map(Object.entries(question?.options ?? {}));
  const labelOf = (id: string): string => labels.get(id) ?? id;
  if (typeof answer === "string") return [labelOf(answer)];
  if (Array.isArray(answer)) return answer.map(labelOf);
  return Object.entries<Answer>(answer as Readonly<Record<string, Answer>>).map(
    ([row, value]) => `${labelOf(row)}: ${linesOf(value, question).join(", ")}`,
  );
}
