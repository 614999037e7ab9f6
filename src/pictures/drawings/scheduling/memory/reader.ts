// The memory that the Pods of one node request and use, in mebibytes.
import { milliValue } from "@workbook/engine";
import type { Measure } from "../../../../runtime/protocol/lab-picture.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { findObject } from "../../reading/lookup.ts";
import { countWhere, isShort } from "../../reading/measures.ts";
import { MEBIBYTE } from "../../reading/objects.ts";
import { livesOf } from "../../reading/pod-life.ts";
import { sampleRun } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";

export interface PodMemory {
  readonly name: string;
  readonly request: number;
  readonly limit: number | undefined;
  /** Usage changes at a steady rate from `first` to `last`. Undefined if the Pod never runs. */
  readonly usage: (Span & { readonly first: number; readonly last: number }) | undefined;
  /** Why it stopped, such as `Evicted`. */
  readonly failure: string | undefined;
}

export interface MemoryPicture {
  readonly length: number;
  readonly allocatable: number;
  /** The Pod that was there first, and the one that is added. */
  readonly neighbor: PodMemory;
  readonly pod: PodMemory;
}

/** The share of the run after which the verdict appears if the Pod never runs. */
const PENDING_REVEAL = 0.2;

export const memoryReader: Reader<"memory", MemoryPicture> = {
  read: memoryOf,
  showsTrouble: (memory) => isShort(runningOf(memory)),
  measures: (memory) => [runningOf(memory)],
  replay: () => ({ isEmpty: false }),
};

function memoryOf(recorded: RecordedRun): PictureResult<MemoryPicture> {
  const run = sampleRun(recorded);
  const lives = livesOf(run);
  const [neighbor, pod] = lives.map(({ name, activityAt, pod: { spec, status } }): PodMemory => {
    const { requests, limits } = spec.containers[0]?.resources ?? {};
    const points = run.samples.flatMap((sample) => {
      const bytes = activityAt(sample)?.container?.memoryBytes;
      return bytes === undefined ? [] : [{ at: sample.at, used: bytes / MEBIBYTE }];
    });
    const first = points[0];
    const last = points.at(-1);
    return {
      name,
      request: mebibytesOf(requests?.["memory"] ?? 0),
      limit: limits?.["memory"] === undefined ? undefined : mebibytesOf(limits["memory"]),
      usage: first && last && { from: first.at, to: last.at, first: first.used, last: last.used },
      failure: status.reason ?? status.containerStatuses?.[0]?.state?.terminated?.reason,
    };
  });
  if (neighbor === undefined || pod === undefined) throw new Error("the memory view needs two Pods");
  const node = findObject(recorded.start, "nodes", lives[0]?.pod.spec.nodeName ?? "");
  if (node === undefined) throw new Error("the memory view needs a first Pod that has a node");
  return {
    data: { length: run.length, allocatable: mebibytesOf(node.status.allocatable?.["memory"] ?? 0), neighbor, pod },
    facts: {},
    reveal: pod.usage === undefined ? PENDING_REVEAL : pod.usage.to / run.length,
  };
}

function runningOf({ neighbor, pod }: MemoryPicture): Measure {
  return countWhere(
    "podsKeptRunning",
    [neighbor, pod],
    ({ usage, failure }) => usage !== undefined && failure === undefined,
  );
}

function mebibytesOf(quantity: string | number): number {
  return milliValue(quantity) / 1000 / MEBIBYTE;
}
