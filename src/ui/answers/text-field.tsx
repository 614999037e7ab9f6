import { quantityOf, type Unit } from "@workbook/labs";
import type { ReactNode } from "react";
import { labText } from "../../text/lab.ts";
import { type AnswerProps, textIn } from "./answer.ts";

interface Props extends AnswerProps {
  /** What a bare number means; absent for a text. */
  readonly unit?: Unit | undefined;
}

/** A number with its unit, or a short text. */
export function TextField({ name, labelledBy, value, isLocked, onAnswer, unit }: Props): ReactNode {
  const text = textIn(value);
  // An unparsable number fails form validation instead of counting as a wrong answer.
  const isUnreadable = unit !== undefined && text !== "" && quantityOf(text, unit) === undefined;
  return (
    <label className="number-answer">
      <input
        ref={(field) =>
          field?.setCustomValidity(isUnreadable ? labText.expected({ what: labText[`unit.${unit}`]() }) : "")
        }
        type="text"
        inputMode={unit === "count" ? "numeric" : "text"}
        size={unit === undefined ? 24 : 8}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        name={unit === undefined ? `${name}-text` : `${name}-number`}
        aria-labelledby={labelledBy}
        disabled={isLocked}
        value={text}
        onChange={(event) => onAnswer(event.target.value)}
      />{" "}
      <span>{unit === undefined ? "" : labText[`unit.${unit === "number" ? "count" : unit}`]()}</span>
    </label>
  );
}
