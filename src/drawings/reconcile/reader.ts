// A learner's controller: whether it runs, and how the number of Pods follows the desired one.
import { type Api, trace, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import { valueAt } from "../../session/series.ts";
import { worldAt } from "../../worker/running/timeline.ts";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject, listObjects } from "../reading/lookup.ts";
import { amountOf } from "../reading/measures.ts";
import type { Diagram, Note, Part, Row, Sample, Sketch, Span } from "../sketch/model.ts";
import { lookOf } from "../sketch/pods.ts";
import { type Reading, say, secondsIn, sketchReader } from "../sketch/reading.ts";
import { peakOf, seriesOf, spansWhere } from "../sketch/series.ts";

type Options = PictureOptions["reconcile"];

export const reconcileReader: Reader<"reconcile", Sketch> = sketchReader(read);

const WINDOW_MILLIS_MIN = 45_000;
const SAMPLES_MAX = 40;

function desiredIn(world: World, { configMap, key }: Options): number {
  return Number(findObject(world, "configmaps", configMap, "default")?.data?.[key]) || 0;
}

function podsIn(world: World, { app }: Options): readonly Api.Pod[] {
  const pods = listObjects(world, "pods", "default");
  return pods.filter(({ metadata }) => metadata.labels?.["app"] === app && metadata.deletionTimestamp === undefined);
}

function read(given: PictureRun, options: Options): Reading {
  const run = withChanges(given);
  const { now } = run.world.simulation;
  const active = activeSpan(run, options.program);
  const diagram = diagramOf(run.world, options, active?.to === now);
  if (active === undefined) return { diagram, measures: [] };
  const desired = seriesOf(run, "desired", (world) => desiredIn(world, options));
  const actual = seriesOf(run, "actual", (world) => podsIn(world, options).length);
  const times = [active.from, ...[...desired, ...actual].map(([at]) => at).filter((at) => at > active.from)];
  const gaps = spansWhere(times, (at) => valueAt(desired, at) !== valueAt(actual, at));
  const longest = Math.max(0, ...gaps.map(({ from, to }) => to - from));
  const window = { from: active.from, to: Math.max(now, active.from + WINDOW_MILLIS_MIN) };
  const isLate = ({ from, to }: Span): boolean => to - from > options.withinSeconds * 1000;
  const notes = gaps.flatMap((gap): readonly Note[] => {
    const facts = { seconds: secondsIn(gap.to - gap.from) };
    if (isLate(gap)) return [{ ...gap, text: say("notCorrected", facts), tone: "bad" }];
    return gap.from > active.from && gap.to < now ? [{ ...gap, text: say("corrected"), tone: "good" }] : [];
  });
  const stopped =
    active.to < now
      ? [{ from: active.to, to: now, paint: "gray", style: "hollow", text: say("hasEnded") } as const]
      : [];
  const rows: readonly Row[] = [
    {
      title: options.program,
      glyph: "loop",
      color: "violet",
      weight: 0.7,
      bars: [{ ...active, paint: "violet", text: say("running") }, ...stopped],
    },
    podsRow(actual, desired, notes),
  ];
  const hasQuit = stopped.length > 0 && gaps.some(isLate);
  const parts = diagram.parts.map((part): Part =>
    part.id === "program" && hasQuit ? { ...part, note: say("hasEnded"), tone: "bad" } : part,
  );
  return {
    diagram: { ...diagram, parts, culprit: "program" },
    charts: [{ unit: "time", ...window, rows }],
    measures: [amountOf("wrongSeconds", Math.round(longest / 1000))],
  };
}

/** A test run keeps few worlds, so this adds those just after the first changes to a Pod or a ConfigMap. */
function withChanges(run: PictureRun): PictureRun {
  if (run.moment === "live") return run;
  const times = trace(run.world, run.start.simulation.trace?.line.id)
    .filter(
      ({ object, facts }) =>
        /^(?:Pod|ConfigMap)$/.test(object?.kind ?? "") &&
        /^(?:create|delete|patch|update)$/.test(String(facts?.["verb"])),
    )
    .map(({ at }) => Math.min(at + 1, run.world.simulation.now));
  const added = [...new Set(times)].slice(0, SAMPLES_MAX).map((at) => worldAt({ marks: run.worlds }, at));
  return { ...run, worlds: [...added, ...run.worlds].toSorted((a, b) => a.simulation.now - b.simulation.now) };
}

/** The latest run of the program. */
function activeSpan({ world, worlds, start }: PictureRun, program: string): Span | undefined {
  const runsIt = (line: unknown): boolean => typeof line === "string" && line.includes(`node ${program}`);
  const from = worlds.findLast(
    (one, index) => one.inputs !== worlds[index - 1]?.inputs && runsIt(JSON.stringify(one.inputs?.input)),
  )?.simulation.now;
  if (from === undefined) return undefined;
  const end = trace(world, start.simulation.trace?.line.id).find(
    ({ reason, at, facts }) =>
      reason === "CommandEnded" && at >= from && runsIt(facts?.["line"]) && !String(facts?.["line"]).endsWith("&"),
  );
  return { from, to: end?.at ?? world.simulation.now };
}

function podsRow(actual: readonly Sample[], desired: readonly Sample[], notes: readonly Note[]): Row {
  const lines = [
    { samples: actual, style: "pods", color: "blue" },
    { samples: desired, style: "steps", color: "teal", text: say("desired", { count: desired.at(-1)?.[1] ?? 0 }) },
  ] as const;
  return {
    title: say("pods"),
    glyph: "pod",
    weight: 3,
    plot: { max: 1 + Math.max(peakOf(actual), peakOf(desired)), lines },
    notes,
  };
}

function diagramOf(world: World, options: Options, isRunning: boolean): Diagram {
  const [desired, pods] = [desiredIn(world, options), podsIn(world, options)];
  const missing = Array.from({ length: Math.min(8, Math.max(0, desired - pods.length)) }, () => "dashed" as const);
  const kind = isRunning ? "arrow" : "absent";
  return {
    columns: [1, 1, 1.1],
    rows: 1,
    parts: [
      {
        id: "desired",
        shape: "settings",
        at: [0, 0],
        name: `ConfigMap ${options.configMap}`,
        note: say("desired", { count: desired }),
        color: "teal",
      },
      {
        id: "program",
        shape: "loop",
        at: [1, 0],
        name: options.program,
        note: say(isRunning ? "running" : "notRunning"),
        color: "violet",
        look: isRunning ? "solid" : "outline",
      },
      {
        id: "pods",
        shape: "pods",
        at: [2, 0],
        name: `app=${options.app}`,
        note: say("podCount", { count: pods.length }),
        looks: [...pods.map(lookOf), ...missing],
      },
    ],
    links: [
      { from: "desired", to: "program", kind },
      { from: "program", to: "pods", kind },
    ],
  };
}
