// Watches a cluster at short intervals, because it remembers only its latest requests and the logs of its present Pods.
import {
  advance,
  type ContainerLog,
  containerLogs,
  type KubernetesObject,
  type Millis,
  objectsIn,
  trafficOf,
  type World,
} from "@workbook/engine";
import { valuesAt } from "../../../checks/goals.ts";
import type { Application } from "../application.ts";
import { SLOW_MILLIS } from "../request-spans.ts";
import type { Tier } from "../shape.ts";
import { diagramOf } from "./diagram.ts";
import { type FailingCall, failingCallsIn } from "./failing-calls.ts";
import { type CustomerRequest, type Failure, locatorOf } from "./locate.ts";

export interface ObservedRequest extends Pick<CustomerRequest, "millis" | "result"> {
  /** When it was sent. */
  readonly at: Millis;
  readonly failure?: Failure;
  /** The call that made it slow. */
  readonly delay?: Failure;
}

export type PodState = "ready" | "unready" | "pending" | "failing";

/** The Pods of each tier from this time on, oldest first. */
export interface PodSample {
  readonly at: Millis;
  readonly tiers: Readonly<Partial<Record<Tier, readonly PodState[]>>>;
  /** Absent if there is none, and in a shape that is measured by requests, each of which has its own `failure`. */
  readonly failingCalls?: readonly FailingCall[];
}

export interface Observer {
  /** Advances the world to `until`, and records what happens on the way. Calls must come in the order of time. */
  readonly watch: (world: World, until: Millis) => World;
  readonly requests: () => readonly ObservedRequest[];
  readonly pods: () => readonly PodSample[];
}

/** Shorter than the life of a Pod that is being deleted. */
const INTERVAL_MILLIS = 2000;
/** A longer wait is sampled less often. */
const SAMPLES_MAX = 200;

export function observerOf(application: Application): Observer {
  const diagram = diagramOf(application);
  const requests = new Map<Millis, CustomerRequest>();
  const logs = new Map<string, ContainerLog>();
  const pods: PodSample[] = [];
  const webStates: { readonly at: Millis; readonly isDown: boolean }[] = [];
  const sample = (world: World): void => {
    for (const request of trafficOf(world, application.customers.name)?.latest ?? [])
      requests.set(request.sentAt, request);
    const presentLogs = containerLogs(world);
    for (const log of presentLogs) logs.set(log.id, log);
    // An API server that cannot start knows no objects, although the Pods run on.
    const isKnown = objectsIn(world, { plural: "namespaces" }).length > 0;
    const known = isKnown ? diagram.tiers : [];
    const web = known.find(({ tier }) => tier === "web");
    if (web !== undefined) webStates.push({ at: world.simulation.now, isDown: !hasReadyEndpoints(world, web) });
    const tiers = Object.fromEntries(known.map((workload) => [workload.tier, podStatesOf(world, workload)]));
    const failingCalls = failingCallsIn(diagram, presentLogs);
    const state = { at: world.simulation.now, tiers, ...(failingCalls.length > 0 && { failingCalls }) };
    if (JSON.stringify(state) !== JSON.stringify({ ...pods.at(-1), at: state.at })) pods.push(state);
  };
  return {
    watch: (start, until) => {
      const interval = Math.max(INTERVAL_MILLIS, Math.ceil((until - start.simulation.now) / SAMPLES_MAX));
      let world = start;
      sample(world);
      while (world.simulation.now < until) {
        world = advance(world, { until: Math.min(until, world.simulation.now + interval) });
        sample(world);
      }
      return world;
    },
    requests: () => {
      // The state may have changed at any time between two samples.
      const isWebDownAt = (time: Millis): boolean =>
        [webStates.findLast(({ at }) => at <= time), webStates.find(({ at }) => at > time)].some(
          (state) => state?.isDown === true,
        );
      const { failureOf, delayOf } = locatorOf(diagram, [...logs.values()], isWebDownAt);
      return [...requests.values()].map((request) => {
        const { sentAt: at, millis, result, isServed } = request;
        if (!isServed) return { at, millis, result, failure: failureOf(request) };
        const delay = millis >= SLOW_MILLIS ? delayOf(request) : undefined;
        return delay === undefined ? { at, millis, result } : { at, millis, result, delay };
      });
    },
    pods: () => pods,
  };
}

function hasReadyEndpoints(world: World, { namespace, name }: Application["workloads"][number]): boolean {
  const slices = objectsIn(world, { plural: "endpointslices", namespace }).filter(
    ({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === name,
  );
  return valuesAt(slices, "*.endpoints.*.conditions.ready").includes(true);
}

/** A CronJob keeps the Pods of its earlier runs, so only its latest counts. */
export function podStatesOf(
  world: World,
  { kind, namespace, name }: Application["workloads"][number],
): readonly PodState[] {
  return objectsIn(world, { plural: "pods", namespace })
    .filter(({ metadata }) => metadata.labels?.["app"] === name && metadata.deletionTimestamp === undefined)
    .map((pod) => ({ created: pod.metadata.creationTimestamp, state: stateOf(pod) }))
    .toSorted((a, b) => Number(a.created > b.created) - Number(a.created < b.created))
    .map(({ state }) => state)
    .slice(kind === "CronJob" ? -1 : 0);
}

function stateOf(pod: KubernetesObject): PodState {
  const conditions = valuesAt(pod, "status.conditions.*") as readonly { type: string; status: string }[];
  if (conditions.some(({ type, status }) => type === "Ready" && status === "True")) return "ready";
  if (valuesAt(pod, "status.phase")[0] === "Succeeded") return "ready";
  if (valuesAt(pod, "spec.nodeName").length === 0) return "pending";
  const reasons = [...valuesAt(pod, "status.containerStatuses.*.state.*.reason"), ...valuesAt(pod, "status.phase")];
  return /Err|BackOff|OOMKilled|Failed/.test(reasons.join()) ? "failing" : "unready";
}
