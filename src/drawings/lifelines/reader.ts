// One Pod's container as it starts, serves and is killed, with its probes and requests.
import type { PictureResult, Reader, RecordedRun } from "../contract.ts";
import type { Bar } from "../lanes/model.ts";
import { totalSeconds } from "../reading/measures.ts";
import {
  livesOf,
  mostAffected,
  type Outcome,
  outcomeOfRequest,
  type PodLife,
  requestsOf,
} from "../reading/pod-life.ts";
import { type SampledRun, sampleRun, secondsOf, spansOf } from "../reading/samples.ts";
import type { Span } from "../sketch/model.ts";

export interface Phase extends Span {
  readonly state: "starting" | "serving" | "hung" | "failing" | "backOff";
  /** How long this container needs to start. */
  readonly startMillis: number;
}

export interface ProbeRow {
  readonly type: "startup" | "readiness" | "liveness";
  readonly threshold: number;
  readonly periodMillis: number;
  /** When the probe does not run, because of a startup probe or its initial delay. */
  readonly waits: readonly Bar[];
  /** The times of the attempts that a startup probe has for the first start. */
  readonly allowance: readonly number[];
  /** `failures` counts those in a row, so it is 0 for a success. */
  readonly results: readonly { readonly at: number; readonly failures: number }[];
}

export interface LifelinesPicture {
  readonly length: number;
  readonly name: string;
  readonly phases: readonly Phase[];
  readonly kills: readonly number[];
  readonly probes: readonly ProbeRow[];
  readonly requests: readonly Outcome[];
  /** The requests that went to other Pods. */
  readonly elsewhere: readonly Outcome[];
  /** When a readiness probe kept the Pod out of its Services. */
  readonly unready: readonly Span[];
}

const PROBE_TYPES = ["startup", "readiness", "liveness"] as const;
const NO_POD = { name: "", phases: [], kills: [], probes: [], requests: [], elsewhere: [], unready: [] };

export const lifelinesReader: Reader<"lifelines", LifelinesPicture> = {
  read: lifelinesOf,
  showsTrouble: ({ kills, phases }) => kills.length > 0 || phases.some(({ state }) => state !== "serving"),
  measures: ({ phases }) => {
    const outages = phases.filter(({ state }) => state !== "serving");
    return [totalSeconds("notServingSeconds", outages)];
  },
  replay: ({ phases, length }) => ({ isEmpty: phases.length === 0, window: { from: 0, to: length } }),
};

/** Shows the Pod with the most failed probes. */
function lifelinesOf(recorded: RecordedRun): PictureResult<LifelinesPicture> {
  const run = sampleRun(recorded);
  const { length } = run;
  const life = mostAffected(livesOf(run), (candidate) => failuresOf(run, candidate, "").length);
  if (life === undefined) return { data: { ...NO_POD, length } };
  const phases = phasesOf(run, life);
  const requests = requestsOf(run);
  const probes = probeRowsOf(run, life, phases);
  const unready = spansOf(run, (sample) => life.activityAt(sample)?.pod.status.containerStatuses?.[0]?.ready === false);
  const restarts = spansOf(run, ({ pods }) =>
    pods
      .flatMap(({ pod }) => pod.status.containerStatuses ?? [])
      .reduce((sum, { restartCount }) => sum + restartCount, 0),
  );
  const serving = phases.find(({ state }) => state === "serving");
  const hang = phases.find(({ state }) => state === "hung");
  const decidedAt = hang?.to ?? serving?.from ?? life.sigterms[1] ?? length;
  return {
    data: {
      length,
      name: life.name,
      phases,
      kills: life.sigterms,
      probes,
      requests: requests.filter(({ ip = life.ip }) => ip === life.ip).map(outcomeOfRequest),
      elsewhere: requests.filter(({ ip = life.ip }) => ip !== life.ip).map(outcomeOfRequest),
      unready: probes.some(({ type }) => type === "readiness") ? unready : [],
    },
    facts: {
      sigterms: life.sigterms.length,
      firstSigterm: secondsOf(life.sigterms[0]),
      servesAfter: secondsOf(serving?.from),
      hungFor: secondsOf(hang && hang.to - hang.from),
    },
    moments: restarts.map(({ from, value }) => ({ share: from / length, facts: { restarts: value } })),
    reveal: Math.min(1, decidedAt / length + 0.1),
  };
}

function phasesOf(run: SampledRun, { activityAt, exits }: PodLife): readonly Phase[] {
  const spans = spansOf<Phase["state"]>(run, (sample) => {
    const activity = activityAt(sample);
    return activity && (activity.container?.state ?? (exits.some(({ at }) => at <= sample.at) && "backOff"));
  });
  return spans.map(({ from, to, value }) => {
    // A lab changes the startup time just after the container has started.
    const last = run.samples.findLast(({ at }) => at < to);
    return { from, to, state: value, startMillis: (last && activityAt(last)?.container?.startMillis) ?? 0 };
  });
}

function failuresOf({ lines }: SampledRun, { pod }: PodLife, type: string): readonly Outcome[] {
  return lines
    .filter(({ reason, object }) => reason === "Unhealthy" && object?.uid === pod.metadata.uid)
    .filter(({ facts }) => String(facts?.["message"]).toLowerCase().startsWith(type))
    .map(({ at }) => ({ at, isOk: false }));
}

function probeRowsOf(run: SampledRun, life: PodLife, phases: readonly Phase[]): readonly ProbeRow[] {
  const [container] = life.pod.spec.containers;
  const starts = phases.filter(({ state }) => state === "starting");
  const successes = resultsOf(run, life, "startup").flatMap(({ at, failures }) => (failures === 0 ? [at] : []));
  const firstAfter = (from: number, times: readonly number[]): number =>
    Math.min(run.length, ...[...times, ...life.sigterms].filter((at) => at >= from));
  return PROBE_TYPES.flatMap((type) => {
    const probe = container?.[`${type}Probe`];
    if (probe === undefined) return [];
    const { failureThreshold: threshold = 3, periodSeconds = 10, initialDelaySeconds = 0 } = probe;
    const isHeld = type !== "startup" && container?.startupProbe !== undefined;
    const waits = starts
      .flatMap(({ from }): readonly Bar[] => {
        const released = isHeld ? firstAfter(from, successes) : from;
        const delayed = firstAfter(from, [from + initialDelaySeconds * 1000]);
        return [
          { from, to: released, tone: "plain", isHollow: true, text: { key: "paused" } },
          { from: released, to: delayed, tone: "plain", isHollow: true, text: { key: "initialDelay" } },
        ];
      })
      .filter(({ from, to }) => from < to);
    // A sample reports the latest tick of a probe's timer, even if the probe was paused then.
    const results = resultsOf(run, life, type).filter(
      ({ at, failures }) => !isHeld || failures > 0 || !waits.some(({ from, to }) => from <= at && at < to),
    );
    const first = results[0]?.at ?? Infinity;
    const attempts = Array.from(
      { length: type === "startup" ? Math.min(threshold, run.length / 1000) : 0 },
      (_, index) => first + index * periodSeconds * 1000,
    );
    const allowance = attempts.filter((at) => at <= firstAfter(first, []));
    return [{ type, threshold, periodMillis: periodSeconds * 1000, waits, results, allowance }];
  });
}

function resultsOf(run: SampledRun, life: PodLife, type: ProbeRow["type"]): ProbeRow["results"] {
  const ticks = new Map<number, boolean>();
  // Only the first sample after a probe sees the application as the probe did.
  for (const probe of run.samples.flatMap((sample) => life.activityAt(sample)?.probes ?? []))
    if (probe.type === type && !ticks.has(probe.at - run.origin)) ticks.set(probe.at - run.origin, probe.isOk);
  // A startup probe stops at its success, which therefore appears only in the trace.
  const changes = run.lines.filter(
    ({ reason, object }) => reason === "ProbeResultChanged" && object?.name === life.name,
  );
  for (const { at, facts } of type === "startup" ? changes : [])
    if (facts?.["probe"] === type && facts["result"] === "success") ticks.set(at, true);
  const traced = failuresOf(run, life, type);
  // The reduced cluster of a grade traces only the first and the last of a series of failures.
  const isReduced = run.samples[0]?.world.topology.events === "traced";
  const timeoutMillis = (life.pod.spec.containers[0]?.[`${type}Probe`]?.timeoutSeconds ?? 1) * 1000;
  const isTraced = (at: number): boolean => traced.some((line) => line.at >= at && line.at <= at + timeoutMillis);
  const untraced = [...ticks].filter(([at, isOk]) => isReduced && !isOk && at >= 0 && !isTraced(at));
  const failed = [...traced, ...untraced.map(([at, isOk]) => ({ at, isOk }))];
  const passed = [...ticks].flatMap(([at, isOk]) =>
    isOk && at >= 0 && failed.every((other) => other.at !== at) ? [{ at, isOk }] : [],
  );
  const resets = [...passed, ...life.exits];
  return [...passed, ...failed]
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, isOk }) => {
      const since = Math.max(-1, ...resets.map((reset) => reset.at).filter((time) => time < at));
      return { at, failures: isOk ? 0 : failed.filter((other) => other.at > since && other.at <= at).length };
    });
}
