import { type PointerEvent, type ReactNode, useState } from "react";
import type { Control } from "../../session/explorable.ts";
import type { Span } from "../../worker/explorable/lanes/samples.ts";
import { clamp } from "../geometry.ts";
import { textWidth } from "../text-fit.ts";
import { useScale } from "./chart.tsx";
import type { Row } from "./parts.tsx";

/** A slider whose value is a number of seconds. */
export interface Drag {
  readonly control: Control;
  readonly onChange: (seconds: number) => void;
}

interface Props extends Row {
  readonly span: Span;
  readonly text: string;
  readonly drag: Drag | undefined;
}

/** A grip on the end of a bar. It follows the pointer at once, and the bar follows when the engine has run. */
export function Handle({ span, text, drag, y, height }: Props): ReactNode {
  const { x, now, window, left, right } = useScale();
  const [grab, setGrab] = useState<{ readonly clientX: number; readonly from: number; readonly at: number }>();
  if (grab === undefined && now < span.to) return null;
  const begin = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    setGrab({ clientX: event.clientX, from: span.to, at: span.to });
  };
  const move = ({ clientX }: PointerEvent): void => {
    if (grab === undefined || drag === undefined) return;
    const { min = 0, max = 0, step = 1 } = drag.control;
    const at = grab.from + ((clientX - grab.clientX) * (window.to - window.from)) / (right - left);
    const seconds = clamp((at - span.from) / 1000, min, max);
    setGrab({ ...grab, at: span.from + seconds * 1000 });
    drag.onChange(min + Math.round((seconds - min) / step) * step);
  };
  const at = x(grab?.at ?? span.to);
  // The label hangs to the left, so that it does not cover what follows the bar.
  const start = Math.max(-textWidth(text, "bold") - (drag ? 18 : 8), -at);
  // The knob stays clear of the bar: beside its label, or else after its end.
  const knob = text === "" ? { x: 13, y: -height / 2 } : { x: 0, y: 17 };
  return (
    <g
      className="lane-handle"
      data-draggable={drag && ""}
      transform={`translate(${at} ${y + height})`}
      onPointerDown={drag && begin}
      onPointerMove={move}
      onLostPointerCapture={() => setGrab(undefined)}
    >
      <polygon points={`${start - 8},${-height} 30,${-height} 30,36 ${start - 8},36`} fill="transparent" />
      <rect x={-1} y={-height} width={2} height={height + (text === "" ? 0 : 24)} />
      {drag && <rect x={knob.x - 13} y={knob.y - 9} width={26} height={18} rx={9} />}
      {drag && <path d={`M${knob.x - 8} ${knob.y}h16m-3-3 3 3-3 3m-10 0-3-3 3-3`} fill="none" />}
      <text className="lane-label" data-tone="act" x={start} y={17}>
        {text}
      </text>
    </g>
  );
}
