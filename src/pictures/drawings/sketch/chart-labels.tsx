// The texts that explain a chart: its marks above, and the heading and the notes of a row.
import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import { clamp } from "../../views/geometry.ts";
import { fit, widthOf } from "../kit/layout/fit.ts";
import { INK, Label } from "../kit/shapes/strokes.tsx";
import type { ChartLayout, PlacedRow } from "./chart-layout.ts";
import { inkOf } from "./glyphs.tsx";
import { LINE_HEIGHT } from "./part-layout.ts";

const MARK = { overhang: 2, labelLift: 10 };
const HEADING_LIFT = 12;
const BRACKET = { gap: 3, depth: 3, labelDrop: 12 };

export function Marks({ marks, area, width }: ChartLayout): ReactNode {
  return (
    <>
      {marks.map(({ x, isLimit }, index) => (
        <path
          key={index}
          d={`M${x} ${area.y - MARK.overhang}v${area.height + MARK.overhang}`}
          stroke={INK.plain}
          strokeWidth={1.25}
          strokeDasharray={isLimit ? "5 4" : undefined}
        />
      ))}
      {spaced(marks, width).map(({ x, text }, index) => (
        <Label key={index} x={x} y={area.y - MARK.labelLift} ink={INK.plain}>
          {text}
        </Label>
      ))}
    </>
  );
}

interface RowProps {
  readonly row: PlacedRow;
  readonly layout: ChartLayout;
}

/** Its background interrupts the lines of marks. */
export function Heading({ row, layout }: RowProps): ReactNode {
  if (row.heading === undefined) return null;
  const text = fit([row.heading], layout.width, "code", "large");
  const y = row.y - HEADING_LIFT;
  const background = `M0 ${y}h${widthOf(text, "code", "large")}`;
  return (
    <>
      <path d={background} stroke={INK.paper} strokeWidth={LINE_HEIGHT} strokeLinecap="butt" />
      <Label x={0} y={y} anchor="start" font="code" ink={INK.plain}>
        {text}
      </Label>
    </>
  );
}

/** Where two labels would overlap, that of a fault stays. */
export function Notes({ row, layout: { xOf, width }, now }: RowProps & { readonly now: number }): ReactNode {
  const top = row.y + row.height + BRACKET.gap;
  const y = top + BRACKET.labelDrop;
  const shown = row.notes
    .filter(({ to }) => to <= now)
    .toSorted((a, b) => Number(b.tone === "bad") - Number(a.tone === "bad"))
    .map(({ from, to, text, tone }) => ({
      bracket: `M${xOf(from)} ${top}v${BRACKET.depth}H${xOf(to)}v${-BRACKET.depth}`,
      x: (xOf(from) + xOf(to)) / 2,
      text: fit([phraseText(text)], width, "bold"),
      ink: inkOf(tone),
    }));
  return (
    <>
      {shown.map(({ bracket, ink }, index) => (
        <path key={index} d={bracket} fill="none" stroke={ink} strokeWidth={1.5} />
      ))}
      {spaced(shown, width).map(({ x, text, ink }, index) => (
        <g key={index}>
          <rect
            x={x - widthOf(text) / 2}
            y={y - LINE_HEIGHT / 2}
            width={widthOf(text)}
            height={LINE_HEIGHT}
            fill={INK.paper}
          />
          <Label x={x} y={y} font="bold" ink={ink}>
            {text}
          </Label>
        </g>
      ))}
    </>
  );
}

/** Keeps the labels that do not overlap an earlier one, and moves them into the picture. */
function spaced<Item extends { readonly x: number; readonly text: string }>(
  items: readonly Item[],
  width: number,
): readonly Item[] {
  const kept: Item[] = [];
  const halfOf = ({ text }: Item): number => widthOf(text, "bold") / 2;
  for (const item of items) {
    const moved = { ...item, x: clamp(item.x, halfOf(item), width - halfOf(item)) };
    if (kept.every((other) => Math.abs(other.x - moved.x) > halfOf(other) + halfOf(moved))) kept.push(moved);
  }
  return kept;
}
