// After kubernetes v1.36 pkg/controller/disruption/disruption.go; not modelled: pods of custom resources with a scale subresource, the sweep
// of stale DisruptionTarget conditions.
import type {
  Deployment,
  Pod,
  PodDisruptionBudget,
  PodDisruptionBudgetStatus,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from "../../../api/generated/stored.ts";
import { controllerOf, keyOf } from "../../../api/object.ts";
import { scaledValueUp } from "../../../api/int-or-string.ts";
import { updateRequest } from "../../../api-client/requests.ts";
import type { Lister } from "../library/cache.ts";
import { type Controller, listen, ownKey, watch } from "../controller.ts";
import { dateOf, parseDate, printDate } from "../library/dates.ts";
import { edit, isSame } from "../library/edit.ts";
import { isDeleting, isReady } from "../library/pods.ts";
import { goSelector, isEmptySelector, selects } from "../library/selector.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  recordEvent,
  retry,
  send,
  type ControllerContext,
  type Sync,
  errorMessageOf,
} from "../library/sync.ts";
import {
  deployments,
  disruptionBudgets,
  plainPods,
  replicaSets,
  replicationControllers,
  statefulSets,
} from "../library/watched.ts";

/** Source: disruption.go DeletionTimeout: an eviction that has not led to a deletion by then is forgotten. */
export const DELETION_TIMEOUT_MILLIS = 120_000;

/** Counts how many pods may be disrupted. */
export const disruption: Controller<null> = {
  name: "disruption",
  identity: "disruption-controller",
  component: "controllermanager",
  workers: 1,
  memory: null,
  watches: [
    watch(disruptionBudgets, ownKey),
    // If a pod matches several budgets, only one is synced and a warning is recorded. Source: disruption.go
    // getPdbForPod.
    watch(plainPods, ({ key, before, after }, { lister }) => {
      const [chosen, ...others] = budgetsOf(after ?? before, lister);
      const isAmbiguous = after !== undefined && others.length > 0;
      return {
        keys: chosen === undefined ? [] : [chosen, ...(isAmbiguous ? [`${AMBIGUOUS_KEY_PREFIX}${key}`] : [])],
      };
    }),
    listen(replicaSets),
    listen(replicationControllers),
    listen(deployments),
    listen(statefulSets),
  ],
  sync: syncBudget,
};

/**
 * Returns the keys of the budgets that select a pod, oldest first. Upstream iterates over a small Go map, which yields
 * insertion order seven times out of eight.
 */
function budgetsOf(pod: Pod | undefined, lister: Lister): readonly string[] {
  if (pod === undefined) return [];
  return lister
    .list(disruptionBudgets, pod.metadata.namespace)
    .filter((budget) => isSelected(budget, pod))
    .toSorted((one, other) => createdAt(one) - createdAt(other))
    .map(keyOf);
}

function createdAt({ metadata }: PodDisruptionBudget): number {
  return parseDate(metadata.creationTimestamp) ?? 0;
}

/** Marks a queue key that names a pod with several budgets, instead of a budget. */
const AMBIGUOUS_KEY_PREFIX = "several budgets: ";

function* reportAmbiguity(key: string, lister: Lister): Sync {
  const pod = lister.get(plainPods, key);
  const [chosen] = budgetsOf(pod, lister);
  if (pod === undefined || chosen === undefined) return DONE;
  const { namespace, name } = pod.metadata;
  const choice = chosen.slice(chosen.indexOf("/") + 1);
  const message = `Pod "${namespace}"/"${name}" matches multiple PodDisruptionBudgets.  Chose "${choice}" arbitrarily.`;
  yield* recordEvent({ object: pod, type: "Warning", reason: "MultiplePodDisruptionBudgets", message });
  return DONE;
}

function isSelected(budget: PodDisruptionBudget, pod: Pod): boolean {
  const { selector } = budget.spec;
  return selector !== undefined && (isEmptySelector(selector) || selects(selector, pod.metadata.labels));
}

function* syncBudget(key: string, context: ControllerContext<null>): Sync {
  const { lister } = context;
  if (key.startsWith(AMBIGUOUS_KEY_PREFIX))
    return yield* reportAmbiguity(key.slice(AMBIGUOUS_KEY_PREFIX.length), lister);
  const budget = lister.get(disruptionBudgets, key);
  if (budget === undefined) return DONE;
  const selected = lister.list(plainPods, budget.metadata.namespace).filter((pod) => isSelected(budget, pod));
  if (selected.length === 0) {
    yield* recordEvent({ object: budget, type: "Normal", reason: "NoPods", message: "No matching pods found" });
  }
  const counts = countExpected(budget, selected, lister);
  if (typeof counts === "string") {
    const message = `Failed to calculate the number of expected pods: ${counts}`;
    yield* recordEvent({ object: budget, type: "Warning", reason: "CalculateExpectedPodCountFailed", message });
    return yield* writeStatus(budget, failedStatus(budget, counts, context));
  }
  if (counts.hasUnmanagedPods) {
    yield* recordEvent({
      object: budget,
      type: "Warning",
      reason: "UnmanagedPods",
      message: unmanagedPodsMessage(budget),
    });
  }
  const disrupted = disruptedPods(budget, selected, dateOf(context));
  const healthy = selected.filter(
    (pod) => !isDeleting(pod) && disrupted.pods[pod.metadata.name] === undefined && isReady(pod),
  ).length;
  const result = yield* writeStatus(
    budget,
    statusOf(budget, { ...counts, healthy, disrupted: disrupted.pods, situation: context }),
  );
  if (result.kind === "done" && disrupted.recheckMillis !== undefined)
    yield* requeueAfter(key, disrupted.recheckMillis);
  return result;
}

function unmanagedPodsMessage({ spec }: PodDisruptionBudget): string {
  return (
    `Pods selected by this PodDisruptionBudget (selector: ${goSelector(spec.selector)}) were found to be unmanaged. ` +
    "As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. " +
    'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
  );
}

interface ExpectedCounts {
  readonly expected: number;
  readonly desired: number;
  /** Whether the counts depend on controllers although some selected pods have none. */
  readonly hasUnmanagedPods?: boolean;
}

/** Counts the expected pods and how many of them must be healthy. Returns a message on error. */
function countExpected(budget: PodDisruptionBudget, selected: readonly Pod[], lister: Lister): ExpectedCounts | string {
  const { minAvailable, maxUnavailable } = budget.spec;
  const hasUnmanagedPods = selected.some((pod) => controllerOf(pod) === undefined);
  if (maxUnavailable !== undefined) {
    const expected = scaleOf(selected, lister);
    if (typeof expected === "string") return expected;
    const unavailable = scaledValueUp(maxUnavailable, expected);
    const desired = Math.max(0, expected - (typeof unavailable === "number" ? unavailable : 0));
    return { expected, desired, hasUnmanagedPods };
  }
  if (typeof minAvailable === "number") return { expected: selected.length, desired: minAvailable };
  if (minAvailable === undefined) return { expected: selected.length, desired: 0 };
  const expected = scaleOf(selected, lister);
  if (typeof expected === "string") return expected;
  const desired = scaledValueUp(minAvailable, expected);
  return { expected, desired: typeof desired === "number" ? desired : 0, hasUnmanagedPods };
}

function scaleOf(selected: readonly Pod[], lister: Lister): number | string {
  const scales = new Map<string, number>();
  for (const pod of selected) {
    const { name, namespace } = pod.metadata;
    const reference = controllerOf(pod);
    if (reference === undefined) continue;
    const found = controllerScale(`${namespace}/${reference.name}`, reference.kind, lister);
    if (found === undefined) return `found no controllers for pod "${name}"`;
    scales.set(found.uid, found.replicas);
  }
  return [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
}

function controllerScale(
  key: string,
  kind: string,
  lister: Lister,
): { readonly uid: string; readonly replicas: number } | undefined {
  const found = scaledObject(key, kind, lister);
  return found === undefined ? undefined : { uid: found.metadata.uid, replicas: found.spec?.replicas ?? 1 };
}

type ScalableObject = Deployment | ReplicaSet | StatefulSet | ReplicationController;

/** Returns the object that sets the replica count. For a ReplicaSet of a Deployment, that is the Deployment. */
function scaledObject(key: string, kind: string, lister: Lister): ScalableObject | undefined {
  if (kind === "StatefulSet") return lister.get(statefulSets, key);
  if (kind === "ReplicationController") return lister.get(replicationControllers, key);
  const set = kind === "ReplicaSet" ? lister.get(replicaSets, key) : undefined;
  const owner = set === undefined ? undefined : controllerOf(set);
  if (set === undefined || owner?.kind !== "Deployment") return set;
  return lister.get(deployments, `${set.metadata.namespace}/${owner.name}`) ?? set;
}

interface DisruptedPods {
  readonly pods: Readonly<Record<string, string>>;
  readonly recheckMillis: number | undefined;
}

/** Returns the pods whose eviction was granted but whose deletion the controller has not yet seen. */
function disruptedPods(budget: PodDisruptionBudget, selected: readonly Pod[], date: number): DisruptedPods {
  const pods: Record<string, string> = {};
  let recheckMillis: number | undefined;
  const present = budget.status?.disruptedPods ?? {};
  for (const pod of selected) {
    const { name } = pod.metadata;
    const evictedAt = present[name];
    const since = parseDate(evictedAt);
    if (evictedAt === undefined || since === undefined || isDeleting(pod)) continue;
    const remainingMillis = since + DELETION_TIMEOUT_MILLIS - date;
    if (remainingMillis <= 0) continue;
    pods[name] = evictedAt;
    if (recheckMillis === undefined || remainingMillis < recheckMillis) recheckMillis = remainingMillis;
  }
  return { pods, recheckMillis };
}

function statusOf(
  budget: PodDisruptionBudget,
  observed: ExpectedCounts & {
    readonly healthy: number;
    readonly disrupted: Readonly<Record<string, string>>;
    readonly situation: ControllerContext<null>;
  },
): PodDisruptionBudgetStatus {
  const { expected, desired, healthy, disrupted } = observed;
  const allowed = expected <= 0 ? 0 : Math.max(0, healthy - desired);
  const status = {
    ...budget.status,
    observedGeneration: budget.metadata.generation ?? 0,
    disruptionsAllowed: allowed,
    currentHealthy: healthy,
    desiredHealthy: desired,
    expectedPods: expected,
  } as PodDisruptionBudgetStatus;
  const conditionFields = {
    status: allowed > 0 ? "True" : "False",
    reason: allowed > 0 ? "SufficientPods" : "InsufficientPods",
    message: "",
  };
  return edit(status, {
    disruptedPods: Object.keys(disrupted).length === 0 ? undefined : disrupted,
    conditions: conditionsOf(budget, conditionFields, observed.situation),
  });
}

function conditionsOf(
  budget: PodDisruptionBudget,
  conditionFields: { readonly status: string; readonly reason: string; readonly message: string },
  context: ControllerContext<null>,
): PodDisruptionBudgetStatus["conditions"] {
  const conditions = budget.status?.conditions ?? [];
  const previous = conditions.find(({ type }) => type === "DisruptionAllowed");
  const lastTransitionTime =
    previous?.status === conditionFields.status ? previous.lastTransitionTime : printDate(dateOf(context));
  const condition = {
    type: "DisruptionAllowed",
    ...conditionFields,
    observedGeneration: budget.metadata.generation ?? 0,
    lastTransitionTime,
  } as NonNullable<typeof previous>;
  return [...conditions.filter((other) => other !== previous), condition];
}

function failedStatus(
  budget: PodDisruptionBudget,
  message: string,
  context: ControllerContext<null>,
): PodDisruptionBudgetStatus {
  const conditionFields = { status: "False", reason: "SyncFailed", message };
  return edit(
    {
      ...budget.status,
      disruptionsAllowed: 0,
      observedGeneration: budget.metadata.generation ?? 0,
    } as PodDisruptionBudgetStatus,
    { conditions: conditionsOf(budget, conditionFields, context) },
  );
}

function* writeStatus(budget: PodDisruptionBudget, status: PodDisruptionBudgetStatus): Sync {
  if (isSame(budget.status, status)) return DONE;
  const { namespace, name } = budget.metadata;
  const target = { resource: disruptionBudgets.resource, namespace, name, subresource: "status" };
  const body = { ...budget, apiVersion: "policy/v1", kind: "PodDisruptionBudget", status };
  const response = yield* send(updateRequest(target, body));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}
