// Short texts with a shape of their own.
import type { ReactNode } from "react";
import type { Box, Point } from "../../../views/geometry.ts";
import { fitTightly, LINE, widthOf, wrapTightly } from "../layout/fit.ts";
import { INK, Label } from "./strokes.tsx";

export type Tone = "plain" | "quiet" | "dark" | "act" | "good" | "wait" | "bad" | "alarm";

const TONES: Readonly<Record<Tone, Readonly<Record<"fill" | "edge" | "ink", string>>>> = {
  plain: { fill: INK.paper, edge: INK.edge, ink: INK.plain },
  quiet: { fill: INK.paper, edge: INK.edge, ink: INK.quiet },
  dark: { fill: INK.plain, edge: INK.plain, ink: INK.paper },
  act: { fill: INK.act, edge: INK.act, ink: "var(--on-act)" },
  good: { fill: "var(--good-soft)", edge: INK.good, ink: INK.good },
  wait: { fill: "var(--wait-soft)", edge: INK.wait, ink: INK.wait },
  bad: { fill: "var(--bad-soft)", edge: INK.bad, ink: INK.bad },
  alarm: { fill: INK.bad, edge: INK.bad, ink: INK.paper },
};

interface ChipProps extends Point {
  readonly text: string;
  readonly tone?: Tone;
  readonly anchor?: "start" | "middle" | "end";
  readonly widthMax?: number;
  /** Whether there is room for a second line. */
  readonly mayWrap?: boolean;
  /** A label or a selector has the shape of a luggage tag. */
  readonly isTag?: boolean;
  readonly isDashed?: boolean;
}

const HALF = 8.5;
const PADDING = 4;
const TIP = 9;
const WRAPPED = { half: 13.5, line: 12 };

export function chipWidth(text: string): number {
  return widthOf(text) + 2 * PADDING;
}

export function Chip(props: ChipProps): ReactNode {
  const { x, y, text, tone = "plain", anchor = "middle", widthMax = Infinity, isTag = false, isDashed = false } = props;
  const tip = isTag ? TIP : 0;
  const room = widthMax - tip - PADDING;
  const lines = props.mayWrap === true ? wrapTightly(text, room, 2) : [fitTightly([text], room)];
  if (lines.join("") === "") return null;
  const width = Math.min(room + 2 * PADDING, Math.max(...lines.map(chipWidth))) + tip;
  const half = lines.length > 1 ? WRAPPED.half : HALF;
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  const { fill, edge, ink } = TONES[tone];
  const paint = { fill, stroke: edge, strokeWidth: 1.2, strokeDasharray: isDashed ? "3 3" : undefined };
  return (
    <>
      {isTag ? (
        <>
          <path d={`M${left} ${y}l${TIP - 2} ${-half}H${left + width}v${2 * half}H${left + TIP - 2}Z`} {...paint} />
          <circle cx={left + TIP - 2} cy={y} r={1.5} fill={ink} />
        </>
      ) : (
        <rect x={left} y={y - half} width={width} height={2 * half} rx={5} {...paint} />
      )}
      {lines.map((line, index) => (
        <Label
          key={index}
          x={left + (width + tip) / 2}
          y={y - 0.5 + (index - (lines.length - 1) / 2) * WRAPPED.line}
          ink={ink}
          room={room}
        >
          {line}
        </Label>
      ))}
    </>
  );
}

interface BubbleProps extends Omit<Box, "height"> {
  readonly lines: readonly string[];
  readonly tipX: number;
  /** Whether it is above the thing, and points down. */
  readonly isAbove?: boolean;
  readonly opacity?: number;
}

const BUBBLE_TIP = 7;

export function bubbleHeight(lines: readonly string[]): number {
  return lines.length === 0 ? 0 : BUBBLE_TIP + lines.length * LINE + 2 * PADDING;
}

/** What a thing complains about. */
export function Bubble({ x, y, width, lines, tipX, isAbove = false, opacity = 1 }: BubbleProps): ReactNode {
  const top = isAbove ? y : y + BUBBLE_TIP;
  const tipY = isAbove ? y + bubbleHeight(lines) : y;
  const baseY = tipY + (isAbove ? -1 : 1) * (BUBBLE_TIP + 0.7);
  return lines.length === 0 ? null : (
    <g opacity={opacity} fill="var(--bad-soft)">
      <rect x={x} y={top} width={width} height={bubbleHeight(lines) - BUBBLE_TIP} rx={7} stroke={INK.bad} />
      <path d={`M${tipX - BUBBLE_TIP} ${baseY}L${tipX} ${tipY}L${tipX + BUBBLE_TIP} ${baseY}`} stroke={INK.bad} />
      {lines.map((line, index) => (
        <Label key={index} x={x + width / 2} y={top + PADDING + (index + 0.5) * LINE - 0.5} ink={INK.bad}>
          {line}
        </Label>
      ))}
    </g>
  );
}
