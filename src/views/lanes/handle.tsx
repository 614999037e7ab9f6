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

/** A tag below the end of a bar. It follows the pointer at once, and the bar follows when the engine has run. */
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
  const width = text === "" ? 32 : textWidth(text) + 38;
  // A tag with text hangs to the left, so that it does not cover what follows the bar.
  const start = text === "" ? -16 : Math.max(1 - width, -x(span.to));
  const middle = text === "" ? 4 : 16;
  return (
    <g
      className="lane-handle"
      data-draggable={drag && ""}
      transform={`translate(${x(grab?.at ?? span.to)} ${y + height})`}
      onPointerDown={drag && begin}
      onPointerMove={move}
      onLostPointerCapture={() => setGrab(undefined)}
    >
      <polygon points={`${start - 8},${-height} 24,${-height} 24,36 ${start - 8},36`} fill="transparent" />
      <rect x={-2} y={-height} width={3} height={height + middle} />
      <rect x={start} y={middle - 11} width={width} height={22} rx={6} />
      {drag && <path d={`M${start + 11} ${middle - 4}l-4 4 4 4M${start + width - 11} ${middle - 4}l4 4-4 4`} />}
      <text x={start + width / 2} y={middle} textAnchor="middle">
        {text}
      </text>
    </g>
  );
}
