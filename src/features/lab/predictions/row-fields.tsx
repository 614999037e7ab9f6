import { type Answer, type Column, givenIn, isMatrix, type Prediction } from "@workbook/labs";
import type { ReactNode } from "react";
import { type AnswerProps, partIn, recordIn, stripMarkdown } from "../../../ui/answers/answer.ts";
import { ManyOptions, OneOption } from "../../../ui/answers/option-list.tsx";
import { TextField } from "../../../ui/answers/text-field.tsx";
import { Inline } from "../../../ui/prose.tsx";

interface Props extends Omit<AnswerProps, "isLocked"> {
  readonly question: Prediction;
  readonly row: string;
}

/** The fields of one row of a table, with every option in view. */
export function RowFields({ question, row, ...rest }: Props): ReactNode {
  const props = { ...rest, isLocked: false };
  const { name, value, labelOf, onAnswer } = props;
  if (question.kind === "classes") {
    return (
      <fieldset aria-label={stripMarkdown(labelOf(row))}>
        <OneOption {...props} options={question.classes} />
      </fieldset>
    );
  }
  if (question.kind !== "table") return null;
  if (isMatrix(question)) {
    const options = question.columns.map(({ id }) => id).filter((id) => givenIn(question, row, id) === undefined);
    return (
      <fieldset aria-label={stripMarkdown(labelOf(row))}>
        <ManyOptions {...props} options={options} />
      </fieldset>
    );
  }
  return question.columns.map((column) => {
    const prefilled = givenIn(question, row, column.id);
    const field = `${name}-${column.id}`;
    const answer = (cell: Answer): void => onAnswer({ ...recordIn(value), [column.id]: cell });
    const fieldProps = {
      ...props,
      name: field,
      labelledBy: encodeURIComponent(field),
      value: partIn(value, column.id),
    };
    return (
      <fieldset key={column.id}>
        <legend id={fieldProps.labelledBy}>
          <Inline text={labelOf(column.id)} />
        </legend>
        {prefilled === undefined ? (
          <Field {...fieldProps} onAnswer={answer} column={column} />
        ) : (
          <Inline text={prefilled} />
        )}
      </fieldset>
    );
  });
}

function Field({ column, ...props }: AnswerProps & { readonly column: Column }): ReactNode {
  if (column.kind === "mark") return <OneOption {...props} options={["yes", "no"]} />;
  if (column.kind === "choice") return <OneOption {...props} options={column.options} />;
  return <TextField {...props} unit={column.kind === "number" ? column.unit : undefined} />;
}
