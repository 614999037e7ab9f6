import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import { clamp, type Size } from "../../views/geometry.ts";
import { fit, widthOf } from "../kit/fit.ts";
import { Ring } from "../kit/marks.tsx";
import { mix } from "../kit/motion.ts";
import { Badge } from "../kit/shapes.tsx";
import { INK, Label } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { BarFigure, PlotFigure, type RowScale } from "./bars.tsx";
import { type ChartLayout, GLYPH_ROOM, HEADING_HEIGHT, layOutChart, type PlacedRow } from "./chart-layout.ts";
import { GlyphShape, inkOf, Painted } from "./glyphs.tsx";
import type { Chart, Note, Row } from "./model.ts";

interface Props {
  readonly chart: Chart;
  readonly size: Size;
  readonly share: number;
  /** How far the ring around the first fault has closed. */
  readonly ring: number;
}

const BADGE_RADIUS = 9;
const RING_WIDTH_MIN = 24;

export function ChartFigure({ chart, size, share, ring }: Props): ReactNode {
  const layout = layOutChart(chart, size);
  const { rows, area, xOf, ticks } = layout;
  const now = share === 1 ? Infinity : mix(chart.from, chart.to, share);
  const bottom = area.y + area.height;
  const cutsOf = ({ row }: PlacedRow): readonly number[] => [
    ...(chart.marks ?? []).map(({ at }) => xOf(at)),
    ...(row.badges ?? []).flatMap(({ at }) => [xOf(at) - BADGE_RADIUS, xOf(at) + BADGE_RADIUS]),
  ];
  const [culprit] = rows.flatMap((row) =>
    row.notes.filter(({ tone }) => tone === "bad").map((note) => ({ row, note })),
  );
  const ringPadding = culprit ? Math.max(4, (RING_WIDTH_MIN - xOf(culprit.note.to) + xOf(culprit.note.from)) / 2) : 0;
  return (
    <>
      {rows.map((row, index) => (
        <RowFigure key={index} placed={row} scale={{ box: row, xOf, now, cuts: cutsOf(row) }} />
      ))}
      <Marks chart={chart} layout={layout} width={size.width} />
      {rows.map(({ heading, y }, index) =>
        heading === undefined ? null : (
          <Heading key={index} text={fit([heading], size.width, "code", "large")} bottom={y} />
        ),
      )}
      {chart.arrows?.map(({ at, from, to }, index) => {
        const [upper, lower] = [from, to].map((place) => rows.find(({ row }) => row === chart.rows[place]));
        return upper && lower && at <= now ? <Arrow key={index} x={xOf(at)} upper={upper} lower={lower} /> : null;
      })}
      {rows.map((row, index) => (
        <Notes key={index} notes={row.notes} scale={{ box: row, xOf, now }} width={size.width} />
      ))}
      {culprit && (
        <Ring
          x={xOf(culprit.note.from) - ringPadding}
          y={culprit.row.y - 3}
          width={xOf(culprit.note.to) - xOf(culprit.note.from) + 2 * ringPadding}
          height={culprit.row.height + 6}
          share={ring}
        />
      )}
      <path
        d={`M${area.x} ${bottom}h${area.width}${ticks.map(({ x }) => `M${x} ${bottom}v4`).join("")}`}
        stroke={INK.edge}
      />
      {ticks.map(({ x, text }) => (
        <Label key={text} x={Math.min(x, size.width - widthOf(text) / 2)} y={bottom + 12} ink={INK.quiet}>
          {text}
        </Label>
      ))}
    </>
  );
}

/** Its background interrupts the lines of marks. */
function Heading({ text, bottom }: { readonly text: string; readonly bottom: number }): ReactNode {
  const y = bottom - HEADING_HEIGHT / 2 - 1;
  return (
    <>
      <path d={`M0 ${y}h${widthOf(text, "code", "large")}`} stroke={INK.paper} strokeWidth={14} strokeLinecap="butt" />
      <Label x={0} y={y} anchor="start" font="code" ink={INK.plain}>
        {text}
      </Label>
    </>
  );
}

/** From a cause in one row down to the badge of its effect. */
function Arrow({
  x,
  upper,
  lower,
}: {
  readonly x: number;
  readonly upper: PlacedRow;
  readonly lower: PlacedRow;
}): ReactNode {
  const [top, tip] = [upper.y + upper.height / 2 + 7, lower.y + lower.height / 2 - BADGE_RADIUS - 1];
  return <path d={`M${x} ${top}V${tip}l-4-7h8l-4 7`} fill={INK.bad} stroke={INK.bad} strokeWidth={2} />;
}

const SUBTITLE_FROM_HEIGHT = 21;
const CALLOUT_FROM_HEIGHT = 11;

interface RowProps {
  readonly placed: PlacedRow;
  readonly scale: RowScale;
}

function RowFigure({ placed: { row, ...box }, scale }: RowProps): ReactNode {
  const { x, y, height } = box;
  const middle = y + height / 2;
  const left = row.glyph === undefined ? 0 : GLYPH_ROOM;
  const subtitle = height < SUBTITLE_FROM_HEIGHT ? "" : fit([phraseText(row.subtitle)], x - left - 4);
  return (
    <>
      <rect x={x} y={y} width={box.width} height={height} rx={4} fill="var(--sunken)" />
      {row.glyph && (
        <Painted paint={row.color ?? "blue"}>
          <GlyphShape glyph={row.glyph} x={9} y={middle} radius={Math.min(9, height / 2)} />
        </Painted>
      )}
      <Text
        x={left}
        y={subtitle === "" ? middle : middle - 7}
        anchor="start"
        font="bold"
        ink={INK.plain}
        text={phraseText(row.title)}
        room={x - left - 4}
      />
      <Label x={left} y={middle + 7} anchor="start" ink={INK.quiet}>
        {subtitle}
      </Label>
      {row.bars?.map((bar, index) => (
        <BarFigure key={index} bar={bar} scale={scale} />
      ))}
      {row.plot && <PlotFigure plot={row.plot} scale={scale} />}
      {row.callout && height >= CALLOUT_FROM_HEIGHT && <Callout callout={row.callout} scale={scale} />}
      {row.badges?.map(({ at, kind }, index) => (
        <Badge
          key={index}
          kind={kind}
          x={scale.xOf(at)}
          y={middle}
          scale={at > scale.now ? 0 : clamp(height / 22, 0.62, 0.9)}
        />
      ))}
    </>
  );
}

const CALLOUT_GAP = { before: 30, after: 5 };

function Callout({
  callout,
  scale: { box, xOf },
}: {
  readonly callout: NonNullable<Row["callout"]>;
  readonly scale: RowScale;
}): ReactNode {
  const [x, text] = [xOf(callout.at), phraseText(callout.text)];
  const fitsAfter = x + CALLOUT_GAP.after + widthOf(text) < box.x + box.width;
  const place = fitsAfter
    ? ({ x: x + CALLOUT_GAP.after, anchor: "start" } as const)
    : ({ x: x - CALLOUT_GAP.before, anchor: "end" } as const);
  return (
    <Painted paint={callout.color}>
      <Label {...place} y={box.y + box.height / 2 - 1}>
        {text}
      </Label>
    </Painted>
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

function Marks({
  chart,
  layout,
  width,
}: {
  readonly chart: Chart;
  readonly layout: ChartLayout;
  readonly width: number;
}): ReactNode {
  const { area, xOf } = layout;
  const marks = (chart.marks ?? [])
    .filter(({ at }) => at >= chart.from && at <= chart.to)
    .map(({ at, text, isLimit }) => ({ x: xOf(at), text: phraseText(text), isLimit }));
  return (
    <>
      {marks.map(({ x, isLimit }, index) => (
        <path
          key={index}
          d={`M${x} ${area.y - 2}v${area.height + 2}`}
          stroke={INK.plain}
          strokeWidth={1.25}
          strokeDasharray={isLimit === true ? "5 4" : undefined}
        />
      ))}
      {spaced(marks, width).map(({ x, text }, index) => (
        <Label key={index} x={x} y={area.y - 10} ink={INK.plain}>
          {text}
        </Label>
      ))}
    </>
  );
}

interface NotesProps {
  readonly notes: readonly Note[];
  readonly scale: RowScale;
  readonly width: number;
}

function Notes({ notes, scale: { box, xOf, now }, width }: NotesProps): ReactNode {
  const y = box.y + box.height + 3;
  const shown = notes
    .filter(({ to }) => to <= now)
    .toSorted((a, b) => Number(b.tone === "bad") - Number(a.tone === "bad"))
    .map((note) => ({
      note,
      x: (xOf(note.from) + xOf(note.to)) / 2,
      text: fit([phraseText(note.text)], width, "bold"),
    }));
  return (
    <>
      {shown.map(({ note }, index) => (
        <path
          key={index}
          d={`M${xOf(note.from)} ${y}v3H${xOf(note.to)}v-3`}
          fill="none"
          stroke={inkOf(note.tone)}
          strokeWidth={1.5}
        />
      ))}
      {spaced(shown, width).map(({ note, x, text }, index) => (
        <g key={index}>
          <rect x={x - widthOf(text) / 2} y={y + 5} width={widthOf(text)} height={14} fill={INK.paper} />
          <Label x={x} y={y + 12} font="bold" ink={inkOf(note.tone)}>
            {text}
          </Label>
        </g>
      ))}
    </>
  );
}
