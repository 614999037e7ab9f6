// The controls for answering a question. Two kinds of question have rows: a `table` asks for a value in each column of
// each row, and `classes` asks which class each row belongs to. Every other kind asks for one value.
import { type Column, givenIn, isMatrix, type Prediction } from "@workbook/labs";
import { type ReactNode, useId } from "react";
import { type AnswerProps, readKey } from "../../../ui/answers/answer.ts";
import { ManyOptions } from "../../../ui/answers/option-list.tsx";
import { OrderList } from "../../../ui/answers/order-list.tsx";
import { TextField } from "../../../ui/answers/text-field.tsx";
import { Inline } from "../../../ui/prose.tsx";
import { labQuestionsText } from "../text/lab-questions.ts";
import { openColumnsOf, type QuestionPart, rowsOf, withKey } from "../model/steps/parts.ts";

interface Props extends AnswerProps, QuestionPart {
  /** The cells that the grade has found wrong, each as `row/column`. */
  readonly wrong?: readonly string[];
}

/** The controls for a question, or for one of its rows. `value` is the answer to that part. */
export function Fields({ question, row, wrong = [], ...props }: Props): ReactNode {
  if (question.kind !== "table" && question.kind !== "classes") return <Field {...props} field={question} />;
  // Without a row, it shows them all.
  if (row === undefined)
    return rowsOf(question).map((id) => (
      <Labeled key={id} {...props} id={id}>
        {(inner) => <Fields {...inner} question={question} row={id} />}
      </Labeled>
    ));
  if (question.kind === "classes") return <PickOne {...props} options={question.classes} />;
  // A matrix is a table of checkboxes, so a row's answer is a choice among the columns that the lab has left open.
  if (isMatrix(question)) return <PickMany {...props} options={openColumnsOf(question, row).map(({ id }) => id)} />;
  return question.columns.map((column) => {
    // The lab may have filled a cell in already.
    const given = givenIn(question, row, column.id);
    return (
      <Labeled key={column.id} {...props} id={column.id} isWrong={wrong.includes(`${row}/${column.id}`)}>
        {(inner) => (given === undefined ? <Field {...inner} field={column} /> : <Inline text={given} />)}
      </Labeled>
    );
  });
}

interface LabeledProps extends AnswerProps {
  readonly id: string;
  readonly isWrong?: boolean;
  readonly children: (props: AnswerProps) => ReactNode;
}

/** Shows one row or cell of an answer with its label, and gives its children the props for editing only that part. */
function Labeled({ id, isWrong = false, children, ...props }: LabeledProps): ReactNode {
  const { name, value, labelOf, onAnswer } = props;
  const label = useId();
  return (
    <div className="lab-field" role="group" aria-labelledby={label} data-field={id} data-wrong={isWrong}>
      <span id={label}>
        <Inline text={labelOf(id)} />
      </span>
      <div>
        {children({
          ...props,
          name: `${name}-${id}`,
          labelledBy: label,
          value: readKey(value, id),
          onAnswer: (part) => onAnswer(withKey(value, id, part)),
        })}
      </div>
    </div>
  );
}

interface FieldProps extends AnswerProps {
  readonly field: Column | Exclude<Prediction, { readonly kind: "table" | "classes" }>;
}

/** The control for one value, chosen by the kind of the question or column. */
function Field({ field, ...props }: FieldProps): ReactNode {
  switch (field.kind) {
    case "number":
      return <TextField {...props} unit={field.unit} />;
    case "text":
      return <TextField {...props} />;
    // A cell that is either ticked or not.
    case "mark":
      return <PickOne {...props} options={["yes", "no"]} />;
    case "choice":
      return <PickOne {...props} options={field.options} />;
    case "many":
      return <PickMany {...props} options={field.options} />;
    case "order":
      return <OrderList {...props} />;
  }
}

interface OptionsProps extends AnswerProps {
  readonly options: readonly string[];
}

/** Lets the learner pick one option. It uses buttons, because an arrow key among radio buttons would give an answer. */
function PickOne({ options, value, labelOf, onAnswer }: OptionsProps): ReactNode {
  return (
    <div className="lab-options" data-long={hasLongLabel(options.map(labelOf))}>
      {options.map((id) => (
        <button key={id} type="button" value={id} aria-pressed={value === id} onClick={() => onAnswer(id)}>
          <Inline text={labelOf(id)} />
        </button>
      ))}
    </div>
  );
}

/** Lets the learner pick any number of options. */
function PickMany(props: OptionsProps): ReactNode {
  return (
    <>
      <small>{labQuestionsText.selectAll()}</small>
      <div className="lab-options" data-long={hasLongLabel(props.options.map(props.labelOf))}>
        <ManyOptions {...props} />
      </div>
    </>
  );
}

/** In characters. If any label is longer, the options are stacked instead of side by side. */
const SHORT_LENGTH_MAX = 28;

function hasLongLabel(labels: readonly string[]): boolean {
  return labels.some(({ length }) => length > SHORT_LENGTH_MAX);
}
