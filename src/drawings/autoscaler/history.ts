// The replicas over time, below the queue that they drain or the request that a VPA sets.
import { milliValue, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Measure } from "../../session/lab-picture.ts";
import { valueAt } from "../../session/series.ts";
import type { PictureRun } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { amountOf } from "../reading/measures.ts";
import type { Chart, Note, Row, Sample, Span } from "../sketch/model.ts";
import { podsOf } from "../sketch/pods.ts";
import { say } from "../sketch/reading.ts";
import { peakOf, seriesOf, spansWhere } from "../sketch/series.ts";

type Options = PictureOptions["autoscaler"];
type Queue = NonNullable<Options["queue"]>;

const WINDOW_MILLIS_MIN = { queue: 210_000, request: 120_000 };

export function queueLength(world: World, { metric }: Queue): number {
  const metrics = findObject(world, "configmaps", "external-metrics", "default");
  return Number(metrics?.data?.[metric]) || 0;
}

interface History {
  readonly chart: Chart;
  readonly measures: readonly Measure[];
  /** The part whose settings lead to the chart's fault. */
  readonly cause: "hpa" | "vpa" | undefined;
}

export function historyOf(run: PictureRun, { app, queue, replicas: wanted = Infinity }: Options): History {
  const replicas = seriesOf(run, "replicas", (world) => {
    const deployment = findObject(world, "deployments", app, "default");
    return deployment?.spec.replicas ?? 0;
  });
  const { now } = run.world.simulation;
  const from = (run.moment === "live" ? replicas[0]?.[0] : run.worlds[1]?.simulation.now) ?? now;
  const to = Math.max(now + 0.04 * (now - from), from + WINDOW_MILLIS_MIN[queue ? "queue" : "request"]);
  if (queue !== undefined) return queueHistory(run, queue, replicas, { from, to });
  const requests = seriesOf(run, "request", (world) =>
    milliValue(podsOf(world, app)[0]?.spec.containers[0]?.resources?.requests?.["cpu"] ?? 0),
  );
  const notes = surplusNotes(replicas, wanted, "growsForNothing");
  const rows = [requestRow(requests), replicasRow(replicas, notes)];
  return { chart: { unit: "time", from, to, rows }, cause: notes.length > 0 ? "vpa" : undefined, measures: [] };
}

function queueHistory(run: PictureRun, queue: Queue, replicas: readonly Sample[], window: Span): History {
  const lengths = seriesOf(run, "queue", (world) => queueLength(world, queue));
  const row = queueRow(lengths, queue, window);
  const overflow = row.notes?.[0]?.from;
  const fall = replicas.find(([, value], index) => value < (replicas[index - 1]?.[1] ?? 0))?.[0] ?? Infinity;
  const isOver = run.moment !== "live" && overflow === undefined && lengths.at(-1)?.[1] === 0;
  const notes = [
    ...(isOver ? surplusNotes(replicas, queue.idleReplicas ?? Infinity, "stillRunning") : []),
    ...(overflow !== undefined && fall < overflow
      ? [{ from: fall, to: overflow, text: say("shrinksEarly"), tone: "bad" } as const]
      : []),
  ];
  return {
    chart: { unit: "time", ...window, rows: [row, replicasRow(replicas, notes)] },
    cause: overflow !== undefined || notes.length > 0 ? "hpa" : undefined,
    measures: [amountOf("queue", peakOf(lengths))],
  };
}

/** A fault if there are too many replicas at the end. */
function surplusNotes(
  replicas: readonly Sample[],
  max: number,
  key: "growsForNothing" | "stillRunning",
): readonly Note[] {
  const [to = 0, count = 0] = replicas.at(-1) ?? [];
  const [from = to] = replicas[replicas.findLastIndex(([, value]) => value <= max) + 1] ?? [];
  return count > max ? [{ from, to, text: say(key, { count }), tone: "bad" }] : [];
}

function replicasRow(samples: readonly Sample[], notes: readonly Note[]): Row {
  const plot = { max: Math.max(4, peakOf(samples)), lines: [{ samples, style: "pods", color: "blue" }] } as const;
  return {
    title: say("replicas"),
    subtitle: say("podCount", { count: samples.at(-1)?.[1] ?? 0 }),
    glyph: "pod",
    weight: 2,
    plot,
    notes,
  };
}

function requestRow(samples: readonly Sample[]): Row {
  const lines = [
    {
      samples: samples.filter(([, value]) => value > 0),
      style: "area",
      color: "violet",
      text: `${samples.at(-1)?.[1] ?? 0}m`,
    },
  ] as const;
  return {
    title: say("cpuRequest"),
    subtitle: say("ofNewestPod"),
    glyph: "up",
    color: "violet",
    weight: 2,
    plot: { max: 1.1 * peakOf(samples) || 1, lines },
  };
}

function queueRow(samples: readonly Sample[], queue: Queue, window: Span): Row {
  const limits = queue.limits.map(({ most, fromSeconds = 0 }, index) => ({
    value: most,
    from: window.from + fromSeconds * 1000,
    to: window.from + (queue.limits[index + 1]?.fromSeconds ?? 3600) * 1000,
    text: say("atMost", { count: most }),
  }));
  const limitAt = (time: number): number => limits.findLast(({ from }) => from <= time)?.value ?? Infinity;
  const notes = spansWhere(
    samples.map(([at]) => at),
    (at) => (valueAt(samples, at) ?? 0) > limitAt(at),
  ).map(({ from, to }): Note => {
    const count = peakOf(samples.filter(([at]) => at >= from && at <= to));
    return { from, to, text: say("queueTooLong", { count, limit: limitAt(from) }), tone: "bad" };
  });
  const max = 1.1 * Math.max(peakOf(samples), ...limits.map(({ value }) => value));
  const plot = {
    max,
    lines: [{ samples, style: "area", color: "orange" }],
    limits: limits.filter(({ from }) => from < window.to),
  } as const;
  return { title: say("queue"), glyph: "file", color: "orange", weight: 2.6, plot, notes };
}
