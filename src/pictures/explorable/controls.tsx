import { substituteText } from "@workbook/labs";
import { type CSSProperties, type ReactNode, useId } from "react";
import type { Control } from "../../runtime/protocol/explorable.ts";
import { exploreText } from "../text/explore.ts";
import { Marked } from "./marked.tsx";
import "../../ui/player/player.css";
import "./controls.css";

interface Props {
  readonly name: string;
  readonly control: Control;
  readonly value: unknown;
  readonly onSet: (name: string, value: unknown) => void;
}

export function ControlField(props: Props): ReactNode {
  const { options, min, add } = props.control;
  if (options !== undefined) return <Choice {...props} />;
  if (min === undefined) return <Switch {...props} />;
  return add === undefined ? <Slider {...props} /> : <Counter {...props} />;
}

function Choice({ name, control: { label, options = [] }, value, onSet }: Props): ReactNode {
  const id = useId();
  return (
    <div className="explore-choice" role="radiogroup" aria-labelledby={id}>
      <span id={id}>
        <Marked text={label} />
      </span>
      <div>
        {options.map((option) => (
          <label key={option.value}>
            <input
              type="radio"
              name={id}
              data-control={name}
              value={option.value}
              checked={option.value === value}
              onChange={() => onSet(name, option.value)}
            />
            <Marked text={String(option.label ?? option.value)} />
          </label>
        ))}
      </div>
    </div>
  );
}

function Switch({ name, control: { label }, value, onSet }: Props): ReactNode {
  return (
    <label className="explore-switch">
      <input
        type="checkbox"
        role="switch"
        data-control={name}
        checked={value === true}
        aria-checked={value === true}
        onChange={({ target }) => onSet(name, target.checked)}
      />
      <span>
        <Marked text={label} />
      </span>
    </label>
  );
}

function Slider({
  name,
  control: { label, min = 0, max = 0, step, format = "<<value>>" },
  value,
  onSet,
}: Props): ReactNode {
  const text = substituteText(format, { value });
  return (
    <label className="explore-slider">
      <span>
        <Marked text={label} />
      </span>
      <b aria-hidden="true">{text}</b>
      <input
        type="range"
        className="slider"
        min={min}
        max={max}
        step={step}
        data-control={name}
        value={Number(value)}
        aria-valuetext={text}
        style={{ "--share": (Number(value) - min) / (max - min) } as CSSProperties}
        onChange={({ target }) => onSet(name, target.valueAsNumber)}
      />
    </label>
  );
}

/** It adds one at a time, and at the end returns to the smallest value. */
function Counter({ name, control: { min = 0, max = 0, add }, value, onSet }: Props): ReactNode {
  const isFull = Number(value) >= max;
  return (
    <button
      type="button"
      className={isFull ? undefined : "button-main"}
      onClick={() => onSet(name, isFull ? min : Number(value) + 1)}
    >
      {isFull ? exploreText.remove() : add}
    </button>
  );
}
