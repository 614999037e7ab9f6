// Shares a chart's height among its rows. A low chart leaves out the minor rows, and the notes that are no faults.
import { phraseText, sketchText } from "../../text/sketch.ts";
import { type Box, clamp, type Size } from "../../views/geometry.ts";
import { widthOf } from "../kit/fit.ts";
import { ticksBetween, tickStep } from "../kit/ticks.ts";
import type { Chart, Note, Row } from "./model.ts";

export interface PlacedRow extends Box {
  readonly row: Row;
  readonly notes: readonly Note[];
  readonly heading: string | undefined;
}

export interface ChartLayout {
  readonly rows: readonly PlacedRow[];
  /** The room of all rows, without their titles. */
  readonly area: Box;
  readonly xOf: (at: number) => number;
  readonly ticks: readonly { readonly x: number; readonly text: string }[];
}

export const NOTE_HEIGHT = 21;
export const HEADING_HEIGHT = 22;
export const GLYPH_ROOM = 24;
const AXIS_HEIGHT = 19;
const MARKS_HEIGHT = 17;
const RIGHT_MARGIN = 14;
const ROW = { min: 11, max: 52, gapShare: 0.22, gapMax: 10 };
/** The titles of lower rows would overlap. */
const TITLE_HEIGHT = 11.5;
const TITLES_SHARE_MAX = 0.35;
const LOW_UNTIL = 140;

export function hasFault({ notes = [] }: Row): boolean {
  return notes.some(({ tone }) => tone === "bad");
}

export function layOutChart(chart: Chart, { width, height }: Size): ChartLayout {
  const isLow = height < LOW_UNTIL;
  const top = (chart.marks?.length ?? 0) > 0 ? MARKS_HEIGHT : 0;
  const room = height - top - AXIS_HEIGHT;
  const firstFault = chart.rows.find(hasFault);
  const all = chart.rows.map((row) => ({
    row,
    notes: (row.notes ?? []).filter(() => !isLow || row === firstFault),
    heading: isLow ? undefined : row.heading,
  }));
  const extraOf = ({ notes, heading }: (typeof all)[number]): number =>
    (notes.length > 0 ? NOTE_HEIGHT : 0) + (heading === undefined ? 0 : HEADING_HEIGHT);
  const unitOf = (rows: typeof all): number =>
    (room - rows.reduce((sum, one) => sum + extraOf(one), 0)) /
    rows.reduce((sum, { row }) => sum + (row.weight ?? 1), 0);
  const thinnest = Math.min(...all.map(({ row }) => row.weight ?? 1));
  const isCrowded = unitOf(all) < Math.max(ROW.min + (isLow ? 4 : 0), TITLE_HEIGHT / thinnest);
  const shown = all.filter(({ row }) => !isCrowded || row.isMinor !== true || row === firstFault);
  const unit = Math.min(ROW.max, unitOf(shown));
  const gap = Math.min(ROW.gapMax, unit * ROW.gapShare);
  const heights = shown.map((one) => (one.row.weight ?? 1) * unit + extraOf(one));
  const used = heights.reduce((sum, one) => sum + one, 0);
  const left = Math.min(TITLES_SHARE_MAX * width, Math.max(...shown.map(({ row }) => titleWidthOf(row))) + 8);
  const area = { x: left, y: top + (room - used) / 2, width: width - left - RIGHT_MARGIN, height: used };
  const xOf = (at: number): number => left + area.width * clamp((at - chart.from) / (chart.to - chart.from), 0, 1);
  const rows = shown.map((one, index) => {
    const above = heights.slice(0, index).reduce((sum, other) => sum + other, 0);
    const y = area.y + above + gap / 2 + (one.heading === undefined ? 0 : HEADING_HEIGHT);
    return { ...one, x: left, y, width: area.width, height: (one.row.weight ?? 1) * unit - gap };
  });
  return { rows, area, xOf, ticks: ticksOf(chart, area.width).map(({ at, text }) => ({ x: xOf(at), text })) };
}

function titleWidthOf({ title, subtitle, glyph }: Row): number {
  const text = Math.max(widthOf(phraseText(title), "bold"), widthOf(phraseText(subtitle)));
  return text + (glyph === undefined ? 0 : GLYPH_ROOM);
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const TICK_SPACING = 58;
const RATE_STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

function ticksOf({ from, to, unit, origin = from }: Chart, width: number): readonly { at: number; text: string }[] {
  const step = tickStep(((to - from) * TICK_SPACING) / width, unit === "rate" ? RATE_STEPS : undefined);
  const textOf = (value: number): string => {
    if (unit === "rate") return sketchText.perSecond({ rate: value });
    if (unit === "time")
      return step < MINUTE
        ? sketchText.seconds({ seconds: value / SECOND })
        : sketchText.minutes({ minutes: value / MINUTE });
    const minutes = Math.round(value / MINUTE);
    return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, "0")).join(":");
  };
  const values = ticksBetween(Math.max(0, from - origin), to - origin, step);
  return values.map((value) => ({ at: origin + value, text: textOf(value) }));
}
