import type { ReactNode } from "react";
import { Inline } from "../prose.tsx";
import { type AnswerProps, listIn } from "./answer.ts";

interface Props extends AnswerProps {
  readonly options: readonly string[];
}

/** One of several options. */
export function OneOption({ name, value, isLocked, labelOf, onAnswer, options }: Props): ReactNode {
  return (
    <>
      {options.map((id) => (
        <label key={id} className="option">
          <input
            type="radio"
            name={name}
            value={id}
            checked={value === id}
            disabled={isLocked}
            onChange={() => onAnswer(id)}
          />
          <span>
            <Inline text={labelOf(id)} />
          </span>
        </label>
      ))}
    </>
  );
}

/** Any number of options. */
export function ManyOptions({ name, value, isLocked, labelOf, onAnswer, options }: Props): ReactNode {
  const chosen = listIn(value);
  const toggled = (id: string): readonly string[] =>
    chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id];
  return (
    <>
      {options.map((id) => (
        <label key={id} className="option">
          <input
            type="checkbox"
            name={name}
            value={id}
            checked={chosen.includes(id)}
            disabled={isLocked}
            onChange={() => onAnswer(toggled(id))}
          />
          <span>
            <Inline text={labelOf(id)} />
          </span>
        </label>
      ))}
    </>
  );
}
