import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import { type Box, centerOf, clamp, type Size } from "../../views/geometry.ts";
import { fit, widthOf } from "../kit/layout/fit.ts";
import { Ring } from "../kit/shapes/marks.tsx";
import { mix } from "../kit/layout/motion.ts";
import { Badge } from "../kit/shapes/shapes.tsx";
import { INK, Label } from "../kit/shapes/strokes.tsx";
import { Text } from "../kit/shapes/text.tsx";
import { BarFigure, type RowScale } from "./bars.tsx";
import { Heading, Marks, Notes } from "./chart-labels.tsx";
import { type ChartLayout, GLYPH_ROOM, layOutChart, type PlacedRow } from "./chart-layout.ts";
import { GlyphShape, Painted } from "./glyphs.tsx";
import type { Chart } from "./model.ts";
import { LINE_HEIGHT } from "./part-layout.ts";
import { PlotFigure } from "./plot.tsx";

interface Props {
  readonly chart: Chart;
  readonly size: Size;
  readonly share: number;
  /** How far the ring around the first fault has closed. */
  readonly ring: number;
}

const BADGE = { radius: 9, fullSizeHeight: 22, scaleMin: 0.62, scaleMax: 0.9 };
const RING = { widthMin: 24, paddingX: 4, paddingY: 3 };
const TICK = { length: 4, labelDrop: 12 };
/** From the middles of its two rows. */
const ARROW_GAP = { start: 7, tip: BADGE.radius + 1 };
const TITLE = { gap: 4, glyphRadius: 9, subtitleFromHeight: 21 };
const CALLOUT = { fromHeight: 11, gapBefore: 30, gapAfter: 5, lift: 1 };

export function ChartFigure({ chart, size, share, ring }: Props): ReactNode {
  const layout = layOutChart(chart, size);
  const { rows, marks, xOf } = layout;
  const now = share === 1 ? Infinity : mix(chart.from, chart.to, share);
  const cutsOf = (placed: PlacedRow): readonly number[] => [
    ...marks.map(({ x }) => x),
    ...(placed.row.badges ?? []).flatMap(({ at }) => [xOf(at) - BADGE.radius, xOf(at) + BADGE.radius]),
    ...(ring > 0 ? faultBoxesOf(placed, layout) : []).flatMap(({ x, width }) => [x, x + width]),
  ];
  const atFailure = rows.map((row) => ({ ...row, notes: row.notes.filter(({ isAtFailure }) => isAtFailure) }));
  const [firstFault] = [...atFailure, ...rows].flatMap((row) => faultBoxesOf(row, layout));
  return (
    <>
      {rows.map((row, index) => (
        <RowFigure key={index} placed={row} scale={{ box: row, xOf, now, cuts: cutsOf(row) }} />
      ))}
      <Marks {...layout} />
      {rows.map((row, index) => (
        <Heading key={index} row={row} layout={layout} />
      ))}
      {chart.arrows?.map(({ at, from, to }, index) => {
        const [upper, lower] = [from, to].map((place) => rows.find(({ row }) => row === chart.rows[place]));
        return upper && lower && at <= now ? <Arrow key={index} x={xOf(at)} upper={upper} lower={lower} /> : null;
      })}
      {rows.map((row, index) => (
        <Notes key={index} row={row} layout={layout} now={now} />
      ))}
      {firstFault && <Ring {...firstFault} share={ring} />}
      <Axis {...layout} />
    </>
  );
}

function faultBoxesOf({ notes, y, height }: PlacedRow, { xOf }: ChartLayout): readonly Box[] {
  const faults = notes.filter(({ tone }) => tone === "bad");
  return faults.map(({ from, to }) => {
    const width = Math.max(RING.widthMin, xOf(to) - xOf(from) + 2 * RING.paddingX);
    return { x: (xOf(from) + xOf(to) - width) / 2, y: y - RING.paddingY, width, height: height + 2 * RING.paddingY };
  });
}

function Axis({ area, ticks, width }: ChartLayout): ReactNode {
  const y = area.y + area.height;
  const strokes = ticks.map(({ x }) => `M${x} ${y}v${TICK.length}`);
  return (
    <>
      <path d={`M${area.x} ${y}h${area.width}${strokes.join("")}`} stroke={INK.edge} />
      {ticks.map(({ x, text }) => (
        <Label key={text} x={Math.min(x, width - widthOf(text) / 2)} y={y + TICK.labelDrop} ink={INK.quiet}>
          {text}
        </Label>
      ))}
    </>
  );
}

/** From a cause in one row down to the badge of its effect. */
function Arrow({ x, upper, lower }: { readonly x: number; readonly upper: Box; readonly lower: Box }): ReactNode {
  const path = `M${x} ${centerOf(upper).y + ARROW_GAP.start}V${centerOf(lower).y - ARROW_GAP.tip}l-4-7h8l-4 7`;
  return <path d={path} fill={INK.bad} stroke={INK.bad} strokeWidth={2} />;
}

interface RowProps {
  readonly placed: PlacedRow;
  readonly scale: RowScale;
}

function RowFigure({ placed, scale }: RowProps): ReactNode {
  const { row, x, y, width, height } = placed;
  const badgeScale = clamp(height / BADGE.fullSizeHeight, BADGE.scaleMin, BADGE.scaleMax);
  return (
    <>
      <rect x={x} y={y} width={width} height={height} rx={4} fill="var(--sunken)" />
      <RowTitle {...placed} />
      {row.bars?.map((bar, index) => (
        <BarFigure key={index} bar={bar} scale={scale} />
      ))}
      {row.plot && <PlotFigure plot={row.plot} scale={scale} />}
      <Callout placed={placed} scale={scale} />
      {row.badges?.map(({ at, kind }, index) => (
        <Badge key={index} kind={kind} x={scale.xOf(at)} y={y + height / 2} scale={at > scale.now ? 0 : badgeScale} />
      ))}
    </>
  );
}

function RowTitle({ row, ...box }: PlacedRow): ReactNode {
  const { y } = centerOf(box);
  const x = row.glyph === undefined ? 0 : GLYPH_ROOM;
  const room = box.x - x - TITLE.gap;
  const radius = Math.min(TITLE.glyphRadius, box.height / 2);
  const subtitle = box.height < TITLE.subtitleFromHeight ? "" : fit([phraseText(row.subtitle)], room);
  const titleY = subtitle === "" ? y : y - LINE_HEIGHT / 2;
  return (
    <>
      {row.glyph && (
        <Painted paint={row.color ?? "blue"}>
          <GlyphShape glyph={row.glyph} x={TITLE.glyphRadius} y={y} radius={radius} />
        </Painted>
      )}
      <Text x={x} y={titleY} anchor="start" font="bold" ink={INK.plain} text={phraseText(row.title)} room={room} />
      <Label x={x} y={y + LINE_HEIGHT / 2} anchor="start" ink={INK.quiet}>
        {subtitle}
      </Label>
    </>
  );
}

function Callout({ placed, scale: { box, xOf } }: RowProps): ReactNode {
  const { callout } = placed.row;
  if (callout === undefined || box.height < CALLOUT.fromHeight) return null;
  const text = phraseText(callout.text);
  const after = { x: xOf(callout.at) + CALLOUT.gapAfter, anchor: "start" } as const;
  const before = { x: xOf(callout.at) - CALLOUT.gapBefore, anchor: "end" } as const;
  const place = after.x + widthOf(text) < box.x + box.width ? after : before;
  return (
    <Painted paint={callout.color}>
      <Label {...place} y={centerOf(box).y - CALLOUT.lift}>
        {text}
      </Label>
    </Painted>
  );
}
