// The parts of a drawing that the reader drags along an axis. They belong in the `controls` of a canvas.
import { type KeyboardEvent, type ReactNode, useRef } from "react";
import type { Point } from "../../../views/geometry.ts";
import { type Slider, valueAfterKey } from "./slider.ts";
import { widthOf } from "../layout/fit.ts";
import { useDrag } from "./use-drag.ts";

type Axis = "x" | "y";

const KNOB_HEIGHT = 24;
/** The part of a knob that its arrows take. */
const ARROWS_WIDTH = 28;
const TEXT_PADDING = 8;
/** How far beyond its edge a finger still catches a knob. */
const REACH = 10;

export interface GripProps extends Point {
  readonly slider: Slider;
  readonly axis: Axis;
  /** The slider's value for a position on the axis. */
  readonly valueAt: (position: number) => number;
  /** Where it stands while it is held, if that differs. */
  readonly heldAt?: Point;
  readonly children: ReactNode;
}

/** A slider for the pointer, a finger and the keyboard. Its children are drawn around its position. */
export function Grip({ slider, axis, valueAt, heldAt, children, ...resting }: GripProps): ReactNode {
  const origin = useRef(0);
  const { shift, handlers } = useDrag({
    isSideways: axis === "x",
    onStart: () => (origin.current = resting[axis]),
    onMove: (moved) => slider.set(valueAt(origin.current + moved[axis])),
  });
  const onKeyDown = (event: KeyboardEvent): void => {
    const value = valueAfterKey(slider, event.key);
    if (value === undefined) return;
    event.preventDefault();
    slider.set(value);
  };
  const { x, y } = (shift && heldAt) ?? resting;
  return (
    <g
      className="drawing-control"
      transform={`translate(${x} ${y})`}
      cursor={axis === "x" ? "ew-resize" : "ns-resize"}
      role="slider"
      tabIndex={0}
      aria-label={slider.label}
      aria-orientation={axis === "x" ? "horizontal" : "vertical"}
      aria-valuemin={slider.min}
      aria-valuemax={slider.max}
      aria-valuenow={slider.value}
      aria-valuetext={slider.text}
      onKeyDown={onKeyDown}
      {...handlers}
    >
      {children}
    </g>
  );
}

export function knobWidth(text: string): number {
  return ARROWS_WIDTH + (text === "" ? 0 : widthOf(text, "bold", "large") + TEXT_PADDING);
}

interface KnobProps extends Point {
  readonly axis: Axis;
  readonly text?: string;
  readonly color?: string;
}

/** What a grip looks like: arrows and a text on a pill. `x` is its left edge, and `y` its middle. */
export function Knob({ x, y, axis, text = "", color = "var(--act)" }: KnobProps): ReactNode {
  const width = knobWidth(text);
  const half = KNOB_HEIGHT / 2;
  return (
    <g transform={`translate(${x} ${y})`}>
      <path
        d={`M${-REACH} ${-half - REACH}H${width + REACH}V${half + REACH}H${-REACH}Z`}
        fill="transparent"
        stroke="none"
      />
      <rect className="drawing-knob" y={-half} width={width} height={KNOB_HEIGHT} rx={half} fill={color} />
      <path
        d="M-7 0H7M4-3 7 0 4 3M-4-3-7 0-4 3"
        transform={`translate(${ARROWS_WIDTH / 2}) rotate(${axis === "x" ? 0 : 90})`}
        fill="none"
        stroke="var(--surface)"
        strokeWidth={1.6}
      />
      <text className="drawing-knob-text" x={(width + ARROWS_WIDTH - TEXT_PADDING) / 2}>
        {text}
      </text>
    </g>
  );
}
