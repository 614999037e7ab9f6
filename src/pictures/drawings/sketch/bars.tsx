// Draws a bar in a row of a chart, up to the moment `now`.
import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import { type Box, clamp } from "../../views/geometry.ts";
import { widthOf } from "../kit/layout/fit.ts";
import { INK, Label } from "../kit/shapes/strokes.tsx";
import { Painted, tint } from "./glyphs.tsx";
import type { Bar } from "./model.ts";

export interface RowScale {
  readonly box: Box;
  readonly xOf: (at: number) => number;
  readonly now: number;
  /** Where lines and badges cross the row, which its texts avoid. */
  readonly cuts: readonly number[];
}

interface ShapeProps {
  readonly bar: Bar;
  readonly box: Box;
  readonly scale: RowScale;
}

const BAR = { widthMin: 3, laneGap: 1, textFromHeight: 13, textPadding: 2 };
/** A ramp's text is in its lower right corner. */
const RAMP_TEXT = { widthShare: 0.75, inset: 5, lift: 9 };
/** With `tolerance`, a rounding error does not lose the mark at the very end. */
const MARK = { radiusMax: 4.5, gap: 2, spacing: 9, spacingMin: 7, tolerance: 0.02 };

export function BarFigure({ bar, scale }: Omit<ShapeProps, "box">): ReactNode {
  const { box: row, xOf, now } = scale;
  if (bar.from > now) return null;
  const [lane, lanes] = bar.lane ?? [0, 1];
  const box = {
    x: xOf(bar.from),
    y: row.y + (lane * row.height) / lanes,
    width: Math.max(BAR.widthMin, xOf(Math.min(bar.to, now)) - xOf(bar.from)),
    height: row.height / lanes - (lanes > 1 ? BAR.laneGap : 0),
  };
  return (
    <Painted paint={bar.paint}>
      <Shape bar={bar} box={box} scale={scale} />
      <BarText bar={bar} box={box} scale={scale} />
    </Painted>
  );
}

function BarText({ bar, box, scale }: ShapeProps): ReactNode {
  const text = phraseText(bar.text);
  const { x, y, width, height } = widestPiece(box, scale.cuts);
  const isRamp = bar.style === "ramp";
  const room = isRamp ? RAMP_TEXT.widthShare * width : width - 2 * BAR.textPadding;
  if (text === "" || widthOf(text) > room || height < BAR.textFromHeight) return null;
  const place = isRamp
    ? ({ x: x + width - RAMP_TEXT.inset, y: y + height - RAMP_TEXT.lift, anchor: "end" } as const)
    : { x: x + width / 2, y: y + height / 2 };
  return (
    <Label {...place} ink={bar.style === "hollow" ? undefined : INK.plain}>
      {text}
    </Label>
  );
}

function widestPiece(box: Box, cuts: readonly number[]): Box {
  const right = box.x + box.width;
  const starts = [box.x, ...cuts.filter((x) => x > box.x && x < right)].toSorted((a, b) => a - b);
  const pieces = starts.map((x, index) => ({ ...box, x, width: (starts[index + 1] ?? right) - x }));
  return pieces.reduce((widest, piece) => (piece.width > widest.width ? piece : widest));
}

function Shape(props: ShapeProps): ReactNode {
  const { bar, box } = props;
  const rx = Math.min(5, box.height / 3);
  if (bar.style === "hollow") return <rect {...box} rx={rx} fill="none" stroke="currentColor" strokeDasharray="3 4" />;
  if (bar.style === undefined) return <rect {...box} rx={rx} fill={tint(32)} stroke="currentColor" strokeWidth={1} />;
  return bar.style === "ramp" ? <Ramp {...props} /> : <RepeatedMarks {...props} />;
}

function RepeatedMarks({ bar: { from, period, style }, box, scale }: ShapeProps): ReactNode {
  const spacing = period === undefined ? MARK.spacing : Math.max(MARK.spacingMin, scale.xOf(from + period) - box.x);
  const radius = Math.min(MARK.radiusMax, (spacing - MARK.gap) / 2, box.height / 2);
  const count = Math.floor(box.width / spacing + MARK.tolerance) + 1;
  const xs = Array.from({ length: count }, (_, index) => box.x + index * spacing);
  const y = box.y + box.height / 2;
  const cross = `l${2 * radius} ${2 * radius}m0 ${-2 * radius}l${-2 * radius} ${2 * radius}`;
  return style === "dots" ? (
    <path d={xs.map((x) => `M${x} ${y}h0`).join("")} stroke="currentColor" strokeWidth={2 * radius} />
  ) : (
    <path d={xs.map((x) => `M${x - radius} ${y - radius}${cross}`).join("")} stroke="currentColor" strokeWidth={2} />
  );
}

/** An application's progress toward its start. */
function Ramp({ bar, box, scale }: ShapeProps): ReactNode {
  const { from, to, rise = 1, goal } = bar;
  const bottom = box.y + box.height;
  const top = bottom - box.height * rise * clamp((scale.now - from) / Math.max(1, to - from), 0, 1);
  const right = box.x + box.width;
  const goalX = scale.xOf(goal ?? to);
  const goalY = Math.max(box.y, bottom - ((bottom - top) * (goalX - box.x)) / box.width);
  return (
    <>
      <path d={`M${box.x} ${bottom}L${right} ${top}V${bottom}Z`} fill="var(--wait-line)" stroke="currentColor" />
      {goal === undefined || scale.now < to ? null : (
        <path d={`M${right} ${top}L${goalX} ${goalY}`} stroke="currentColor" strokeDasharray="3 4" />
      )}
    </>
  );
}
