import "./questions.lazy.css";
import type { Answer } from "@workbook/labs";
import { type ReactNode, useId } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { labelsOf } from "../../../ui/answers/answer.ts";
import { Inline } from "../../../ui/prose.tsx";
import type { QuestionPart } from "../model/steps/parts.ts";
import { Fields } from "./fields.tsx";

interface Props {
  readonly card: BenchCard;
  readonly step: QuestionPart;
  readonly value: Answer;
  /** The ids of the cells that the grade has found wrong. */
  readonly wrong?: readonly string[];
  /** Absent until the lab has started, which disables the controls. */
  readonly onAnswer?: (value: Answer) => void;
}

/** Shows the text of a question, or of one row of a table question, and the controls for answering it. */
export function Question({ card, step: { question, row }, value, wrong = [], onAnswer }: Props): ReactNode {
  const legend = useId();
  const labelOf = labelsOf(card, question.id);
  return (
    <fieldset name={question.id} disabled={onAnswer === undefined}>
      <legend id={legend}>
        <span>
          <Inline text={card.words.predictions[question.id]?.ask ?? question.id} />
        </span>{" "}
        {row === undefined ? null : (
          <span>
            <Inline text={labelOf(row)} />
          </span>
        )}
      </legend>
      <Fields
        question={question}
        row={row}
        name={question.id}
        labelledBy={legend}
        value={value}
        wrong={wrong}
        isLocked={false}
        labelOf={labelOf}
        onAnswer={(answer) => onAnswer?.(answer)}
      />
    </fieldset>
  );
}
