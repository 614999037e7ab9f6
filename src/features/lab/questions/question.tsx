import "./questions.lazy.css";
import type { Answer } from "@workbook/labs";
import { type ReactNode, useId } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { labelsOf } from "../../../ui/answers/answer.ts";
import { Inline } from "../../../ui/prose.tsx";
import type { Part } from "../model/parts.ts";
import { Fields } from "./fields.tsx";

interface Props {
  readonly card: BenchCard;
  readonly step: Part;
  readonly value: Answer;
  readonly wrong?: readonly string[];
  /** Absent until the lab runs. */
  readonly onAnswer?: (value: Answer) => void;
}

/** A question or one of its rows, with its controls. */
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
