// Saves and loads the VPA recommender's usage history as VerticalPodAutoscalerCheckpoints.
// Follows kubernetes/autoscaler vertical-pod-autoscaler/pkg/recommender/checkpoint/checkpoint_writer.go, util/histogram.go.
import { createRequest, updateRequest } from "../../api-client/requests.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { parseDate, printDate } from "../../control-plane/controllers/library/dates.ts";
import { send, type Sync } from "../../control-plane/controllers/library/sync.ts";
import type { UsageHistory } from "./estimate.ts";
import type { Histogram } from "./histogram.ts";
import { type VpaCheckpoint, checkpoints, type VerticalPodAutoscaler } from "./kinds.ts";

interface SavedHistogram {
  readonly referenceTimestamp: string;
  readonly bucketWeights: Readonly<Record<string, number>>;
  readonly totalWeight: number;
}

interface CheckpointStatus {
  readonly version: string;
  readonly cpuHistogram: SavedHistogram;
  readonly memoryHistogram: SavedHistogram;
  readonly firstSampleStart: string;
  readonly lastSampleStart: string;
  readonly totalSamplesCount: number;
}

/**
 * Weights are stored as integers, scaled so that the largest has this value. Source: histogram.go MaxCheckpointWeight.
 */
const WEIGHT_MAX = 10_000;

function serializeHistogram({ weights, reference }: Histogram): SavedHistogram {
  const entries = Object.entries(weights);
  const heaviest = entries.reduce((most, [, weight]) => Math.max(most, weight), 0);
  const scaled = entries.map(
    ([bucket, weight]) => [bucket, Math.floor((weight / heaviest) * WEIGHT_MAX + 0.5)] as const,
  );
  return {
    referenceTimestamp: printDate(reference),
    bucketWeights: Object.fromEntries(scaled.filter(([, part]) => part > 0)),
    totalWeight: entries.reduce((sum, [, weight]) => sum + weight, 0),
  };
}

function deserializeHistogram({ bucketWeights, totalWeight, referenceTimestamp }: SavedHistogram): Histogram {
  const entries = Object.entries(bucketWeights);
  const sum = entries.reduce((all, [, part]) => all + part, 0);
  const weights = Object.fromEntries(entries.map(([bucket, part]) => [Number(bucket), (part * totalWeight) / sum]));
  return { weights, reference: parseDate(referenceTimestamp) ?? 0 };
}

function checkpointName({ metadata }: VerticalPodAutoscaler, container: string): string {
  return `${metadata.name}-${container}`;
}

/** Loads a container's usage history from its checkpoint, if there is one. */
export function loadCheckpoint(
  lister: Lister,
  vpa: VerticalPodAutoscaler,
  container: string,
): UsageHistory | undefined {
  const found = lister.get(checkpoints, `${vpa.metadata.namespace}/${checkpointName(vpa, container)}`);
  const saved = found?.status as CheckpointStatus | undefined;
  if (saved === undefined) return undefined;
  return {
    cpu: deserializeHistogram(saved.cpuHistogram),
    memory: deserializeHistogram(saved.memoryHistogram),
    peak: { bytes: 0, until: 0 },
    firstAt: parseDate(saved.firstSampleStart) ?? 0,
    lastAt: parseDate(saved.lastSampleStart) ?? 0,
    samples: saved.totalSamplesCount,
  };
}

/** Creates or updates a container's checkpoint. */
export function* saveCheckpoint(
  lister: Lister,
  vpa: VerticalPodAutoscaler,
  { container, history }: { readonly container: string; readonly history: UsageHistory },
): Sync<void> {
  const { namespace, name: owner } = vpa.metadata;
  const name = checkpointName(vpa, container);
  const status: CheckpointStatus = {
    version: "v3",
    cpuHistogram: serializeHistogram(history.cpu),
    memoryHistogram: serializeHistogram(history.memory),
    firstSampleStart: printDate(history.firstAt),
    lastSampleStart: printDate(history.lastAt),
    totalSamplesCount: history.samples,
  };
  const { resource } = checkpoints;
  const kind = { apiVersion: `${resource.group}/${resource.version}`, kind: checkpoints.kind };
  const spec = { vpaObjectName: owner, containerName: container };
  let checkpoint = lister.get(checkpoints, `${namespace}/${name}`);
  if (checkpoint === undefined) {
    const created = yield* send(
      createRequest({ resource, namespace }, { ...kind, metadata: { name, namespace }, spec }),
    );
    checkpoint = created.code === 201 ? (created.body as VpaCheckpoint) : undefined;
  }
  if (checkpoint === undefined) return;
  yield* send(updateRequest({ resource, namespace, name, subresource: "status" }, { ...checkpoint, ...kind, status }));
}
