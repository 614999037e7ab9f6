import type { ReactNode } from "react";
import { Inline } from "../prose.tsx";
import { type AnswerProps, partIn, recordIn, textIn } from "./answer.ts";
import { IdSelect } from "./id-select.tsx";

interface Props extends AnswerProps {
  readonly items: readonly string[];
  readonly classes: readonly string[];
}

/** Asks the learner to assign each item to a class. */
export function ClassList({ name, labelledBy, value, isLocked, labelOf, onAnswer, items, classes }: Props): ReactNode {
  return (
    <ul className="match-answer" aria-labelledby={labelledBy}>
      {items.map((id) => (
        <li key={id}>
          <label>
            <span>
              <Inline text={labelOf(id)} />
            </span>{" "}
            <IdSelect
              name={`${name}-${id}`}
              value={textIn(partIn(value, id))}
              ids={classes}
              labelOf={labelOf}
              isLocked={isLocked}
              onChange={(chosen) => onAnswer({ ...recordIn(value), [id]: chosen })}
            />
          </label>
        </li>
      ))}
    </ul>
  );
}
