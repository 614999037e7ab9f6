// Each true rate is a hollow bar, which the result of the learner's query should fill.
import type { Bar, Chart, Color, Row } from "../../sketch/model.ts";
import { say } from "../../sketch/reading.ts";

export interface QueryResult {
  readonly expression: string;
  readonly rates: readonly MeasuredRate[];
}

export interface MeasuredRate {
  readonly name: string;
  readonly job: string | undefined;
  /** The true rate. */
  readonly rate: number;
  /** One for each series that the query returns for it. */
  readonly values: readonly number[];
  readonly isRight: boolean;
}

const JOB_COLORS: readonly Color[] = ["blue", "teal", "violet", "pink"];
const LANES_MAX = 4;
/** The axis, as a multiple of the highest rate. */
const HEADROOM = 1.3;
/** As a share of the axis. */
const BADGE_GAP = 0.05;

export function chartOf(results: readonly QueryResult[]): Chart {
  const end = HEADROOM * Math.max(...results.flatMap(({ rates }) => rates.map(({ rate }) => rate)));
  const rows = results.flatMap(({ expression, rates }) =>
    rates.map((rate, index) => ({ ...rowOf(rate, index, end), heading: index === 0 ? expression : undefined })),
  );
  return { unit: "rate", from: 0, to: end, rows };
}

function rowOf({ name, job, rate, values, isRight }: MeasuredRate, index: number, end: number): Row {
  const color = job === undefined ? "orange" : (JOB_COLORS[index % JOB_COLORS.length] ?? "blue");
  const found = Number(values[0]?.toFixed(1));
  const isSingle = values.length === 1;
  const bars = values.slice(0, LANES_MAX).map((value, lane, { length }): Bar => ({
    from: 0,
    to: value,
    paint: color,
    lane: [lane, length],
    text: isSingle ? String(found) : undefined,
  }));
  const problem = isSingle ? say("insteadOf", { found, wanted: rate }) : say("seriesCount", { count: values.length });
  return {
    title: name,
    subtitle: say("trueRate", { rate }),
    glyph: "pod",
    color,
    bars: [...bars, { from: 0, to: rate, paint: "gray", style: "hollow" }],
    badges: isRight ? [{ at: rate + end * BADGE_GAP, kind: "check" }] : [],
    notes: isRight ? [] : [{ from: 0, to: Math.min(end, Math.max(rate, ...values)), text: problem, tone: "bad" }],
  };
}
