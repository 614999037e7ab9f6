// The cluster autoscaler's main loop. Follows kubernetes/autoscaler cluster-autoscaler: core/static_autoscaler.go,
// core/scaleup/orchestrator/executor.go, core/scaledown/actuation/actuator.go,
// processors/status/eventing_scale_up_processor.go.
// Not modeled: backoff of failing groups, the status text in the ConfigMap, the delay after a deletion. Unneeded nodes
// are tainted at once, whereas upstream waits for a cooldown after scaling.
import type { Node, Pod, PodDisruptionBudget } from "../../api/generated/stored.ts";
import { patchRequest } from "../../api-client/requests.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import { dateOf } from "../../control-plane/controllers/library/dates.ts";
import { swapTaints } from "../../control-plane/controllers/library/node-taints.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  readMemory,
  recordEvent,
  updateMemory,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { configMaps, disruptionBudgets, nodes, podsByNode } from "../../control-plane/controllers/library/watched.ts";
import type { Note } from "../../foundations/kernel/note.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { fromEntries, get, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { schedulingWatches, snapshotCluster } from "../cluster-snapshot.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";
import { type NodeGroup, machineManifests, machines, machineSets } from "../machines/kinds.ts";
import { deleteNode } from "./delete-node.ts";
import { type AutoscalerNodeGroup, listNodeGroups } from "./groups.ts";
import { type AutoscalerOptions, DEFAULT_OPTIONS, SCAN_MILLIS } from "./options.ts";
import {
  bestExpansion,
  type ExpansionOption,
  estimateScaleUp,
  type ScaleUpEstimate,
  formatRefusals,
} from "./scale-up.ts";
import { recordGroupEvent, statusMap } from "./status-map.ts";
import {
  DELETION_CANDIDATE,
  isBeingDeleted,
  evaluateNodes,
  utilizationPercent,
  TO_BE_DELETED,
  type ScaleDownVerdict,
} from "./scale-down.ts";

const NAME = "cluster-autoscaler";

export interface AutoscalerSettings {
  readonly nodeGroups?: readonly NodeGroup[];
  readonly autoscaler?: AutoscalerOptions;
}

/** The autoscaler's RBAC objects and status ConfigMap, and the topology's node groups. */
export function autoscalerManifests(settings: unknown): readonly Manifest[] {
  return [
    ...serviceAccountManifests(NAME, [
      ["get,list,watch,patch,update", "", "nodes"],
      ["get,list,watch", "", "pods,namespaces,persistentvolumes,persistentvolumeclaims"],
      ["create", "", "pods/eviction"],
      ["create,patch,update", "", "events"],
      ["get,list,watch,create,update", "", "configmaps"],
      ["get,list,watch", "policy", "poddisruptionbudgets"],
      ["get,list,watch", "storage.k8s.io", "storageclasses"],
      ["get,list,watch,patch,update", "cluster.x-k8s.io", "machines,machinesets,machinesets/scale"],
    ]),
    statusMap,
    ...machineManifests((settings as AutoscalerSettings).nodeGroups ?? []),
  ];
}

interface Memory {
  /** Since when each node has been unneeded. */
  readonly unneeded: SortedMap<string, Millis>;
  /** The last verdict traced for each node, as JSON, so that only changes are traced. */
  readonly lastVerdicts: SortedMap<string, string>;
  /** The time of the last scale-up. */
  readonly grewAt: Millis | undefined;
  /** True until the first scan has restored `unneeded` from the nodes' taints. */
  readonly isFirst: boolean;
}

/** Adds nodes for unschedulable Pods, and removes unneeded nodes. */
export const clusterAutoscaler: Controller<Memory> = {
  name: NAME,
  identity: NAME,
  workers: 10,
  memory: { unneeded: null, lastVerdicts: null, grewAt: undefined, isFirst: true },
  watches: [
    ...schedulingWatches<Memory>(),
    listen(disruptionBudgets),
    listen(configMaps),
    listen(machines),
    listen(machineSets),
  ],
  ticks: [{ key: "scan", everyMillis: SCAN_MILLIS }],
  sync: (key, situation) => (key === "scan" ? scan(situation) : deleteNode(key, situation)),
};

function* scan(situation: ControllerContext<Memory>): Sync {
  const { lister, now } = situation;
  const { autoscaler = {} } = situation.settings as AutoscalerSettings;
  const options = { ...DEFAULT_OPTIONS, ...autoscaler };
  const groups = listNodeGroups(lister);
  if (situation.memory.isFirst) yield* recoverFromTaints(groups, situation);
  const estimate = estimateScaleUp(lister.list(podsByNode), snapshotCluster(lister), groups);
  if (estimate.pending.length > 0 && (yield* scaleUp(estimate, options, now))) return DONE;
  const verdicts = evaluateNodes({
    cluster: snapshotCluster(lister),
    groups,
    budgets: lister.list<PodDisruptionBudget>(disruptionBudgets),
    options,
  });
  const unneeded = yield* markUnneededNodes(groups, verdicts, situation);
  const { grewAt } = yield* readMemory<Memory>();
  if (grewAt !== undefined && now < grewAt + options.delayAfterAddMillis) return DONE;
  const removable = groups.flatMap((group) =>
    removableNodes(group, { verdicts, unneeded, since: now - options.unneededMillis }),
  );
  yield* scaleDown(removable, situation);
  return DONE;
}

/** After a restart, reads from the taints since when each node was unneeded, and cancels interrupted deletions. */
function* recoverFromTaints(
  groups: readonly AutoscalerNodeGroup[],
  { epochMillis }: ControllerContext<Memory>,
): Sync<void> {
  const unneededSince: (readonly [string, Millis])[] = [];
  for (const node of groups.flatMap((group) => group.nodes)) {
    const candidate = (node.spec.taints ?? []).find(({ key }) => key === DELETION_CANDIDATE);
    if (candidate !== undefined)
      unneededSince.push([node.metadata.name, Number(candidate.value ?? 0) * 1000 - epochMillis]);
    if (isBeingDeleted(node))
      yield* swapTaints(node, { add: [], remove: [{ key: TO_BE_DELETED, effect: "NoSchedule" }] });
  }
  yield* updateMemory<Memory>((memory) => ({ ...memory, unneeded: fromEntries(unneededSince), isFirst: false }));
}

function withTypeMeta(pod: Pod): Pod {
  return { ...pod, apiVersion: "v1", kind: "Pod" };
}

/** Grows the best group. Returns false if no group can help. */
function* scaleUp(
  { pending, expansions, refusals }: ScaleUpEstimate,
  options: Required<AutoscalerOptions>,
  now: Millis,
): Sync<boolean> {
  const option = bestExpansion(expansions, options.expander);
  if (option === undefined) {
    for (const { key, pod } of pending) {
      const message = `pod didn't trigger scale-up: ${formatRefusals(refusals.get(key) ?? [])}`;
      yield* recordEvent({ object: withTypeMeta(pod), type: "Normal", reason: "NotTriggerScaleUp", message });
    }
    return false;
  }
  const { group, count, pods } = option;
  const size = Math.min(group.size + count, group.max);
  const sizes = `${size} instead of ${group.size} (max: ${group.max})`;
  yield* traceScaleUp(option, expansions.length, size);
  yield* recordGroupEvent("ScaledUpGroup", `Scale-up: setting group ${group.id} size to ${sizes}`);
  const error = yield* resize(group, size);
  if (error !== undefined) {
    const message = `Scale-up failed for group ${group.id}: ${error}`;
    yield* recordEvent({ object: statusMap, type: "Warning", reason: "FailedToScaleUpGroup", message });
    return true;
  }
  yield* updateMemory<Memory>((memory) => ({ ...memory, grewAt: now }));
  yield* recordGroupEvent("ScaledUpGroup", `Scale-up: group ${group.id} size set to ${sizes}`);
  const message = `pod triggered scale-up: [{${group.id} ${group.size}->${size} (max: ${group.max})}]`;
  for (const { pod } of pods)
    yield* recordEvent({ object: withTypeMeta(pod), type: "Normal", reason: "TriggeredScaleUp", message });
  return true;
}

function* traceScaleUp({ group, pods }: ExpansionOption, options: number, size: number): Sync<void> {
  const { name, namespace } = group.set.metadata;
  const facts = { pods: pods.length, from: group.size, to: size, options };
  yield* recordNote({ reason: "GroupGrows", object: { kind: "MachineSet", namespace, name }, facts });
}

function* resize({ set }: AutoscalerNodeGroup, replicas: number): Sync<string | undefined> {
  const { name, namespace } = set.metadata;
  const target = { resource: machineSets.resource, namespace, name };
  const response = yield* send(patchRequest(target, { dialect: "merge", body: { spec: { replicas } } }));
  return isSuccess(response) ? undefined : errorMessageOf(response);
}

/** Notes since when nodes have been unneeded, and puts a soft taint on them, so that new pods go elsewhere if they can. */
function* markUnneededNodes(
  groups: readonly AutoscalerNodeGroup[],
  verdicts: ReadonlyMap<string, ScaleDownVerdict>,
  situation: ControllerContext<Memory>,
): Sync<SortedMap<string, Millis>> {
  const { now } = situation;
  const memory = yield* readMemory<Memory>();
  const unneeded = fromEntries(
    [...verdicts].flatMap(([name, { kind }]): readonly (readonly [string, Millis])[] =>
      kind === "unneeded" ? [[name, get(memory.unneeded, name) ?? now]] : [],
    ),
  );
  const tracedVerdicts = fromEntries(
    [...verdicts].map(([name, verdict]) => [name, JSON.stringify(factsOf(verdict))] as const),
  );
  yield* updateMemory<Memory>((previous) => ({ ...previous, unneeded, lastVerdicts: tracedVerdicts }));
  for (const node of groups.flatMap((group) => group.nodes)) {
    const name = node.metadata.name;
    const verdict = verdicts.get(name);
    if (verdict === undefined || get(memory.lastVerdicts, name) === JSON.stringify(factsOf(verdict))) continue;
    const reason = verdict.kind === "unneeded" ? "NodeUnneeded" : "NodeNeeded";
    yield* recordNote({ reason, object: { kind: "Node", name }, facts: factsOf(verdict) });
    yield* updateSoftTaint(node, verdict, dateOf(situation));
  }
  return unneeded;
}

function factsOf(verdict: ScaleDownVerdict): NonNullable<Note["facts"]> {
  if (verdict.kind === "needed") return verdict.explanation;
  return { percent: utilizationPercent(verdict.shares), pods: verdict.movers.length };
}

function* updateSoftTaint(node: Node, { kind }: ScaleDownVerdict, date: number): Sync<void> {
  const taint = { key: DELETION_CANDIDATE, effect: "PreferNoSchedule" } as const;
  const isMarked = (node.spec.taints ?? []).some(({ key }) => key === DELETION_CANDIDATE);
  if (kind === "unneeded" && !isMarked)
    yield* swapTaints(node, { add: [{ ...taint, value: String(Math.trunc(date / 1000)) }], remove: [] });
  if (kind === "needed" && isMarked) yield* swapTaints(node, { add: [], remove: [taint] });
}

interface RemovableNode {
  readonly node: Node;
  readonly verdict: Extract<ScaleDownVerdict, { readonly kind: "unneeded" }>;
}

/** The nodes that have been unneeded for long enough, as many as the group can lose. */
function removableNodes(
  group: AutoscalerNodeGroup,
  scanResult: {
    readonly verdicts: ReadonlyMap<string, ScaleDownVerdict>;
    readonly unneeded: SortedMap<string, Millis>;
    readonly since: Millis;
  },
): readonly RemovableNode[] {
  const leaving = group.nodes.filter(isBeingDeleted).length;
  const removable = group.nodes.flatMap((node): readonly RemovableNode[] => {
    const name = node.metadata.name;
    const verdict = scanResult.verdicts.get(name);
    const unneededSince = get(scanResult.unneeded, name);
    return verdict?.kind === "unneeded" && unneededSince !== undefined && unneededSince <= scanResult.since
      ? [{ node, verdict }]
      : [];
  });
  return removable.slice(0, Math.max(group.size - leaving - group.min, 0));
}

/** Source: config/flags/flags.go max-scale-down-parallelism. */
const EMPTY_NODES_PER_SCAN_MAX = 10;

/** Removes empty nodes in parallel, and drains other nodes one at a time. */
function* scaleDown(removable: readonly RemovableNode[], situation: ControllerContext<Memory>): Sync<void> {
  const empty = removable.filter(({ verdict }) => verdict.movers.length === 0).slice(0, EMPTY_NODES_PER_SCAN_MAX);
  const isDraining = situation.lister.list<Node>(nodes).some(isBeingDeleted);
  const drained = empty.length > 0 || isDraining ? [] : removable.slice(0, 1);
  for (const { node, verdict } of [...empty, ...drained]) {
    const { name } = node.metadata;
    const value = String(Math.trunc(dateOf(situation) / 1000));
    const error = yield* swapTaints(node, { add: [{ key: TO_BE_DELETED, value, effect: "NoSchedule" }], remove: [] });
    if (error !== undefined) continue;
    const pods = verdict.movers.map(({ metadata }) => metadata.name).join(",");
    const { cpu, memory } = verdict.shares;
    // Go's format for upstream's struct: CPU, memory, GPU, the dominant resource and its utilization.
    const utilization = `{${cpu} ${memory} 0 ${cpu > memory ? "cpu" : "memory"} ${Math.max(cpu, memory)}}`;
    if (verdict.movers.length === 0)
      yield* recordGroupEvent("ScaleDownEmpty", `Scale-down: removing empty node "${name}"`);
    else
      yield* recordGroupEvent(
        "ScaleDown",
        `Scale-down: removing node ${name}, utilization: ${utilization}, pods to reschedule: ${pods}`,
      );
    yield* requeueAfter(name, 0);
  }
}
