// Creates, annotates and scales the ReplicaSets of a Deployment.
// Follows kubernetes v1.36 pkg/controller/deployment/sync.go and util/deployment_util.go.
import type { Deployment, DeploymentCondition, ReplicaSet } from "../../../api/generated/stored.ts";
import { controllerOf, type Named } from "../../../api/object.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { podTemplateHash } from "../../../api/hash.ts";
import { createRequest, updateRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { printDate } from "../library/dates.ts";
import { edit, editMeta } from "../library/edit.ts";
import { controllerReference, isNamespaceTerminating, type OwnerKind } from "../library/pod-control.ts";
import { isSuccess, objectOf, recordEvent, send, type Sync, recordNote, errorMessageOf } from "../library/sync.ts";
import { deployments, replicaSets } from "../library/watched.ts";
import {
  annotatedNumber,
  DESIRED_ANNOTATION,
  desiredOf,
  HASH_LABEL,
  hasTemplateOf,
  HISTORY_ANNOTATION,
  MAX_ANNOTATION,
  maxSurge,
  newSize,
  REVISION_ANNOTATION,
  revisionOf,
  sizeOf,
  splitNewAndOld,
} from "./arithmetic.ts";

export const DEPLOYMENT: OwnerKind = { apiVersion: "apps/v1", kind: "Deployment" };
const REPLICA_SET: OwnerKind = { apiVersion: "apps/v1", kind: "ReplicaSet" };

/** The state of one sync. `deployment` accumulates the changes made so far, like upstream's deep copy. */
export interface Rollout {
  deployment: Deployment;
  readonly sets: readonly ReplicaSet[];
  readonly lister: Lister;
  /** Milliseconds since 1970. */
  readonly date: number;
}

export interface Failure {
  readonly failure: string;
}

export interface Sets {
  readonly newSet: ReplicaSet | undefined;
  readonly oldSets: readonly ReplicaSet[];
}

export function isFailure(value: object | undefined): value is Failure {
  return value !== undefined && "failure" in value;
}

/** Writes the Deployment's status with the resource version that the sync started with. Returns the failure, if any. */
export function* writeDeploymentStatus(rollout: Rollout): Sync<Failure | undefined> {
  const { namespace, name } = rollout.deployment.metadata;
  const target = { resource: deployments.resource, namespace, name, subresource: "status" };
  const response = yield* send(updateRequest(target, { ...DEPLOYMENT, ...rollout.deployment }));
  return isSuccess(response) ? undefined : { failure: errorMessageOf(response) };
}

/** Returns the new and old ReplicaSets, and updates the revision of the new one and of the Deployment if needed. */
export function* findSets(rollout: Rollout, mayCreate: boolean): Sync<Sets | Failure> {
  const { newSet: existing, oldSets } = splitNewAndOld(rollout.deployment, rollout.sets);
  const revision = String(Math.max(0, ...oldSets.map(revisionOf)) + 1);
  if (existing === undefined && !mayCreate) return { newSet: undefined, oldSets };
  const newSet =
    existing === undefined
      ? yield* createSet(rollout, oldSets, revision)
      : yield* syncRevision(rollout, existing, revision);
  return isFailure(newSet) ? newSet : { newSet, oldSets };
}

function* syncRevision(rollout: Rollout, existing: ReplicaSet, revision: string): Sync<ReplicaSet | Failure> {
  const { deployment } = rollout;
  const annotated = withRevision(withAnnotationsOf(deployment, existing), revision);
  const { minReadySeconds } = deployment.spec;
  if (annotated !== existing || (existing.spec.minReadySeconds ?? 0) !== (minReadySeconds ?? 0)) {
    return yield* updateSet({ ...annotated, spec: edit(annotated.spec, { minReadySeconds }) });
  }
  let isChanged = setRevision(rollout, existing.metadata.annotations?.[REVISION_ANNOTATION] ?? "");
  if (hasDeadline(rollout.deployment) && conditionOf(rollout.deployment, "Progressing") === undefined) {
    const message = `Found new replica set "${existing.metadata.name}"`;
    setCondition(rollout, { type: "Progressing", status: "True", reason: "FoundNewReplicaSet", message });
    isChanged = true;
  }
  const failure = isChanged ? yield* writeDeploymentStatus(rollout) : undefined;
  return failure ?? existing;
}

export function* updateSet(set: ReplicaSet): Sync<ReplicaSet | Failure> {
  const { namespace, name } = set.metadata;
  const body = { ...REPLICA_SET, ...set };
  const response = yield* send(updateRequest({ resource: replicaSets.resource, namespace, name }, body));
  return isSuccess(response) ? objectOf<ReplicaSet>(response) : { failure: errorMessageOf(response) };
}

function* createSet(rollout: Rollout, oldSets: readonly ReplicaSet[], revision: string): Sync<ReplicaSet | Failure> {
  const { deployment } = rollout;
  const set = newSetOf(deployment, oldSets, revision);
  const { namespace, name } = set.metadata;
  const response = yield* send(createRequest({ resource: replicaSets.resource, namespace }, set));
  const created = isSuccess(response)
    ? objectOf<ReplicaSet>(response)
    : yield* handleCreateError(rollout, set, response);
  if (isFailure(created)) return created;
  const size = sizeOf(set);
  if (isSuccess(response) && size > 0) yield* recordScaling(deployment, created, { from: 0, to: size });
  let isChanged = setRevision(rollout, revision);
  if (isSuccess(response) && hasDeadline(deployment)) {
    const message = `Created new replica set "${name}"`;
    setCondition(rollout, { type: "Progressing", status: "True", reason: "NewReplicaSetCreated", message });
    isChanged = true;
  }
  const failure = isChanged ? yield* writeDeploymentStatus(rollout) : undefined;
  return failure ?? created;
}

/**
 * Handles a failed create. If the name is taken by the desired ReplicaSet, returns that. If another ReplicaSet has it,
 * counts a hash collision.
 */
function* handleCreateError(
  rollout: Rollout,
  set: Named<ReplicaSet>,
  response: ApiResponse,
): Sync<ReplicaSet | Failure> {
  const { deployment, lister } = rollout;
  const { namespace, name } = set.metadata;
  const error = errorMessageOf(response);
  if (response.code !== 409) {
    return isNamespaceTerminating(response) ? { failure: error } : yield* reportNotCreated(rollout, name, error);
  }
  const found = lister.get(replicaSets, `${namespace}/${name}`);
  if (found === undefined) return { failure: `replicasets.apps "${name}" not found` };
  const isOurs = controllerOf(found)?.uid === deployment.metadata.uid && hasTemplateOf(found, deployment);
  return isOurs ? found : yield* countCollision(rollout, error);
}

function newSetOf(deployment: Deployment, oldSets: readonly ReplicaSet[], revision: string): Named<ReplicaSet> {
  const { namespace, name } = deployment.metadata;
  const { template, selector, minReadySeconds } = deployment.spec;
  const hash = podTemplateHash(template, deployment.status?.collisionCount);
  const labels = { ...template.metadata?.labels, [HASH_LABEL]: hash };
  const blank: Named<ReplicaSet> = {
    ...REPLICA_SET,
    metadata: {
      // Source: deployment_util.go generateReplicaSetName: the name is cut so that the whole fits into 253 characters.
      name: `${name.slice(0, 253 - hash.length - 1)}-${hash}`,
      namespace,
      labels,
      ownerReferences: [controllerReference(deployment, DEPLOYMENT)],
    },
    spec: edit(
      {
        replicas: 0,
        selector: { ...selector, matchLabels: { ...selector.matchLabels, [HASH_LABEL]: hash } },
        template: { ...template, metadata: { ...template.metadata, labels } },
      } as ReplicaSet["spec"],
      { minReadySeconds },
    ),
    status: { replicas: 0 },
  };
  const replicas = newSize(deployment, [...oldSets, blank], 0);
  const annotated = withRevision(withAnnotationsOf(deployment, blank), revision);
  return withReplicasAnnotations(deployment, { ...annotated, spec: { ...annotated.spec, replicas } });
}

function* countCollision(rollout: Rollout, failure: string): Sync<Failure> {
  const { deployment } = rollout;
  const status = { ...deployment.status, collisionCount: (deployment.status?.collisionCount ?? 0) + 1 };
  rollout.deployment = { ...deployment, status };
  yield* writeDeploymentStatus(rollout);
  return { failure };
}

function* reportNotCreated(rollout: Rollout, name: string, error: string): Sync<Failure> {
  const message = `Failed to create new replica set "${name}": ${error}`;
  if (hasDeadline(rollout.deployment)) {
    setCondition(rollout, { type: "Progressing", status: "False", reason: "ReplicaSetCreateError", message });
    yield* writeDeploymentStatus(rollout);
  }
  yield* recordEvent({ object: rollout.deployment, type: "Warning", reason: "ReplicaSetCreateError", message });
  return { failure: error };
}

/** Updates the size and the replica annotations of a ReplicaSet. Records an Event if the size changes. */
export function* scaleSet(rollout: Rollout, set: ReplicaSet, to: number): Sync<ReplicaSet | Failure> {
  const { deployment } = rollout;
  const from = sizeOf(set);
  const resized = withReplicasAnnotations(
    deployment,
    from === to ? set : { ...set, spec: { ...set.spec, replicas: to } },
  );
  if (resized === set) return set;
  const updated = yield* updateSet(resized);
  if (!isFailure(updated) && from !== to) yield* recordScaling(deployment, updated, { from, to });
  return updated;
}

function* recordScaling(
  deployment: Deployment,
  set: ReplicaSet,
  { from, to }: { readonly from: number; readonly to: number },
): Sync<void> {
  const name = set.metadata.name;
  const object = {
    kind: "Deployment",
    namespace: deployment.metadata.namespace,
    name: deployment.metadata.name,
  };
  yield* recordNote({ reason: "ReplicaSetScaled", object, facts: { set: name, from, to } });
  const message = `Scaled ${from < to ? "up" : "down"} replica set ${name} from ${from} to ${to}`;
  yield* recordEvent({ object: deployment, type: "Normal", reason: "ScalingReplicaSet", message });
}

/** Upstream uses the largest int32 to mean "no deadline". */
export function hasDeadline(deployment: Deployment): boolean {
  const { progressDeadlineSeconds } = deployment.spec;
  return progressDeadlineSeconds !== undefined && progressDeadlineSeconds !== 2_147_483_647;
}

export function conditionOf(deployment: Deployment, type: string): DeploymentCondition | undefined {
  return deployment.status?.conditions?.find((condition) => condition.type === type);
}

/** Sets a condition of the Deployment that is being worked on. */
export function setCondition(
  rollout: Rollout,
  condition: { readonly type: string; readonly status: string; readonly reason: string; readonly message: string },
): void {
  const { deployment, date } = rollout;
  const now = printDate(date);
  const conditions = withCondition(deployment.status?.conditions, {
    ...condition,
    lastUpdateTime: now,
    lastTransitionTime: now,
  });
  rollout.deployment = { ...deployment, status: { ...deployment.status, conditions } };
}

/**
 * Adds or replaces a condition, unless its status and reason are unchanged. The transition time changes only with the
 * status.
 */
export function withCondition(
  conditions: readonly DeploymentCondition[] | undefined,
  condition: DeploymentCondition,
): readonly DeploymentCondition[] {
  const previous = conditions?.find((candidate) => candidate.type === condition.type);
  if (previous !== undefined && previous.status === condition.status && previous.reason === condition.reason) {
    return conditions ?? [];
  }
  const others = (conditions ?? []).filter((candidate) => candidate !== previous);
  if (previous === undefined || previous.status !== condition.status) return [...others, condition];
  return [...others, edit(condition, { lastTransitionTime: previous.lastTransitionTime })];
}

function setRevision(rollout: Rollout, revision: string): boolean {
  const { annotations } = rollout.deployment.metadata;
  if (annotations?.[REVISION_ANNOTATION] === revision) return false;
  rollout.deployment = editMeta(rollout.deployment, {
    annotations: { ...annotations, [REVISION_ANNOTATION]: revision },
  });
  return true;
}

/** Source: deployment_util.go annotationsToSkip. */
const ANNOTATIONS_TO_SKIP: readonly string[] = [
  "kubectl.kubernetes.io/last-applied-configuration",
  REVISION_ANNOTATION,
  HISTORY_ANNOTATION,
  DESIRED_ANNOTATION,
  MAX_ANNOTATION,
  "deprecated.deployment.rollback.to",
];

function withAnnotationsOf<Kind extends Named<ReplicaSet>>(deployment: Deployment, set: Kind): Kind {
  const present = set.metadata.annotations ?? {};
  const missing = Object.entries(deployment.metadata.annotations ?? {}).filter(
    ([key, value]) => !ANNOTATIONS_TO_SKIP.includes(key) && present[key] !== value,
  );
  return missing.length === 0 ? set : editMeta(set, { annotations: { ...present, ...Object.fromEntries(missing) } });
}

/** Source: sync.go maxRevHistoryLengthInChars. */
const HISTORY_LENGTH_MAX = 2000;

/** Raises the revision of a ReplicaSet and appends the previous revision to its history. */
function withRevision<Kind extends Named<ReplicaSet>>(set: Kind, revision: string): Kind {
  const annotations = set.metadata.annotations ?? {};
  const previous = annotations[REVISION_ANNOTATION];
  if (previous !== undefined && previous !== "" && !/^\d+$/.test(previous)) return set;
  if (Number(previous ?? "0") >= Number(revision)) return set;
  const next: Record<string, string> = { ...annotations, [REVISION_ANNOTATION]: revision };
  if (previous !== undefined)
    next[HISTORY_ANNOTATION] = appendToHistory(annotations[HISTORY_ANNOTATION] ?? "", previous);
  return editMeta(set, { annotations: next });
}

function appendToHistory(history: string, revision: string): string {
  if (history === "") return revision;
  let revisions: readonly string[] = history.split(",");
  while (revisions.length > 0 && [...revisions, revision].join(",").length > HISTORY_LENGTH_MAX)
    revisions = revisions.slice(1);
  return [...revisions, revision].join(",");
}

/** Annotates a ReplicaSet with the desired and maximum replica counts that its size was computed for. */
function withReplicasAnnotations<Kind extends Named<ReplicaSet>>(deployment: Deployment, set: Kind): Kind {
  const desired = desiredOf(deployment);
  const max = desired + maxSurge(deployment);
  if (annotatedNumber(set, DESIRED_ANNOTATION) === desired && annotatedNumber(set, MAX_ANNOTATION) === max) return set;
  const annotations = {
    ...set.metadata.annotations,
    [DESIRED_ANNOTATION]: String(desired),
    [MAX_ANNOTATION]: String(max),
  };
  return editMeta(set, { annotations });
}
