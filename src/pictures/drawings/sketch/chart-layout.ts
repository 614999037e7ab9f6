// Shares a chart's height among its rows. A low chart leaves out the minor rows, and the notes that are no faults.
import { phraseText, sketchText } from "../../text/sketch.ts";
import { type Box, clamp, type Size } from "../../views/geometry.ts";
import { widthOf } from "../kit/layout/fit.ts";
import { ticksBetween, tickStep } from "../kit/layout/ticks.ts";
import { sumOf } from "./diagram-layout.ts";
import type { Chart, Note, Row } from "./model.ts";

interface ShownRow {
  readonly weight: number;
  readonly row: Row;
  readonly notes: readonly Note[];
  readonly heading: string | undefined;
}

export interface PlacedRow extends ShownRow, Box {}

export interface ChartLayout {
  readonly width: number;
  readonly marks: readonly { readonly x: number; readonly text: string; readonly isLimit: boolean }[];
  readonly rows: readonly PlacedRow[];
  /** The room of all rows, without their titles. */
  readonly area: Box;
  readonly xOf: (at: number) => number;
  readonly ticks: readonly { readonly x: number; readonly text: string }[];
}

const NOTE_HEIGHT = 21;
const HEADING_HEIGHT = 22;
export const GLYPH_ROOM = 24;
const AXIS_HEIGHT = 19;
const MARKS_HEIGHT = 17;
const RIGHT_MARGIN = 14;
/** For a row of weight 1. */
const ROW = { min: 11, lowMin: 15, max: 52, gapShare: 0.22, gapMax: 10 };
/** The titles of lower rows would overlap. */
const TITLE_HEIGHT = 11.5;
const TITLES = { shareMax: 0.37, gap: 8 };
const LOW_UNTIL = 140;

export function hasFault({ notes = [] }: Row): boolean {
  return notes.some(({ tone }) => tone === "bad");
}

export function layOutChart(chart: Chart, { width, height }: Size): ChartLayout {
  const { from, to, marks = [] } = chart;
  const top = marks.length > 0 ? MARKS_HEIGHT : 0;
  const room = height - top - AXIS_HEIGHT;
  const shown = rowsThatFit(chart.rows, room, height < LOW_UNTIL);
  const unit = Math.min(ROW.max, heightPerWeight(shown, room));
  const gap = Math.min(ROW.gapMax, unit * ROW.gapShare);
  const heights = shown.map((row) => row.weight * unit + textHeightOf(row));
  const left = Math.min(TITLES.shareMax * width, Math.max(...shown.map(({ row }) => titleWidthOf(row))) + TITLES.gap);
  const used = sumOf(heights);
  const area = { x: left, y: top + (room - used) / 2, width: width - left - RIGHT_MARGIN, height: used };
  const xOf = (at: number): number => left + area.width * clamp((at - from) / (to - from), 0, 1);
  return {
    width,
    area,
    xOf,
    rows: shown.map((row, index) => {
      const y = area.y + sumOf(heights.slice(0, index)) + gap / 2 + (row.heading === undefined ? 0 : HEADING_HEIGHT);
      return { ...row, ...area, y, height: row.weight * unit - gap };
    }),
    marks: marks
      .filter(({ at }) => at >= from && at <= to)
      .map(({ at, text, isLimit = false }) => ({ x: xOf(at), text: phraseText(text), isLimit })),
    ticks: ticksOf(chart, area.width).map(({ at, text }) => ({ x: xOf(at), text })),
  };
}

function rowsThatFit(rows: readonly Row[], room: number, isLow: boolean): readonly ShownRow[] {
  const firstFault = rows.find(({ notes = [] }) => notes.some(({ isAtFailure }) => isAtFailure)) ?? rows.find(hasFault);
  const all = rows.map((row) => ({
    row,
    weight: row.weight ?? 1,
    notes: isLow && row !== firstFault ? [] : (row.notes ?? []),
    heading: isLow ? undefined : row.heading,
  }));
  const thinnest = Math.min(...all.map(({ weight }) => weight));
  const isCrowded = heightPerWeight(all, room) < Math.max(isLow ? ROW.lowMin : ROW.min, TITLE_HEIGHT / thinnest);
  return isCrowded ? all.filter(({ row }) => row.isMinor !== true || row === firstFault) : all;
}

function heightPerWeight(rows: readonly ShownRow[], room: number): number {
  return (room - sumOf(rows.map(textHeightOf))) / sumOf(rows.map(({ weight }) => weight));
}

function textHeightOf({ notes, heading }: ShownRow): number {
  return (notes.length > 0 ? NOTE_HEIGHT : 0) + (heading === undefined ? 0 : HEADING_HEIGHT);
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
