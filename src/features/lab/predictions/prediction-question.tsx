import { type Answer, NOT_SURE, type Prediction } from "@workbook/labs";
import type { ReactNode } from "react";
import { type AnswerProps, labelsOf } from "../../../ui/answers/answer.ts";
import { AnswerTable } from "../../../ui/answers/answer-table.tsx";
import { ClassList } from "../../../ui/answers/class-list.tsx";
import { ManyOptions, OneOption } from "../../../ui/answers/option-list.tsx";
import { OrderList } from "../../../ui/answers/order-list.tsx";
import { TextField } from "../../../ui/answers/text-field.tsx";
import type { LabCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";

interface Props {
  readonly card: LabCard;
  readonly prediction: Prediction;
  /** Keeps field names and ids unique when the question is on the page twice. */
  readonly scope?: string;
  readonly value: Answer | undefined;
  readonly isLocked: boolean;
  readonly onAnswer: (value: Answer) => void;
}

/** Options up to this length are laid out in a row. */
const SHORT_LENGTH_MAX = 24;

/** More options than this are laid out in columns. */
const ROW_MAX = 4;

/** A prediction question, which always offers "not sure" as an answer. */
export function PredictionQuestion({ card, prediction, scope, value, isLocked, onAnswer }: Props): ReactNode {
  const questionText = card.words.predictions[prediction.id];
  const name = `${scope ?? card.id}-${prediction.id}`;
  const legend = `ask-${name.replaceAll("/", "-")}`;
  const isUnsure = value === NOT_SURE;
  const labelOf = labelsOf(card, prediction.id);
  const props: AnswerProps = { name, labelledBy: legend, value, isLocked, labelOf, onAnswer };
  const options = "options" in prediction ? prediction.options : [];
  const isLong = options.some((id) => labelOf(id).length > SHORT_LENGTH_MAX);
  const shortClassName = options.length > ROW_MAX ? "prediction in-columns" : "prediction";
  const className = isLong ? "prediction stacked" : shortClassName;
  return (
    <fieldset className={className} disabled={isLocked}>
      <legend id={legend}>
        <Inline text={questionText?.ask ?? prediction.id} />
      </legend>
      <AnswerFields {...props} prediction={prediction} />
      <label className="option">
        <input
          type={prediction.kind === "choice" || prediction.kind === "number" ? "radio" : "checkbox"}
          name={name}
          value={NOT_SURE}
          checked={isUnsure}
          onChange={() => onAnswer(isUnsure ? blankFor(prediction) : NOT_SURE)}
        />
        <span>{card.phrases.notSure}</span>
      </label>
    </fieldset>
  );
}

/** The answer to show after "not sure" is unchecked. */
function blankFor(prediction: Prediction): Answer {
  return prediction.kind === "order" ? prediction.steps : "";
}

function AnswerFields({ prediction, ...props }: AnswerProps & { readonly prediction: Prediction }): ReactNode {
  switch (prediction.kind) {
    case "number":
      return <TextField {...props} unit={prediction.unit} />;
    case "text":
      return <TextField {...props} />;
    case "choice":
      return <OneOption {...props} options={prediction.options} />;
    case "many":
      return <ManyOptions {...props} options={prediction.options} />;
    case "order":
      return <OrderList {...props} value={props.value === NOT_SURE ? prediction.steps : props.value} />;
    case "classes":
      return <ClassList {...props} items={prediction.items} classes={prediction.classes} />;
    case "table":
      return <AnswerTable {...props} table={prediction} />;
  }
}
