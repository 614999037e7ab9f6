// The shapes that the drawings with a time axis share.
import type { ReactNode } from "react";
import { formatPhrase } from "../../../text/time-lanes.ts";
import { clamp, type Point } from "../../../views/geometry.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { widthOf } from "../../kit/layout/fit.ts";
import { useScale } from "./chart.tsx";
import type { LaneBar, LaneTone } from "./model.ts";

/** The vertical extent of a lane. */
export interface LaneRow {
  readonly y: number;
  readonly height: number;
}

export function bottomOf({ y, height }: LaneRow): number {
  return y + height;
}

export const LINE_PITCH = 16;
const BAR = { gap: 1, widthMin: 2, hollowWidthMin: 6, twoLinesFrom: 34 };
/** A bar's text leaves room for a badge at its end. */
const BAR_TEXT = { plain: { padding: 2, shift: 0 }, withBadge: { padding: 18, shift: 4 } };
const NARROW_TEXT_SCALE = 0.95;
const ANCHORS = { 0: "start", 0.5: "middle", 1: "end" } as const;
/** The first space, unless only a unit follows it. */
const FIRST_SPACE = / (?=..)/;

interface LabelProps extends Point {
  readonly text: string;
  readonly tone?: LaneTone | undefined;
  /** The share of the text that is to the left of `x`. */
  readonly align?: 0 | 0.5 | 1;
}

/** Bold text that stays inside the picture, and hides the lines behind it. */
export function Label({ x, y, text, tone, align = 0.5 }: LabelProps): ReactNode {
  const { width } = useScale();
  const named = useNames();
  const length = widthOf(text, "bold", "large");
  return (
    <text
      {...named(text.split(" ")[0])}
      className="lane-label"
      data-tone={tone}
      x={clamp(x, length * align, width - length * (1 - align))}
      y={y}
      textAnchor={ANCHORS[align]}
    >
      {text}
    </text>
  );
}

interface BarProps extends LaneRow {
  readonly bar: LaneBar;
  /** Fills it with the background, so that a hollow bar hides the lines behind its words. */
  readonly isBlank?: boolean;
}

/** A bar grows with the displayed time, and shows as many of its words as fit. */
export function GrowingBar({ bar, isBlank = false, y, height }: BarProps): ReactNode {
  const { x, now, isNarrow } = useScale();
  const to = Math.min(bar.to, now);
  const width = x(to) - x(bar.from);
  if (width < (bar.isHollow === true ? BAR.hollowWidthMin : BAR.widthMin)) return null;
  const text = formatPhrase(bar.text ?? "", to - bar.from);
  const { padding, shift } = bar.endsWell === undefined ? BAR_TEXT.plain : BAR_TEXT.withBadge;
  const textScale = isNarrow ? NARROW_TEXT_SCALE : 1;
  const fits = (line: string): boolean => widthOf(line, "sans", "large") * textScale + padding < width;
  const wrapped = fits(text) || height < BAR.twoLinesFrom ? [text] : text.replace(FIRST_SPACE, "\n").split("\n");
  const note = formatPhrase(bar.note ?? "", to - bar.from);
  const lines = note !== "" && height >= BAR.twoLinesFrom && [text, note].every(fits) ? [text, note] : wrapped;
  return (
    <g data-tone={bar.tone}>
      <rect
        className={bar.isHollow === true ? "lane-line lane-dashed" : "lane-bar"}
        style={isBlank ? { fill: "var(--surface)" } : undefined}
        x={x(bar.from) + BAR.gap / 2}
        y={y}
        width={width - BAR.gap}
        height={height}
        rx={5}
      />
      {(lines.every(fits) ? lines : []).map((line, index) => (
        <text
          key={line}
          x={x(bar.from) + width / 2 - shift}
          y={y + height / 2 + (index - (lines.length - 1) / 2) * LINE_PITCH}
          textAnchor="middle"
        >
          {line}
        </text>
      ))}
    </g>
  );
}
