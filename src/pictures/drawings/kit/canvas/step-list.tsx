// The steps of a figure above its picture. Each keeps its outcome, so that the last frame tells all of them.
import type { ReactNode } from "react";
import { NARROW } from "./canvas.tsx";
import { INK } from "../shapes/strokes.tsx";
import { Text } from "../shapes/text.tsx";

export interface ListedStep {
  readonly label: string;
  readonly outcome: string;
  /** Undefined for an outcome that is neither good nor bad. */
  readonly isGood?: boolean;
}

interface Playing {
  readonly index: number;
  /** How much of that step has been played. */
  readonly share: number;
}

/** A wide list has a column for each step, and a narrow one a row. */
const SIZES = { column: 38, row: 18, gap: 6, inset: 6, halfPitch: 8, labelShare: 0.46 };
/** The share of a step's time in which things move. Its outcome stands still for the rest. */
const MOVING = 0.72;

export function stepListHeight(count: number, width: number): number {
  return count === 0 ? 0 : SIZES.gap + (width < NARROW ? count * SIZES.row : SIZES.column);
}

/** The step that plays at a share of the whole run. The last one ends with the run. */
export function stepAt(count: number, share: number): Playing {
  const position = share * (count - 1 + MOVING);
  const index = Math.floor(position);
  return { index, share: share === 1 ? 1 : Math.min(1, (position - index) / MOVING) };
}

interface Props {
  readonly steps: readonly ListedStep[];
  readonly playing: Playing;
  readonly width: number;
}

export function StepList({ steps, playing, width }: Props): ReactNode {
  const isNarrow = width < NARROW;
  const pitch = (width + SIZES.gap) / steps.length;
  return steps.map(({ label, outcome, isGood }, index) => {
    const box = isNarrow
      ? { x: 1, y: 1 + index * SIZES.row, width: width - 2, height: SIZES.row }
      : { x: 1 + index * pitch, y: 1, width: pitch - SIZES.gap - 2, height: SIZES.column };
    const x = box.x + SIZES.inset;
    const y = box.y + box.height / 2;
    const room = box.width - 2 * SIZES.inset;
    const [labelPlace, outcomePlace] = isNarrow
      ? [
          { x, y, room: room * SIZES.labelShare },
          { x: x + room * SIZES.labelShare, y, room: room * (1 - SIZES.labelShare) },
        ]
      : [
          { x, y: y - SIZES.halfPitch, room },
          { x, y: y + SIZES.halfPitch, room },
        ];
    return (
      <g key={label}>
        {index === playing.index && <rect {...box} rx={6} className="sheet-tint" color={INK.act} />}
        <Text
          {...labelPlace}
          anchor="start"
          font="bold"
          text={`${index + 1}. ${label}`}
          ink={index > playing.index ? INK.quiet : INK.plain}
        />
        {index + 1 <= playing.index + playing.share && (
          <Text
            {...outcomePlace}
            anchor="start"
            text={isGood === undefined ? outcome : `${isGood ? "✓" : "✕"} ${outcome}`}
            ink={isGood === undefined ? INK.plain : isGood ? INK.good : INK.bad}
          />
        )}
      </g>
    );
  });
}
