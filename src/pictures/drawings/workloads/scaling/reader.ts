// A Deployment's Pods over time, below the number that is called for.
import type { Stored } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";
import { totalSeconds } from "../../reading/measures.ts";
import { type Sample, sampleRun, spansOf, type ValueSpan } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";

export interface ScalingPicture {
  readonly length: number;
  /** The metric of the Deployment's HPA, or without one, its desired replicas. */
  readonly demand: readonly ValueSpan<number>[];
  readonly demandPerPod: number;
  readonly pods: readonly ValueSpan<number>[];
  readonly maximum: number | undefined;
  /** For the first Pod, the second and so on: when it is needed and runs, only runs, or is only needed. */
  readonly levels: readonly (readonly ValueSpan<"busy" | "idle" | "missing">[])[];
  /** The stabilization window that follows each fall in demand. It may outlast the run. */
  readonly windows: readonly Span[];
  /** When a controller is not running. */
  readonly stopped: readonly Span[];
}

const DEFAULT_WINDOW_SECONDS = 300;

export const scalingReader: Reader<"scaling", ScalingPicture> = {
  read: scalingOf,
  showsTrouble: ({ levels, length }) => levels.flat().some(({ value, to }) => value === "missing" && to >= length),
  measures: ({ levels }) => {
    const shortages = levels.flat().filter(({ value }) => value === "missing");
    return [totalSeconds("missingSeconds", shortages)];
  },
  replay: ({ levels }) => ({ isEmpty: levels.length === 0 }),
};

function scalingOf(recorded: RecordedRun, picture: Picture): PictureResult<ScalingPicture> {
  if (typeof picture["podsMax"] !== "number")
    throw new Error("the scaling view needs podsMax, the height of its scale");
  const run = sampleRun(recorded);
  const [autoscaler] = listObjects(recorded.start, "horizontalpodautoscalers");
  const external = autoscaler?.spec.metrics?.[0]?.external;
  const demandPerPod = Number(external?.target.averageValue ?? 1);
  const demandAt = (sample: Sample): number =>
    external === undefined ? desiredAt(sample) : metricAt(sample, external.metric.name);
  const pods = spansOf(run, runningAt);
  const demand = spansOf(run, demandAt);
  const peak = Math.max(...pods.map(({ value }) => value));
  const levelCount = Math.ceil(Math.max(peak, ...demand.map(({ value }) => value / demandPerPod)));
  const stop = run.lines.find(({ reason }) => reason === "ProcessKilled");
  const restart = run.lines.find(({ actor, at }) => stop !== undefined && actor === stop.actor && at > stop.at);
  return {
    data: {
      length: run.length,
      demand,
      demandPerPod,
      pods,
      maximum: autoscaler?.spec.maxReplicas,
      levels: Array.from({ length: levelCount }, (_, level) =>
        spansOf<"busy" | "idle" | "missing">(run, (sample) => {
          const isNeeded = level < demandAt(sample) / demandPerPod;
          if (level >= runningAt(sample)) return isNeeded && "missing";
          return isNeeded ? "busy" : "idle";
        }),
      ),
      windows: autoscaler === undefined ? [] : windowsOf(autoscaler, demand),
      stopped: stop === undefined ? [] : [{ from: stop.at, to: restart?.at ?? run.length }],
    },
    facts: { peak },
  };
}

function windowsOf({ spec }: Stored.HorizontalPodAutoscaler, demand: readonly ValueSpan<number>[]): readonly Span[] {
  const seconds = spec.behavior?.scaleDown?.stabilizationWindowSeconds ?? DEFAULT_WINDOW_SECONDS;
  const falls = demand.filter(({ value }, index) => value < (demand[index - 1]?.value ?? 0));
  return seconds === 0 ? [] : falls.map(({ from }) => ({ from, to: from + seconds * 1000 }));
}

function runningAt({ pods }: Sample): number {
  return pods.filter(({ pod, container }) => container !== undefined && pod.metadata.deletionTimestamp === undefined)
    .length;
}

function desiredAt({ world }: Sample): number {
  const [deployment] = listObjects(world, "deployments", "default");
  return deployment?.spec.replicas ?? 0;
}

function metricAt({ world }: Sample, name: string): number {
  const metrics = findObject(world, "configmaps", "external-metrics", "default");
  return Number(metrics?.data?.[name] ?? 0);
}
