// Lanes for a CronJob's runs, a Pod's first seconds, and a node's failure.
import { type PodActivity, view } from "@workbook/engine";
import type { Phrase } from "../../text/time-lanes.ts";
import type { PictureResult } from "../contract.ts";
import { listObjects } from "../reading/lookup.ts";
import { livesOf } from "../reading/pod-life.ts";
import { type SampledRun, secondsOf, spansOf } from "../reading/samples.ts";
import type { Arrow, Bar, Lane, LaneIcon, LanesPicture } from "./model.ts";

type Result = PictureResult<LanesPicture>;

const MINUTE_MILLIS = 60_000;

/** A lane for each minute of a CronJob that is due every minute. */
export function jobLanes(run: SampledRun): Result {
  const lives = livesOf(run);
  // A Job's name ends with the minute at which it was due.
  const minutes = lives.map(({ pod }) => Number(pod.metadata.ownerReferences?.[0]?.name.split("-").at(-1)));
  const firstDue = run.samples.find(({ world }) => listObjects(world, "jobs").length > 0)?.at;
  if (firstDue === undefined) throw new Error("the lanes of jobs need a CronJob that starts a Job");
  const dueTimes = Array.from(
    { length: Math.ceil((run.length - firstDue) / MINUTE_MILLIS) },
    (_, index) => firstDue + index * MINUTE_MILLIS,
  );
  const lanes = dueTimes.map((due, index): Lane => {
    const life = lives[minutes.indexOf(Math.min(...minutes) + index)];
    const [running] = spansOf(run, (sample) => life?.activityAt(sample)?.container !== undefined);
    const next = dueTimes[index + 1];
    const wait: Bar = {
      from: due,
      to: running?.from ?? next ?? run.length,
      tone: "wait",
      isHollow: true,
      text: { key: "waits" },
    };
    const exit = life?.exits[0];
    const key = running === undefined ? "skipped" : "killed";
    const ending: readonly Phrase[] = [{ key }, { key: "forRun", value: index + 2 }];
    const title: Phrase = { key: "run", value: index + 1 };
    if (running === undefined)
      return { title, icon: "pod", bars: [next === undefined ? wait : { ...wait, endsWell: false, ending }] };
    const work: Bar = { ...running, tone: "act", endsWell: exit && exit.code === 0 };
    const isReplaced =
      life?.grace !== undefined && work.endsWell === false && minutes.includes(Math.min(...minutes) + index + 1);
    return { title, icon: "pod", bars: [wait, isReplaced ? { ...work, ending } : work] };
  });
  const overlaps = spansOf(
    run,
    ({ pods }) =>
      pods.filter(({ pod, container }) => container && pod.metadata.deletionTimestamp === undefined).length > 1,
  );
  const lanesAt = (at: number): readonly number[] =>
    lanes.flatMap(({ bars: [, work] }, lane) => (work && work.from <= at && at < work.to ? [lane] : []));
  const shaded = spansOf(run, ({ at }) => overlaps.some(({ from, to }) => from <= at && at < to) && lanesAt(at).join());
  const first = lanes[0]?.bars[1];
  const finishes = lives.flatMap(({ exits }) => exits).filter(({ code }) => code === 0);
  const counts = spansOf(run, ({ pods }) => pods.filter(({ container }) => container !== undefined).length);
  return {
    data: {
      window: { from: 0, to: run.length },
      lanes,
      marks: dueTimes.map((at, lane) => ({ at, lane, text: { key: "due" } })),
      harm: { spans: shaded.map(({ from, to }) => ({ from, to, lanes: lanesAt(from) })), text: { key: "overlap" } },
      handle: first?.endsWell === true ? { from: first.from, to: first.to, lane: 0 } : undefined,
    },
    facts: {
      finished: finishes.length,
      mostAtOnce: overlaps.length === 0 ? 1 : Math.max(...counts.map(({ value }) => value)),
    },
  };
}

/** Each stage, and the condition or phase that reports its end. */
const STAGES: readonly {
  readonly title: Phrase;
  readonly icon: LaneIcon;
  readonly work: Phrase;
  readonly report: string;
}[] = [
  { title: { key: "scheduler" }, icon: "node", work: "", report: "PodScheduled" },
  { title: { key: "sandbox" }, icon: "pod", work: "", report: "PodReadyToStartContainers" },
  { title: { key: "initContainer" }, icon: "process", work: { key: "running" }, report: "Initialized" },
  { title: { key: "application" }, icon: "process", work: { key: "pulling" }, report: "Running" },
  { title: { key: "readiness" }, icon: "clock", work: { key: "waits" }, report: "Ready" },
];

function reports({ pod: { status } }: PodActivity, report: string): boolean {
  return (
    status.phase === report ||
    (status.conditions ?? []).some((condition) => condition.type === report && condition.status === "True")
  );
}

export function startLanes(run: SampledRun): Result {
  const ends = STAGES.map(
    ({ report }) => run.samples.find(({ pods }) => pods.some((pod) => reports(pod, report)))?.at ?? run.length,
  );
  const lanes = STAGES.map(({ title, icon, work, report }, index): Lane => {
    const end = ends[index] ?? 0;
    const bars: readonly Bar[] = [
      { from: ends[index - 1] ?? 0, to: end, tone: "wait", text: work },
      { from: end, to: run.length, tone: "good", text: report },
    ];
    return { title, icon, bars };
  });
  return { data: { window: { from: 0, to: run.length }, lanes } };
}

/** A single replica whose node fails, above what the control plane does about it. */
export function outageLanes(run: SampledRun): Result {
  const [original, replacement] = livesOf(run);
  const node = original?.pod.spec.nodeName;
  if (original === undefined || node === undefined) throw new Error("the lanes of an outage need a Pod on a node");
  const evictedAt = original.grace?.from ?? Infinity;
  const down = spansOf(run, ({ pods }) => pods.every(({ container }) => container === undefined));
  const power = spansOf(run, (sample) => {
    if (original.activityAt(sample)?.container !== undefined) return "podRuns";
    return run.lines.some(
      ({ at, actor }) => actor.startsWith(`${node}/`) && at > (down[0]?.from ?? 0) + 1000 && at <= sample.at,
    )
      ? "nodeBack"
      : "noPower";
  });
  const control = spansOf(run, ({ at, world }) => {
    if (at >= evictedAt || !down.some(({ from, to }) => from <= at && at < to)) return undefined;
    const taints = view(world).nodes.find(({ name }) => name === node)?.taints ?? [];
    return taints.some((taint) => taint.endsWith(":NoExecute")) ? "tolerates" : "seconds";
  });
  const toleratedFrom = control[0]?.to ?? 0;
  const replaced = spansOf(run, (sample) => replacement?.activityAt(sample)?.container !== undefined);
  const lanes: readonly Lane[] = [
    {
      title: node,
      icon: "node",
      bars: power.map(({ value, ...span }) => ({
        ...span,
        tone: value === "podRuns" ? "good" : "plain",
        isHollow: value === "noPower",
        hasPod: value === "podRuns",
        text: value === "podRuns" ? undefined : { key: value },
      })),
    },
    {
      title: { key: "controlPlane" },
      icon: "clock",
      bars: control.map(({ value, ...span }) => ({
        ...span,
        tone: value === "tolerates" ? "wait" : "plain",
        text: { key: value },
      })),
    },
    {
      title: { key: "otherNode" },
      icon: "node",
      bars: replaced.map((span) => ({ ...span, tone: "good", hasPod: true })),
    },
  ];
  return {
    data: {
      window: { from: 0, to: run.length },
      lanes,
      marks: down.slice(0, 1).map(({ from }) => ({ at: from, text: { key: "nodeFails" }, tone: "bad", lane: 0 })),
      harm: { spans: down.map((span) => ({ ...span, lanes: [] })), text: { key: "downFor" } },
      arrows: [
        ...control
          .slice(0, 1)
          .map(({ to }): Arrow => ({ at: to, from: 0, to: 1, tone: "plain", text: { key: "noticed" } })),
        ...replaced.map(({ from }): Arrow => ({ at: from, from: 1, to: 2, tone: "act", text: { key: "replaces" } })),
      ],
      handle: original.grace && { from: toleratedFrom, to: evictedAt, lane: 1 },
    },
    facts: { downFor: secondsOf(down[0] && down[0].to - down[0].from) },
  };
}
