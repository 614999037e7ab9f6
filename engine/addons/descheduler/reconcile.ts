// Follows kubernetes-sigs/descheduler pkg/descheduler: descheduler.go, evictions/evictions.go; not modeled: leader election, dry runs, eviction in background.
// Choices of this model: the first run comes after one interval, not at once, and the policy is read for each run, not at the start.
import type { Named } from "../../api/object.ts";
import type { ConfigMap, Node, Pod } from "../../api/generated/stored.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import { dateOf } from "../../control-plane/controllers/library/dates.ts";
import {
  DONE,
  recordEvent,
  type ControllerContext,
  type Sync,
  recordNote,
} from "../../control-plane/controllers/library/sync.ts";
import { configMaps } from "../../control-plane/controllers/library/watched.ts";
import type { Explanation } from "../../foundations/kernel/note.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { schedulingWatches, snapshotCluster } from "../cluster-snapshot.ts";
import { evict } from "../evict.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";
import { evictionBlocker } from "./evictor.ts";
import {
  argumentsOf,
  enabledPlugins,
  EXTENSION_POINTS,
  type DeschedulerPolicy,
  POLICY_MAP,
  policyMap,
  type PolicyProfile,
  readPolicy,
} from "./policy.ts";
import type { DeschedulerPlugin, DeschedulerContext } from "./plugin.ts";
import { podLifeTime, removeDuplicates, removePodsHavingTooManyRestarts } from "./single-pods.ts";
import { highNodeUtilization, lowNodeUtilization } from "./utilization.ts";
import {
  removePodsViolatingInterPodAntiAffinity,
  removePodsViolatingNodeAffinity,
  removePodsViolatingNodeTaints,
  removePodsViolatingTopologySpreadConstraint,
} from "./violations.ts";

/** Source: kubernetes/deployment/deployment.yaml: --descheduling-interval 5m. */
export const DESCHEDULING_MILLIS: Millis = 300_000;

const plugins: readonly DeschedulerPlugin[] = [
  removeDuplicates,
  lowNodeUtilization,
  highNodeUtilization,
  removePodsViolatingInterPodAntiAffinity,
  removePodsViolatingNodeAffinity,
  removePodsViolatingNodeTaints,
  removePodsViolatingTopologySpreadConstraint,
  removePodsHavingTooManyRestarts,
  podLifeTime,
];

const NAME = "descheduler";

/** The descheduler's RBAC objects and default policy. */
export function deschedulerManifests(): readonly Manifest[] {
  return [
    ...serviceAccountManifests(NAME, [
      ["get,list,watch", "", "nodes,namespaces,pods,configmaps,persistentvolumes,persistentvolumeclaims"],
      ["create", "", "pods/eviction"],
      ["create,patch,update", "", "events"],
      ["get,list,watch", "storage.k8s.io", "storageclasses"],
      ["get,list", "metrics.k8s.io", "nodes,pods"],
    ]),
    policyMap,
  ];
}

/** Evicts badly placed Pods, so that the scheduler can place their replacements on better nodes. */
export const descheduler: Controller<null> = {
  name: NAME,
  identity: NAME,
  component: "sigs.k8s.io.descheduler",
  workers: 1,
  memory: null,
  watches: [...schedulingWatches<null>(), listen(configMaps)],
  ticks: [{ key: "deschedule", everyMillis: DESCHEDULING_MILLIS, firstMillis: DESCHEDULING_MILLIS }],
  sync: deschedule,
};

function* deschedule(_: string, situation: ControllerContext<null>): Sync {
  const map = situation.lister.get<ConfigMap>(configMaps, `${POLICY_MAP.namespace}/${POLICY_MAP.name}`);
  const policy = readPolicy(map?.data?.["policy.yaml"] ?? "");
  if (typeof policy === "string") {
    yield* recordNote({ reason: "PolicyRefused", facts: { message: policy } });
    return DONE;
  }
  // With a single node, evicted Pods would have nowhere else to go.
  if (snapshotCluster(situation.lister).snapshot.nodes.filter(({ node }) => isReady(node)).length < 2) return DONE;
  const counts = new Map<string, number>();
  for (const point of EXTENSION_POINTS)
    for (const profile of policy.profiles)
      for (const name of enabledPlugins(profile, point)) yield* runPlugin(name, { situation, policy, profile, counts });
  return DONE;
}

function isReady({ status }: Named<Node>): boolean {
  return (status.conditions ?? []).some((condition) => condition.type === "Ready" && condition.status === "True");
}

function* runPlugin(name: string, cycle: DeschedulingCycle): Sync<void> {
  const plugin = plugins.find((candidate) => candidate.name === name);
  if (plugin === undefined)
    yield* recordNote({
      reason: "NotSimulated",
      facts: { command: "descheduler", what: name, message: `not simulated: ${name}` },
    });
  else yield* plugin.run(pluginContext(plugin, cycle));
}

interface DeschedulingCycle {
  readonly situation: ControllerContext<null>;
  readonly policy: DeschedulerPolicy;
  readonly profile: PolicyProfile;
  /** The evictions in this cycle, under the keys `node NAME`, `namespace NAME`, `pod UID` and `all`. */
  readonly counts: Map<string, number>;
}

function pluginContext({ name }: DeschedulerPlugin, cycle: DeschedulingCycle): DeschedulerContext {
  const { situation, profile } = cycle;
  const date = dateOf(situation);
  const evictor = argumentsOf(profile, "DefaultEvictor");
  const evictions = cycle.counts;
  return {
    cluster: snapshotCluster(situation.lister),
    options: argumentsOf(profile, name),
    date,
    isEvictable: (pod) => !evictions.has(podCountKey(pod)) && evictionBlocker(pod, evictor, date) === undefined,
    evict: (pod, explanation) => evictWithinLimits(name, cycle, pod, explanation),
  };
}

function podCountKey({ metadata }: Pod): string {
  return `pod ${metadata.uid}`;
}

function* evictWithinLimits(
  plugin: string,
  cycle: DeschedulingCycle,
  pod: Pod,
  explanation: Explanation,
): Sync<boolean> {
  const { namespace, name } = pod.metadata;
  const { counts, policy } = cycle;
  const node = pod.spec.nodeName ?? "";
  const limits: readonly (readonly [string, number | undefined])[] = [
    [`node ${node}`, policy.maxNoOfPodsToEvictPerNode],
    [`namespace ${namespace}`, policy.maxNoOfPodsToEvictPerNamespace],
    ["all", policy.maxNoOfPodsToEvictTotal],
  ];
  if (limits.some(([key, limit]) => limit !== undefined && (counts.get(key) ?? 0) >= limit)) return false;
  const object = { kind: "Pod", namespace, name };
  yield* recordNote({ reason: "PodDescheduled", object, facts: { plugin, ...explanation } });
  const refusal = yield* evict(pod);
  if (refusal !== undefined) {
    yield* recordNote({ reason: "EvictionRefused", object, facts: { message: refusal } });
    return false;
  }
  for (const [key] of [...limits, [podCountKey(pod)] as const]) counts.set(key, (counts.get(key) ?? 0) + 1);
  const message = `pod evicted from ${node} node by sigs.k8s.io/descheduler`;
  yield* recordEvent({ object: { ...pod, apiVersion: "v1", kind: "Pod" }, type: "Normal", reason: plugin, message });
  return true;
}
