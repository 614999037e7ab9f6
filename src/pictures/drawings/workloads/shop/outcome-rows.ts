// The last rows of the day's chart: what the customers noticed, and how the shop responded.
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import { amountOf } from "../../reading/measures.ts";
import type { Bar, Note, Row, SketchSample, Span } from "../../sketch/model.ts";
import { faultIn, say, toneOf } from "../../sketch/reading.ts";
import { peakOf } from "../../sketch/series.ts";
import { isUnavoidable, type Leak, type ShopOutcome } from "./outcome.ts";
import type { Paging } from "./paging.ts";

const WEIGHTS = { customers: 0.8, memory: 1.5, rule: 2 };
const RECEIPTS_AXIS_MIN = 2;
const MEMORY_HEADROOM = 1.1;
const MINUTE = 60_000;

export function outcomeRows(day: Span, outcome: ShopOutcome): readonly Row[] {
  const { leak, paging } = outcome;
  const rows = [visitsRow, ordersRow, receiptsRow, reportsRow].flatMap((rowOf) => rowOf(day, outcome) ?? []);
  if (leak !== undefined) return [...asContext(rows), memoryRow(day, leak)];
  if (paging !== undefined) return [...asContext(rows), ...ruleRows(day, paging), alertRow(paging)];
  return rows;
}

export function measureOf(outcome: ShopOutcome): Measure {
  const { paging, orders, visits = { failed: 0, sent: 0 } } = outcome;
  const pages = paging?.phases.filter(({ isFiring }) => isFiring) ?? [];
  if (isUnavoidable(outcome)) return amountOf("ownerPaged", pages.length);
  return { kind: "lost", count: orders.failed + visits.failed, total: orders.total + visits.sent };
}

/** Harm that cannot be avoided is shown, but not marked as a fault. */
function asContext(rows: readonly Row[]): readonly Row[] {
  const harmed = rows.filter(({ notes = [] }) => notes.length > 0);
  return (harmed.length > 0 ? harmed : rows).map((row) => ({ ...row, notes: [], heading: undefined }));
}

function visitsRow(day: Span, { visits, harm }: ShopOutcome): Row | undefined {
  if (visits === undefined) return undefined;
  const { row, losses, failed } = visits;
  const span = { from: losses[0]?.from ?? day.from, to: Math.min(day.to, losses.at(-1)?.to ?? day.to) };
  const notes = harm.visits ? [faultIn(span, say("lostCount", { count: failed }))] : [];
  return { ...row, title: say("visits"), weight: WEIGHTS.customers, notes };
}

function ordersRow(day: Span, outcome: ShopOutcome): Row | undefined {
  const { history, stepMillis, orders, orderError: heading, harm } = outcome;
  if (orders.total === 0) return undefined;
  const bars = history
    .filter(({ requests }) => requests.total > 0)
    .map(({ at, requests }): Bar => ({ from: at - stepMillis, to: at, paint: toneOf(requests.failed === 0) }));
  const note = harm.data ? lossNote(day, outcome) : failureNote(day, outcome);
  const notes = harm.orders ? [note] : [];
  return { title: say("orders"), glyph: "user", color: "gray", weight: WEIGHTS.customers, heading, bars, notes };
}

function lossNote(day: Span, { history }: ShopOutcome): Note {
  const from = history.find(({ orders }) => orders.lost > 0)?.at ?? day.from;
  const last = history.at(-1);
  return faultIn({ from, to: last?.at ?? day.to }, say("earlierLost", { count: last?.orders.lost ?? 0 }));
}

function failureNote(day: Span, { history, stepMillis, orders: { failed, total } }: ShopOutcome): Note {
  const times = history.filter(({ requests }) => requests.failed > 0).map(({ at }) => at);
  const span = { from: (times[0] ?? day.from) - stepMillis, to: times.at(-1) ?? day.from };
  return faultIn(span, say("ordersFailed", { failed, total }));
}

function receiptsRow(day: Span, { history, receipts }: ShopOutcome): Row | undefined {
  if (receipts === undefined) return undefined;
  const samples = history.map((health): SketchSample => [health.at, health.receipts.waiting]);
  return {
    title: say("receipts"),
    subtitle: say("waiting"),
    glyph: "file",
    color: "gray",
    weight: WEIGHTS.customers,
    isMinor: true,
    plot: { max: Math.max(RECEIPTS_AXIS_MIN, peakOf(samples)), lines: [{ samples, style: "area", color: "blue" }] },
    notes: receipts.isLate ? [receiptsNote(day, history, receipts.lateSince)] : [],
  };
}

function receiptsNote(day: Span, history: ShopOutcome["history"], lateSince: number = day.from): Note {
  const { lost = 0, longestMillis = 0 } = history.at(-1)?.receipts ?? {};
  if (lost > 0) return faultIn({ from: lateSince, to: day.to }, say("lostCount", { count: lost }));
  const to = history.find(({ receipts }) => receipts.longestMillis === longestMillis)?.at ?? day.to;
  return faultIn({ from: to - longestMillis, to }, say("waitsSeconds", { seconds: secondsRoundedUp(longestMillis) }));
}

/** As in labs/format/shop/condition.ts, whose message stands beside the picture. */
function secondsRoundedUp(millis: number): number {
  return Math.ceil(millis / 1000);
}

function reportsRow({ to }: Span, { lastReportAt: from, harm }: ShopOutcome): Row | undefined {
  const note = faultIn({ from, to }, say("noReportFor", { seconds: secondsRoundedUp(to - from) }));
  return harm.reports ? { title: say("reports"), glyph: "file", color: "gray", notes: [note] } : undefined;
}

function memoryRow(day: Span, { samples, limit }: Leak): Row {
  const peak = peakOf(samples);
  return {
    title: say("mostMemory"),
    glyph: "memory",
    color: "violet",
    weight: WEIGHTS.memory,
    plot: {
      max: MEMORY_HEADROOM * Math.max(peak, limit),
      lines: [{ samples, style: "curve", color: "violet" }],
      limits: [{ value: limit, text: `${limit}Mi` }],
    },
    notes: [{ ...day, text: say("growsTo", { amount: `${peak}Mi` }), tone: toneOf(peak <= limit) }],
  };
}

function ruleRows(day: Span, { rule }: Paging): readonly Row[] {
  const empty: Bar = { ...day, paint: "gray", style: "hollow" };
  if (rule === undefined) return [{ title: say("yourRule"), bars: [{ ...empty, text: say("noPagingRule") }] }];
  const { graph, query } = rule;
  if (graph === undefined) return [];
  const heading = selectorsIn(query);
  if (graph.plot?.lines.some(({ samples }) => samples.length > 0)) return [{ ...graph, heading, weight: WEIGHTS.rule }];
  return [{ title: graph.title, heading, bars: [{ ...empty, text: say("noSeries") }] }];
}

/** A whole query does not fit, and its selectors say what it counts. */
function selectorsIn(query: string): string {
  const parts = query.match(/\{[^}]*\}|\//g) ?? [query.replaceAll(/\s+/g, " ")];
  return parts
    .join(" ")
    .replaceAll(/namespace="default",\s*/g, "")
    .replaceAll(/,\s+/g, ",");
}

function alertRow({ outage, phases }: Paging): Row {
  const bars = phases.map(({ name, isFiring, ...span }): Bar =>
    isFiring ? { ...span, paint: "pink", text: name } : { ...span, paint: "wait", text: "pending" },
  );
  const page = phases.findLast(({ isFiring }) => isFiring);
  const row = { title: say("alert"), glyph: "eye", color: "pink", bars } as const;
  if (outage === undefined) return { ...row, notes: page ? [faultIn(page, say("falsePage"))] : [] };
  if (page === undefined) return { ...row, notes: [faultIn(outage, say("noPage"))] };
  const to = Math.max(outage.from, page.from);
  const text = say("pagesAfter", { minutes: Math.ceil((to - outage.from) / MINUTE) });
  return { ...row, notes: [{ from: outage.from, to, text, tone: "good" }] };
}
