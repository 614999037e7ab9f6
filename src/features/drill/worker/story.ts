// Turns the recording of a drill's test run into the data of its picture. The cluster has only the drilled workload.
import { type ClusterView, type PodActivity, type RequestView, viewFacts } from "@workbook/engine";
import type { DrillSentence, ReplayedDrill } from "@workbook/labs";
import type { DrillStory, NodeState, PodState, StoryPod } from "../../../kinds/drill/protocol.ts";
import { type Series, valueAt } from "../../../runtime/protocol/series.ts";
import { type Sample, sampleRun } from "../../../pictures/drawings/reading/samples.ts";
import { executionOf } from "../../../pictures/drawings/reading/execution.ts";

interface Look extends Sample {
  readonly view: ClusterView;
}

export function storyOf({ lab, recording, drawn }: ReplayedDrill): DrillStory {
  const { start } = recording;
  const { samples, origin, length } = sampleRun({ start, execution: executionOf(recording) });
  const looks = samples.map((sample) => ({ ...sample, view: viewFacts.cluster(sample.world) }));
  const last = looks.at(-1)?.view;
  const total = ({ clients }: ClusterView, count: "requests" | "failed"): number =>
    clients.reduce((sum, client) => sum + client[count], 0);
  return {
    length,
    service: last?.services[0]?.name ?? "",
    nodes: start.topology.nodes.map(({ name }) => ({
      name,
      states: changesOf(looks, (look) => nodeStateOf(name, look)),
    })),
    pods: podsOf(looks, origin),
    requests: looks.map(({ at, view }) => [at, [total(view, "requests"), total(view, "failed")]]),
    events: lab.play
      .moves(drawn, start)
      .flatMap(({ atMillis: at, told }) =>
        told === undefined || at > length ? [] : [{ at, told: { id: `story ${told}`, facts: drawn } as DrillSentence }],
      ),
  };
}

function changesOf<Point extends { readonly at: number }, Value>(
  points: readonly Point[],
  read: (point: Point) => Value,
): Series<Value> {
  return points
    .map((point) => [point.at, read(point)] as const)
    .filter(([, value], index, all) => index === 0 || value !== all[index - 1]?.[1]);
}

function nodeStateOf(name: string, { view }: Look): NodeState {
  const node = view.nodes.find((candidate) => candidate.name === name);
  if (node?.isUp === false) return "down";
  return node?.isSchedulable === false ? "draining" : "ready";
}

function podsOf(looks: readonly Look[], origin: number): readonly StoryPod[] {
  const latest = new Map(looks.flatMap(({ pods }) => pods.map(({ pod }) => [pod.metadata.uid, pod] as const)));
  const imagesOf = ({ spec }: PodActivity["pod"]): string =>
    [...spec.containers, ...(spec.initContainers ?? [])].map(({ image }) => image).join();
  const [firstImages] = [...latest.values()].map(imagesOf);
  const requests = requestsByPod(looks, origin);
  return [...latest].map(([uid, pod]) => {
    const { name } = pod.metadata;
    const activityIn = ({ pods }: Look): PodActivity | undefined =>
      pods.find((other) => other.pod.metadata.uid === uid);
    const restarts = changesOf(looks, (look) => activityIn(look)?.pod.status.containerStatuses?.[0]?.restartCount ?? 0);
    const states = changesOf(looks, (look) => podStateOf(activityIn(look), look));
    const endpoint = changesOf(looks, (look) => activityIn(look) !== undefined && isEndpoint(name, look));
    return {
      name,
      node: pod.spec.nodeName,
      isNew: imagesOf(pod) !== firstImages,
      states,
      isEndpoint: endpoint,
      isLosing: lossesOf(requests.get(uid) ?? [], { states, endpoint }, looks.at(-1)?.at ?? 0),
      restarts: restarts.slice(1).flatMap(([at, count]) => (count > 0 ? [at] : [])),
    };
  });
}

function podStateOf(activity: PodActivity | undefined, look: Look): PodState {
  if (activity === undefined) return "absent";
  const { metadata, spec, status } = activity.pod;
  if (spec.nodeName === undefined) return "waiting";
  if (nodeStateOf(spec.nodeName, look) === "down") return "down";
  if (metadata.deletionTimestamp !== undefined) return "stopping";
  const isReady = status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True");
  return isReady === true && activity.container?.state === "serving" ? "serving" : "starting";
}

/** While a Service has no ready endpoint, kube-proxy uses the terminating ones that still serve. */
function isEndpoint(name: string, { view }: Look): boolean {
  const endpoints = view.services[0]?.endpoints ?? [];
  const own = endpoints.find(({ pod }) => pod === name);
  return own !== undefined && (own.isReady || (own.isServing && !endpoints.some(({ isReady }) => isReady)));
}

/** A request belongs to the Pod that had its address last, which may be gone by then. */
function requestsByPod(
  looks: readonly Look[],
  origin: number,
): ReadonlyMap<string | undefined, readonly RequestView[]> {
  const owners = new Map<string | undefined, string | undefined>();
  const requests = new Map<string, RequestView & { readonly uid: string | undefined }>();
  for (const { pods, view } of looks) {
    for (const { pod } of pods) if (pod.status.podIP !== undefined) owners.set(pod.status.podIP, pod.metadata.uid);
    for (const request of view.requests) {
      const uid = requests.get(request.id)?.uid ?? owners.get(request.ip);
      requests.set(request.id, { ...request, at: request.at - origin, uid });
    }
  }
  return Map.groupBy(
    [...requests.values()].toSorted((a, b) => a.at - b.at),
    ({ uid }) => uid,
  );
}

/** Failures that are closer than this, with no success between them, are one loss. */
const LOSS_GAP_MILLIS = 3000;
const LOSS_MILLIS_MIN = 200;

/**
 * The sample has gaps, which grow with the number of Pods. So a loss also goes on while the Pod stays an endpoint, until its next
 * failure or the end of its start.
 */
function lossesOf(
  requests: readonly RequestView[],
  { states, endpoint }: { readonly states: Series<PodState>; readonly endpoint: Series<boolean> },
  length: number,
): Series<boolean> {
  const points = requests.flatMap(({ at, outcome }, index) => {
    if (outcome === "served") return [];
    const next = requests[index + 1];
    const nextChange = (changes: Series<unknown>): number => changes.find(([time]) => time > at)?.[0] ?? length + 1;
    const endpointUntil = valueAt(endpoint, at) === true ? nextChange(endpoint) : at;
    const goesOn =
      next !== undefined && next.outcome !== "served" && next.at < Math.max(endpointUntil, at + LOSS_GAP_MILLIS);
    const startEnd = valueAt(states, at) === "starting" ? Math.min(nextChange(states), endpointUntil) : at;
    const end = Math.min(startEnd > at ? startEnd : at + LOSS_MILLIS_MIN, next?.at ?? Infinity);
    return [{ at, isLosing: true }, ...(goesOn ? [] : [{ at: end, isLosing: false }])];
  });
  return changesOf(points, ({ isLosing }) => isLosing);
}
