// The row of a chart that shows the requests of the lab's clients.
import { view, type World } from "@workbook/engine";
import type { Bar, Row, Span } from "./model.ts";
import { say } from "./reading.ts";

export interface Requests {
  readonly sent: number;
  readonly failed: number;
  readonly losses: readonly Span[];
  /** When at least some requests were served. */
  readonly responses: readonly Span[];
  readonly row: Row;
}

const ROW_WEIGHT = 0.8;

export function requestsOf(world: World, window: Span): Requests | undefined {
  const all = view(world).traffic.flatMap(({ spans }) => spans);
  const spans = all.filter(({ from, to, requests }) => requests > 0 && to > window.from && from < window.to);
  if (spans.length === 0) return undefined;
  const losses = merged(spans.filter(({ failed }) => failed > 0));
  const served = merged(spans).flatMap((span) => without(span, losses));
  const bars = [
    ...served.map((span): Bar => ({ ...span, paint: "blue", style: "dots" })),
    ...losses.map((span): Bar => ({ ...span, paint: "orange", style: "crosses" })),
  ];
  return {
    sent: all.reduce((sum, { requests }) => sum + requests, 0),
    failed: all.reduce((sum, { failed }) => sum + failed, 0),
    losses,
    responses: merged(spans.filter(({ failed, requests }) => failed < requests)),
    row: { title: say("requests"), glyph: "laptop", color: "gray", weight: ROW_WEIGHT, bars },
  };
}

function merged(spans: readonly Span[]): readonly Span[] {
  const result: Span[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = result.at(-1);
    if (last === undefined || from > last.to) result.push({ from, to });
    else result[result.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return result;
}

/** What remains of a span. The gaps are in order. */
export function without({ from, to }: Span, gaps: readonly Span[]): readonly Span[] {
  return [from, ...gaps.map((gap) => gap.to)]
    .map((start, index) => ({ from: Math.max(from, start), to: Math.min(to, gaps[index]?.from ?? to) }))
    .filter((span) => span.from < span.to);
}
