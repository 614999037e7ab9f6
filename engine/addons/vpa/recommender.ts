// Follows kubernetes/autoscaler vertical-pod-autoscaler/pkg/recommender: routines/recommender.go, config/config.go, model/container.go, model/vpa.go;
// not modeled: history of Prometheus, external recommenders, post-processors. The notes in the trace are worded by this model.
import type { Pod } from "../../api/generated/stored.ts";
import { milliValue, wholeValue } from "../../api/quantity.ts";
import { updateRequest } from "../../api-client/requests.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import { dateOf, parseDate, printDate } from "../../control-plane/controllers/library/dates.ts";
import { isSame } from "../../control-plane/controllers/library/edit.ts";
import type { PodMetricsResponse } from "../../control-plane/controllers/hpa/metric-responses.ts";
import {
  DONE,
  isSuccess,
  readMemory,
  updateMemory,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
} from "../../control-plane/controllers/library/sync.ts";
import { plainPods } from "../../control-plane/controllers/library/watched.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { saveCheckpoint, loadCheckpoint } from "./checkpoint.ts";
import { addUsageSample, type UsageHistory, recommend, type UsageSample } from "./estimate.ts";
import {
  autoscalers,
  checkpoints,
  policyOf,
  type Recommendation,
  selectedPods,
  type VerticalPodAutoscaler,
  watchTargets,
} from "./kinds.ts";

/** Source: config/config.go recommender-interval. */
const INTERVAL_MILLIS: Millis = 60_000;
/**
 * How much more memory to assume after an OOM kill. Source: model/aggregations_config.go oom-bump-up-ratio,
 * oom-min-bump-up-bytes.
 */
const OOM_RATIO = 1.2;
const OOM_BYTES_MIN = 100 * 1024 * 1024;

type Memory = SortedMap<string, UsageHistory>;

/** Samples the containers' usage and writes recommended requests to each VPA's status. */
export const vpaRecommender: Controller<Memory> = {
  name: "vpa-recommender",
  identity: "vpa-recommender",
  workers: 1,
  memory: null,
  watches: [listen(autoscalers), listen(checkpoints), listen(plainPods), ...watchTargets<Memory>()],
  ticks: [{ key: "recommend", everyMillis: INTERVAL_MILLIS, firstMillis: INTERVAL_MILLIS }],
  sync: recommendAll,
};

type MetricsByPod = ReadonlyMap<string, NonNullable<PodMetricsResponse["items"]>[number]>;

function* recommendAll(_: string, situation: ControllerContext<Memory>): Sync {
  const vpas = situation.lister.list(autoscalers);
  if (vpas.length === 0) return DONE;
  const response = yield* send({ method: "GET", path: "/apis/metrics.k8s.io/v1beta1/pods" });
  const { items = [] } = isSuccess(response) ? (response.body as PodMetricsResponse) : {};
  const metrics = new Map(
    items.map((item) => {
      const { namespace = "", name } = item.metadata as { readonly namespace?: string; readonly name: string };
      return [`${namespace}/${name}`, item] as const;
    }),
  );
  for (const vpa of vpas) yield* recommendFor(vpa, metrics, situation);
  return DONE;
}

function* recommendFor(
  vpa: VerticalPodAutoscaler,
  metrics: MetricsByPod,
  situation: ControllerContext<Memory>,
): Sync<void> {
  const pods = selectedPods(situation.lister, vpa);
  const names = [...new Set(pods.flatMap(({ spec }) => spec.containers.map(({ name }) => name)))].toSorted();
  const recommendations: Recommendation[] = [];
  for (const name of names) {
    const policy = policyOf(vpa, name);
    const history = yield* recordSamples(vpa, { name, pods, metrics, situation });
    if (history === undefined || policy.mode === "Off") continue;
    recommendations.push(recommend(name, history, { containers: names.length, policy }));
    yield* saveCheckpoint(situation.lister, vpa, { container: name, history });
  }
  yield* writeStatus(vpa, { recommendations, hasPods: pods.length > 0, date: dateOf(situation) });
}

interface Observation {
  readonly name: string;
  readonly pods: readonly Pod[];
  readonly metrics: MetricsByPod;
  readonly situation: ControllerContext<Memory>;
}

/** Adds the current samples to a container's history, and returns that history. */
function* recordSamples(vpa: VerticalPodAutoscaler, observation: Observation): Sync<UsageHistory | undefined> {
  const { name, pods, metrics, situation } = observation;
  const key = `${vpa.metadata.uid}/${name}`;
  let history = get(yield* readMemory<Memory>(), key) ?? loadCheckpoint(situation.lister, vpa, name);
  for (const pod of pods) {
    const usage = usageOf(pod, name, { metrics, history, date: dateOf(situation) });
    if (usage !== undefined) history = addUsageSample(history, usage);
  }
  if (history !== undefined) {
    const updated = history;
    yield* updateMemory<Memory>((memory) => set(memory, key, updated));
  }
  return history;
}

interface SampleContext {
  readonly metrics: MetricsByPod;
  readonly history: UsageHistory | undefined;
  readonly date: number;
}

function usageOf(pod: Pod, name: string, { metrics, history, date }: SampleContext): UsageSample | undefined {
  const item = metrics.get(`${pod.metadata.namespace}/${pod.metadata.name}`);
  const usage = item?.containers.find((container) => container.name === name)?.usage;
  const needed = neededAfterOom(pod, name, history);
  if (usage === undefined && needed === undefined) return undefined;
  const { cpu = "0", memory = "0" } = usage ?? {};
  const memoryBytes = needed ?? wholeValue(memory);
  return { cpuMilli: milliValue(cpu), memoryBytes, requestMilli: milliValue(requestOf(pod, name, "cpu")), date };
}

function requestOf({ spec }: Pod, name: string, resource: string): string {
  return spec.containers.find((container) => container.name === name)?.resources?.requests?.[resource] ?? "0";
}

/** If the container was OOM-killed since the last sample, estimates the memory that it needed. */
function neededAfterOom(pod: Pod, name: string, history: UsageHistory | undefined): number | undefined {
  const terminated = pod.status.containerStatuses?.find((container) => container.name === name)?.lastState?.terminated;
  if (terminated?.reason !== "OOMKilled" || (parseDate(terminated.finishedAt) ?? 0) <= (history?.lastAt ?? 0))
    return undefined;
  const usedBytes = Math.max(wholeValue(requestOf(pod, name, "memory")), history?.peak.bytes ?? 0);
  return Math.max(usedBytes * OOM_RATIO, usedBytes + OOM_BYTES_MIN);
}

function* writeStatus(
  vpa: VerticalPodAutoscaler,
  {
    recommendations,
    hasPods,
    date,
  }: { readonly recommendations: readonly Recommendation[]; readonly hasPods: boolean; readonly date: number },
): Sync<void> {
  const { namespace, name } = vpa.metadata;
  const isProvided = recommendations.length > 0;
  const before = vpa.status?.conditions as readonly Condition[] | undefined;
  const condition = (type: string, status: string, details: object = {}): Condition => {
    const previous = before?.find((existing) => existing.type === type && existing.status === status);
    return { type, status, lastTransitionTime: previous?.lastTransitionTime ?? printDate(date), ...details };
  };
  const noPods = { reason: "NoPodsMatched", message: "No pods match this VPA object" };
  const conditions = [
    ...(hasPods ? [] : [condition("NoPodsMatched", "True", noPods)]),
    condition("RecommendationProvided", isProvided ? "True" : "False", hasPods ? {} : noPods),
  ];
  const status = {
    conditions,
    ...(isProvided ? { recommendation: { containerRecommendations: recommendations } } : {}),
  };
  if (isSame(vpa.status, status)) return;
  const target = { resource: autoscalers.resource, namespace, name, subresource: "status" };
  const body = { ...vpa, apiVersion: "autoscaling.k8s.io/v1", kind: "VerticalPodAutoscaler", status };
  yield* send(updateRequest(target, body));
  const facts = { recommendation: recommendations.map(formatRecommendation).join("; ") };
  yield* recordNote({
    reason: "ResourcesRecommended",
    object: { kind: "VerticalPodAutoscaler", namespace, name },
    facts,
  });
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime: string;
}

function formatRecommendation({ containerName, target }: Recommendation): string {
  return `${containerName} ${Object.entries(target)
    .map(([name, value]) => `${name} ${value}`)
    .join(", ")}`;
}
