// A figure's slider, as a part of a drawing sets it.
import type { Control } from "../../../../runtime/protocol/explorable.ts";
import { clamp } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";

export interface Slider {
  readonly label: string;
  readonly value: number;
  /** The value with its unit. */
  readonly text: string;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** Takes the nearest value that the slider has. */
  readonly set: (value: number) => void;
}

export type Settable = Pick<DrawingProps<unknown>, "controls" | "settings" | "onSet">;

/** Undefined if the picture has no such control, as in a lab. */
export function sliderOf({ controls, settings, onSet }: Settable, name: string | undefined): Slider | undefined {
  const control: Control | undefined = name === undefined ? undefined : controls?.[name];
  if (name === undefined || control === undefined || onSet === undefined) return undefined;
  const { label, min = 0, max = 0, step = 1, format = "<<value>>" } = control;
  const value = Number(settings?.[name] ?? control.value);
  return {
    label,
    value,
    text: format.replace("<<value>>", String(value)),
    min,
    max,
    step,
    set: (wanted) => onSet(name, clamp(min + Math.round((wanted - min) / step) * step, min, max)),
  };
}

/** The keys of a native slider. Any other key has no value. */
export function valueAfterKey({ value, min, max, step }: Slider, key: string): number | undefined {
  const values: Readonly<Record<string, number>> = {
    ArrowRight: value + step,
    ArrowUp: value + step,
    ArrowLeft: value - step,
    ArrowDown: value - step,
    Home: min,
    End: max,
  };
  return values[key];
}
