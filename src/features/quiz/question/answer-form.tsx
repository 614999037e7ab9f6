import type { Item, ItemAnswer, ItemWords } from "@workbook/labs";
import type { ReactNode } from "react";
import type { AnswerProps } from "../../../ui/answers/answer.ts";
import { ClassList } from "../../../ui/answers/class-list.tsx";
import { ManyOptions, OneOption } from "../../../ui/answers/option-list.tsx";
import { OrderList } from "../../../ui/answers/order-list.tsx";
import { TextField } from "../../../ui/answers/text-field.tsx";

interface Props {
  readonly item: Item;
  readonly labelledBy: string;
  readonly words: ItemWords;
  readonly answer: ItemAnswer;
  readonly isLocked: boolean;
  readonly onAnswer: (answer: ItemAnswer) => void;
}

export function emptyAnswer(item: Item): ItemAnswer {
  switch (item.kind) {
    case "multiple":
      return [];
    case "order":
      return item.steps;
    case "match":
      return {};
    default:
      return "";
  }
}

/** The form of an answer, by the kind of question. All of them work by keyboard alone. */
export function AnswerForm({ item, labelledBy, words: itemWords, answer, isLocked, onAnswer }: Props): ReactNode {
  const props: AnswerProps = {
    name: `item-${item.id}`,
    labelledBy,
    value: answer,
    isLocked,
    labelOf: (id) => itemWords.options[id] ?? id,
    onAnswer: (value) => onAnswer(value as ItemAnswer),
  };
  switch (item.kind) {
    case "number":
      return <TextField {...props} unit={item.unit} />;
    case "text":
      return <TextField {...props} />;
    case "order":
      return <OrderList {...props} />;
    case "match":
      return <ClassList {...props} items={item.left} classes={item.right} />;
    case "command":
    case "fix":
      return null;
    default:
      return (
        <fieldset disabled={isLocked} aria-labelledby={labelledBy}>
          {item.kind === "multiple" ? (
            <ManyOptions {...props} options={item.options.map(({ id }) => id)} />
          ) : (
            <OneOption {...props} options={item.options.map(({ id }) => id)} />
          )}
        </fieldset>
      );
  }
}
