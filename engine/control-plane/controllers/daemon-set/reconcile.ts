// After kubernetes v1.36 pkg/controller/daemon/daemon_controller.go, update.go; not modelled: the garbage collection of back-off records.
import type { ControllerRevision, DaemonSet, Node, Pod } from "../../../api/generated/stored.ts";
import { controllerOf, type Draft, keyOf, type Named, type StoredObject } from "../../../api/object.ts";
import { podTemplateHash, revisionData } from "../../../api/hash.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import { get, set as put, type SortedMap } from "../../../foundations/kernel/sorted-map.ts";
import type { Lister } from "../library/cache.ts";
import { claim, type Claimant, ownAndOrphans } from "../library/claim.ts";
import { type Controller, listen, ownKey, type Reaction, watch } from "../controller.ts";
import { dateOf } from "../library/dates.ts";
import { compareStrings, isSame } from "../library/edit.ts";
import {
  areSatisfied,
  expectBoth,
  type Expectations,
  forgetExpectations,
  sawAnyDeletion,
  sawCreation,
} from "../library/expectations.ts";
import {
  controllerReference,
  createInBatches,
  deletePodRequest,
  podFromTemplate,
  recordDeletion,
} from "../library/pod-control.ts";
import { isAvailable, isDeleting, isReady, isTerminal, phaseOf } from "../library/pods.ts";
import { byRevision, createRevision, hasSameData, renumber, truncate } from "../library/revisions.ts";
import { isEmptySelector, selects } from "../library/selector.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  readMemory,
  recordEvent,
  relist,
  updateMemory,
  retry,
  send,
  sendAll,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { controllerRevisions, daemonSets, nodes, pods } from "../library/watched.ts";
import { affinityTo, daemonTolerations, placementOn, targetNode } from "./placement.ts";
import {
  byAge,
  type DaemonPodChanges,
  DAEMON_SET,
  GENERATION_ANNOTATION,
  GENERATION_LABEL,
  HASH_LABEL,
  isUpdated,
  maxSurgeOf,
  replaceBySurge,
  replaceInPlace,
  type DaemonSyncContext,
} from "./plan.ts";
import { writeStatus } from "./status.ts";

interface Memory {
  readonly expectations: Expectations;
  /**
   * The backoff for deleting failed Pods, by DaemonSet and node: the time of the last deletion and the delay after it.
   */
  readonly backoff: SortedMap<string, { readonly at: number; readonly delay: number }>;
}

/** Source: daemon_controller.go BurstReplicas; cmd/kube-controller-manager: failedPodsBackoff 1 s to 15 min. */
const BURST_REPLICAS = 250;
const BACKOFF_MILLIS = 1000;
const BACKOFF_MILLIS_MAX = 900_000;

/** Keeps one pod on every node that fits. */
export const daemonSet: Controller<Memory> = {
  name: "daemon-set",
  identity: "daemon-set-controller",
  component: "daemonset-controller",
  workers: 2,
  memory: { expectations: null, backoff: null },
  waitsForOwnWrites: true,
  watches: [
    watch(daemonSets, (change, { memory }) =>
      change.after === undefined
        ? {
            keys: [change.key],
            memory: { ...memory, expectations: forgetExpectations(memory.expectations, change.key) },
          }
        : ownKey(change),
    ),
    watch(pods, ({ before, after }, situation) => whenPodChanges(before, after, situation)),
    watch(nodes, ({ before, after }, { lister }) => ({ keys: setsOfNode(before, after, lister) })),
    listen(controllerRevisions),
  ],
  sync: syncDaemonSet,
};

function whenPodChanges(
  before: Pod | undefined,
  after: Pod | undefined,
  situation: ControllerContext<Memory>,
): Reaction<Memory> {
  const { lister, memory } = situation;
  const pod = after ?? before;
  const owner = pod === undefined ? undefined : ownerOf(pod, lister);
  if (pod === undefined) return { keys: [] };
  if (owner === undefined) {
    if (controllerOf(pod) !== undefined || after === undefined) return { keys: [] };
    const potentialOwners = lister
      .list(daemonSets, pod.metadata.namespace)
      .filter((candidate) => matches(candidate, pod));
    return { keys: potentialOwners.map(keyOf) };
  }
  const key = keyOf(owner);
  const { expectations } = memory;
  if (after === undefined || isDeleting(after)) {
    return { keys: [key], memory: { ...memory, expectations: sawAnyDeletion(expectations, key) } };
  }
  if (before === undefined) return { keys: [key], memory: { ...memory, expectations: sawCreation(expectations, key) } };
  const minReadySeconds = owner.spec.minReadySeconds ?? 0;
  const hasBecomeReady = minReadySeconds > 0 && !isReady(before) && isReady(after);
  return { keys: hasBecomeReady ? [key, { key, afterMillis: (minReadySeconds + 1) * 1000 }] : [key] };
}

function ownerOf(pod: Pod, lister: Lister): DaemonSet | undefined {
  const reference = controllerOf(pod);
  if (reference?.kind !== "DaemonSet") return undefined;
  const found = lister.get(daemonSets, `${pod.metadata.namespace}/${reference.name}`);
  return found?.metadata.uid === reference.uid ? found : undefined;
}

function matches(candidate: DaemonSet, { metadata }: StoredObject): boolean {
  return selects(candidate.spec.selector, metadata.labels);
}

/**
 * Returns the DaemonSets that a change to a node's labels or taints affects: those that need a Pod there, must remove
 * one, or have misscheduled Pods. A Pod that may stay, although none would be placed there now, triggers no sync.
 * Source: daemon_controller.go syncNodeUpdate.
 */
function setsOfNode(before: Node | undefined, after: Node | undefined, lister: Lister): readonly string[] {
  if (after === undefined) return [];
  const isUnchanged =
    isSame(before?.metadata.labels, after.metadata.labels) && isSame(before?.spec?.taints, after.spec?.taints);
  if (before !== undefined && isUnchanged) return [];
  const { name } = after.metadata;
  return lister
    .list(daemonSets)
    .filter((candidate) => {
      const { shouldRun, mayStay } = placementOn(after, candidate);
      const ownedPods = lister.by(pods, "controller", candidate.metadata.uid);
      const hasPod = ownedPods.some((pod) => pod.spec.nodeName === name);
      return hasPod ? !mayStay || (candidate.status?.numberMisscheduled ?? 0) > 0 : shouldRun;
    })
    .map(keyOf);
}

function* syncDaemonSet(key: string, situation: ControllerContext<Memory>): Sync {
  const { lister } = situation;
  const set = lister.get(daemonSets, key);
  if (set === undefined || isDeleting(set)) return DONE;
  if (isEmptySelector(set.spec.selector)) {
    const message = "This daemon set is selecting all pods. A non-empty selector is required.";
    yield* recordEvent({ object: set, type: "Warning", reason: "SelectingAll", message });
    return DONE;
  }
  const history = yield* findHistory(set, lister);
  if ("failure" in history) return retry(history.failure);
  const hash = history.current.metadata.labels?.[HASH_LABEL] ?? "";
  const context: DaemonSyncContext = {
    key,
    set,
    hash,
    allNodes: lister.list(nodes),
    date: dateOf(situation),
    now: situation.now,
  };
  const isSatisfied = areSatisfied((yield* readMemory<Memory>()).expectations, key, situation.now);
  const failure = isSatisfied ? yield* updateDaemonSet(context, history.old) : undefined;
  const statusError = yield* writeStatus(context, isSatisfied, yield* podsByNode(context));
  const error = failure ?? statusError;
  return error === undefined ? DONE : retry(error);
}

interface History {
  readonly current: ControllerRevision;
  readonly old: readonly ControllerRevision[];
}

function* findHistory(set: DaemonSet, lister: Lister): Sync<History | { readonly failure: string }> {
  const data = revisionData(set.spec.template);
  const { name, namespace, annotations } = set.metadata;
  const hash = podTemplateHash(set.spec.template, set.status?.collisionCount);
  const { objects: all, failure } = yield* claim<ControllerRevision>(
    { ...claimantOf(set), claimed: controllerRevisions as never },
    ownAndOrphans(controllerRevisions, set, lister),
  );
  if (failure !== undefined) return { failure };
  const desired = {
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels: { ...set.spec.template.metadata?.labels, [HASH_LABEL]: hash },
      ...(annotations === undefined ? {} : { annotations }),
      ownerReferences: [controllerReference(set, DAEMON_SET)],
    },
    data,
  } as unknown as Named<ControllerRevision>;
  const current = all
    .filter((revision) => hasSameData(revision, desired))
    .toSorted(byRevision)
    .at(-1);
  const old = all.filter((revision) => !hasSameData(revision, desired));
  const number = Math.max(0, ...old.map(({ revision }) => revision)) + 1;
  if (current !== undefined) {
    const latest = current.revision < number ? yield* renumber(current, number) : current;
    return "failure" in latest ? latest : { current: latest, old };
  }
  const created = yield* createRevision(namespace, { ...desired, revision: number });
  if (created !== "collides") return "failure" in created ? created : { current: created, old };
  const status = { ...set.status, collisionCount: (set.status?.collisionCount ?? 0) + 1 };
  const target = { resource: daemonSets.resource, namespace, name, subresource: "status" };
  yield* send(updateRequest(target, { ...DAEMON_SET, ...set, status }));
  return { failure: `the name ${name}-${hash} is taken` };
}

function claimantOf(set: DaemonSet): Omit<Claimant, "claimed"> {
  return {
    owner: set,
    ownerKind: DAEMON_SET,
    ownerWatched: daemonSets as never,
    matches: (object) => matches(set, object),
  };
}

/** Groups the current daemon Pods by node, skipping finished Pods that are being deleted. */
function* podsByNode(context: DaemonSyncContext): Sync<ReadonlyMap<string, readonly Pod[]>> {
  const { set } = context;
  const lister = yield* relist();
  const claimed = yield* claim<Pod>({ ...claimantOf(set), claimed: pods as never }, ownAndOrphans(pods, set, lister));
  const found = new Map<string, Pod[]>();
  for (const pod of claimed.objects) {
    if (isTerminal(pod) && isDeleting(pod)) continue;
    const node = targetNode(pod);
    found.set(node, [...(found.get(node) ?? []), pod]);
  }
  return found;
}

function* updateDaemonSet(context: DaemonSyncContext, old: readonly ControllerRevision[]): Sync<string | undefined> {
  const { key, set } = context;
  const failure = yield* manage(context, yield* podsByNode(context));
  if (failure !== undefined) return failure;
  const isSatisfied = areSatisfied((yield* readMemory<Memory>()).expectations, key, context.now);
  if (isSatisfied && set.spec.updateStrategy?.type !== "OnDelete") {
    const rolloutError = yield* rollingUpdate(context, yield* podsByNode(context));
    if (rolloutError !== undefined) return rolloutError;
  }
  const live = new Set<string>();
  for (const all of (yield* podsByNode(context)).values()) {
    for (const { metadata } of all) live.add(`${set.metadata.name}-${metadata.labels?.[HASH_LABEL] ?? ""}`);
  }
  return yield* truncate(old, live, set.spec.revisionHistoryLimit ?? 10);
}

/** Ensures a Pod on every node that should have one, and none elsewhere. */
function* manage(
  context: DaemonSyncContext,
  nodeToPods: ReadonlyMap<string, readonly Pod[]>,
): Sync<string | undefined> {
  const changes: DaemonPodChanges = { create: [], remove: [] };
  for (const node of context.allNodes) {
    const { name } = node.metadata;
    const here = nodeToPods.get(name);
    const { shouldRun, mayStay } = placementOn(node, context.set);
    if (shouldRun && here === undefined) changes.create.push(name);
    else if (mayStay) yield* planNodeCleanup(context, { node: name, here: here ?? [], shouldRun }, changes);
    else changes.remove.push(...(here ?? []).filter((pod) => !isDeleting(pod)));
  }
  const known = new Set(context.allNodes.map(({ metadata }) => metadata.name));
  for (const [node, here] of nodeToPods) {
    if (!known.has(node))
      changes.remove.push(...here.filter((pod) => (pod.spec.nodeName ?? "") === "" && !isDeleting(pod)));
  }
  return yield* applyChanges(context, changes);
}

/** Plans the deletion of a node's finished and surplus Pods. */
function* planNodeCleanup(
  context: DaemonSyncContext,
  target: { readonly node: string; readonly here: readonly Pod[]; readonly shouldRun: boolean },
  changes: DaemonPodChanges,
): Sync<void> {
  const running: Pod[] = [];
  for (const pod of target.here) {
    if (isDeleting(pod)) continue;
    if (!isTerminal(pod)) running.push(pod);
    else if (yield* mayKill(context, target.node, pod)) changes.remove.push(pod);
  }
  running.sort(byAge);
  if (maxSurgeOf(context) === 0) {
    changes.remove.push(...running.slice(1));
    return;
  }
  if (running.length === 0 && target.shouldRun) changes.create.push(target.node);
  if (running.length <= 1) return;
  const isNew = (pod: Pod): boolean => isUpdated(context, pod);
  const newest = running.find(isNew);
  const oldest = running.find((pod) => !isNew(pod));
  changes.remove.push(...running.filter((pod) => pod !== newest && pod !== oldest));
  if (newest === undefined || oldest === undefined) return;
  if (!isReady(oldest) || isAvailable(newest, context.set.spec.minReadySeconds ?? 0, context.date))
    changes.remove.push(oldest);
}

/** Failed Pods are deleted with a backoff, to avoid a hot loop with a kubelet that keeps rejecting them. */
function* mayKill(context: DaemonSyncContext, node: string, pod: Pod): Sync<boolean> {
  const { key, set, now } = context;
  const { namespace, name } = pod.metadata;
  if (phaseOf(pod) === "Succeeded") {
    const message = `Found succeeded daemon pod ${namespace}/${name} on node ${node}, will try to delete it`;
    yield* recordEvent({ object: set, type: "Normal", reason: "SucceededDaemonPod", message });
    return true;
  }
  const id = `${key} ${node}`;
  const previous = get((yield* readMemory<Memory>()).backoff, id);
  // Source: client-go util/flowcontrol Backoff: what is older than twice the longest delay is forgotten.
  const isFresh = previous !== undefined && now - previous.at <= 2 * BACKOFF_MILLIS_MAX;
  if (isFresh && now - previous.at < previous.delay) {
    yield* requeueAfter(key, previous.delay);
    return false;
  }
  const delay = isFresh ? Math.min(BACKOFF_MILLIS_MAX, previous.delay * 2) : BACKOFF_MILLIS;
  yield* updateMemory<Memory>((memory) => ({ ...memory, backoff: put(memory.backoff, id, { at: now, delay }) }));
  const message = `Found failed daemon pod ${namespace}/${name} on node ${node}, will try to kill it`;
  yield* recordEvent({ object: set, type: "Warning", reason: "FailedDaemonPod", message });
  return true;
}

function* applyChanges(context: DaemonSyncContext, changes: DaemonPodChanges): Sync<string | undefined> {
  const { key, set, now } = context;
  const create = changes.create.slice(0, BURST_REPLICAS);
  const victims = changes.remove.slice(0, BURST_REPLICAS);
  if (create.length + victims.length > 0) {
    const facts = { create: create.length, remove: victims.length };
    yield* recordNote({
      reason: "DaemonPodsPlanned",
      object: { kind: "DaemonSet", name: set.metadata.name },
      facts,
    });
  }
  const desired = { creations: create.length, deletions: victims.length, now };
  yield* changeExpectations((expectations) => expectBoth(expectations, key, desired));
  const { created, failure } = yield* createInBatches(
    set,
    create.map((node) => podFor(context, node)),
  );
  const notCreated = create.length - created;
  if (notCreated > 0) yield* changeExpectations((expectations) => sawCreation(expectations, key, notCreated));
  let error = failure;
  for (const [index, response] of (yield* sendAll(victims.map(deletePodRequest))).entries()) {
    const pod = victims[index];
    if (pod === undefined) continue;
    yield* recordDeletion(set, pod, response);
    if (isSuccess(response)) continue;
    yield* changeExpectations((expectations) => sawAnyDeletion(expectations, key));
    if (response.code !== 404) error ??= errorMessageOf(response);
  }
  return error;
}

function* changeExpectations(change: (expectations: Expectations) => Expectations): Sync<void> {
  yield* updateMemory<Memory>((memory) => ({ ...memory, expectations: change(memory.expectations) }));
}

function podFor({ set, hash }: DaemonSyncContext, node: string): Draft<Pod> {
  const pod = podFromTemplate(set.spec.template, set, controllerReference(set, DAEMON_SET));
  const generation = set.metadata.annotations?.[GENERATION_ANNOTATION];
  const generationLabel = generation === undefined ? {} : { [GENERATION_LABEL]: generation };
  return {
    ...pod,
    metadata: { ...pod.metadata, labels: { ...pod.metadata.labels, ...generationLabel, [HASH_LABEL]: hash } },
    spec: { ...pod.spec, affinity: affinityTo(node, pod.spec.affinity), tolerations: daemonTolerations(pod.spec) },
  };
}

function* rollingUpdate(
  context: DaemonSyncContext,
  nodeToPods: ReadonlyMap<string, readonly Pod[]>,
): Sync<string | undefined> {
  const ordered = [...nodeToPods].toSorted(([one], [other]) => compareStrings(one, other));
  const changes = maxSurgeOf(context) === 0 ? replaceInPlace(context, ordered) : replaceBySurge(context, ordered);
  return yield* applyChanges(context, changes);
}
