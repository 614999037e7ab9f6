// After kubernetes v1.36 pkg/controller/namespace namespace_controller.go, deletion/namespaced_resources_deleter.go,
// deletion/status_condition_utils.go.
import type { APIService, Namespace, NamespaceCondition, Pod } from "../../../api/generated/stored.ts";
import type { StoredObject } from "../../../api/object.ts";
import { builtInKinds } from "../../../api/resource-kind.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import { getRequest, pathOf, type Resource, type Target, updateRequest } from "../../../api-client/requests.ts";
import { type Controller, watch } from "../controller.ts";
import { dateOf, parseDate, printDate } from "../library/dates.ts";
import { isDeleting, isTerminal } from "../library/pods.ts";
import {
  requeueAfter,
  DONE,
  isSuccess,
  objectOf,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../library/sync.ts";
import { namespaces } from "../library/watched.ts";

/** Source: namespace_controller.go namespaceDeletionGracePeriod: admission in other API servers must have seen the deletion. */
export const GRACE_MILLIS = 5000;

/** Empties namespaces that are being deleted, pods first. */
export const namespace: Controller<null> = {
  name: "namespace",
  identity: "namespace-controller",
  workers: 10,
  // Source: namespace_controller.go nsControllerRateLimiter.
  backOff: { firstMillis: 5, lastMillis: 60_000 },
  // Source: cmd/kube-controller-manager/app/core.go: QPS times 20, burst times 100.
  rateFactor: 20,
  memory: null,
  watches: [
    watch(namespaces, ({ after, key }) => ({
      keys: after !== undefined && isDeleting(after) ? [{ key, afterMillis: GRACE_MILLIS }] : [],
    })),
  ],
  sync: syncNamespace,
};

function* syncNamespace(key: string, situation: ControllerContext<null>): Sync {
  const target = { resource: namespaces.resource, name: key };
  const found = yield* send(getRequest(target));
  if (found.code === 404) return DONE;
  if (!isSuccess(found)) return retry(errorMessageOf(found));
  const namespaceObject = objectOf<Namespace>(found);
  if (!isDeleting(namespaceObject) || (namespaceObject.spec?.finalizers ?? []).length === 0) return DONE;
  const progress = yield* deleteAllContent(namespaceObject, situation);
  if (progress.failure !== undefined) return retry(progress.failure);
  if (progress.seconds > 0) {
    yield* requeueAfter(key, (Math.floor(progress.seconds / 2) + 1) * 1000);
    return DONE;
  }
  if (progress.remaining > 0) return retry("some resources remain");
  const finalizers = (namespaceObject.spec?.finalizers ?? []).filter((finalizer) => finalizer !== "kubernetes");
  const body = { ...progress.namespaceObject, spec: { ...progress.namespaceObject.spec, finalizers } };
  const response = yield* send(updateRequest({ ...target, subresource: "finalize" }, body));
  yield* recordNote({ reason: "NamespaceFinalized", object: { kind: "Namespace", name: key } });
  return isSuccess(response) || response.code === 404 ? DONE : retry(errorMessageOf(response));
}

interface DeletionProgress {
  readonly namespaceObject: Namespace;
  readonly seconds: number;
  readonly remaining: number;
  readonly failure: string | undefined;
}

interface RemainingContent {
  readonly resource: Resource;
  readonly count: number;
  readonly seconds: number;
  readonly finalizers: Readonly<Record<string, number>>;
  readonly failure: string | undefined;
}

const PODS: Resource = { group: "", version: "v1", plural: "pods" };

function* deleteAllContent(namespaceObject: Namespace, situation: ControllerContext<null>): Sync<DeletionProgress> {
  const name = namespaceObject.metadata.name;
  const since = Math.max(0, (dateOf(situation) - (parseDate(namespaceObject.metadata.deletionTimestamp) ?? 0)) / 1000);
  const undiscovered = yield* unavailableApis();
  const pods = yield* deleteAll(PODS, name, since);
  const others: RemainingContent[] = [];
  if (pods.count === 0 && pods.failure === undefined) {
    for (const resource of yield* otherResources()) others.push(yield* deleteAll(resource, name, since));
  }
  const contents = [pods, ...others];
  const failures = contents.flatMap(({ failure }) => (failure === undefined ? [] : [failure]));
  const totals = others.length === 0 ? undefined : contents;
  const conditions = conditionsOf(namespaceObject, {
    totals,
    failures,
    undiscovered,
    date: printDate(dateOf(situation)),
  });
  let current = namespaceObject;
  if (conditions !== undefined) {
    const status = { ...namespaceObject.status, phase: "Terminating", conditions } as NonNullable<Namespace["status"]>;
    const target = { resource: namespaces.resource, name, subresource: "status" };
    const response = yield* send(updateRequest(target, { ...namespaceObject, status }));
    if (!isSuccess(response)) return { namespaceObject, seconds: 0, remaining: 1, failure: errorMessageOf(response) };
    current = objectOf<Namespace>(response);
  }
  return {
    namespaceObject: current,
    seconds: Math.max(0, ...contents.map(({ seconds }) => seconds)),
    remaining: contents.reduce((total, { count }) => total + count, 0),
    failure: failures[0] ?? (undiscovered.length > 0 ? discoveryFailure(undiscovered).message : undefined),
  };
}

/** The aggregated APIs that are down. They might hold objects of the namespace, so its deletion cannot finish. */
function* unavailableApis(): Sync<readonly string[]> {
  const resource = { group: "apiregistration.k8s.io", version: "v1", plural: "apiservices" };
  return (yield* list<APIService>({ resource }))
    .filter(({ status }) => status?.conditions?.[0]?.status === "False")
    .map(({ spec }) => `${spec?.group}/${spec?.version}`);
}

/** Lists the deletable namespaced resources other than pods, built-in and custom, in one version each. */
function* otherResources(): Sync<readonly Resource[]> {
  const found = new Map<string, Resource>();
  for (const kind of builtInKinds) {
    const { group, version, plural } = kind;
    const id = `${plural}.${group}`;
    if (!kind.namespaced || !kind.verbs.includes("delete") || found.has(id) || id === "pods.") continue;
    if (plural === "events" && group !== "") continue;
    found.set(id, { group, version, plural });
  }
  const crds = { resource: { group: "apiextensions.k8s.io", version: "v1", plural: "customresourcedefinitions" } };
  const response = yield* send({ method: "GET", path: pathOf(crds) });
  const { items = [] } = (isSuccess(response) ? response.body : {}) as { readonly items?: readonly CustomKind[] };
  for (const { spec } of items) {
    const version = spec.versions.find(({ served }) => served)?.name;
    if (spec.scope !== "Namespaced" || version === undefined) continue;
    found.set(`${spec.names.plural}.${spec.group}`, { group: spec.group, version, plural: spec.names.plural });
  }
  return [...found.values()];
}

interface CustomKind {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: { readonly plural: string };
    readonly versions: readonly { readonly name: string; readonly served: boolean }[];
  };
}

/** Source: namespaced_resources_deleter.go finalizerEstimateSeconds. */
const FINALIZER_ESTIMATE_SECONDS = 15;

function* deleteAll(resource: Resource, namespace: string, sinceSeconds: number): Sync<RemainingContent> {
  const target: Target = { resource, namespace };
  const before = resource.plural === "pods" ? yield* list<Pod>(target) : [];
  const gracePeriods = before
    .filter((pod) => !isTerminal(pod))
    .map((pod) => pod.spec.terminationGracePeriodSeconds ?? 0);
  const estimate = Math.max(0, Math.ceil(Math.max(0, ...gracePeriods) - sinceSeconds));
  const options = { kind: "DeleteOptions", apiVersion: "v1", propagationPolicy: "Background" };
  const response: ApiResponse = yield* send({ method: "DELETE", path: pathOf(target), body: options });
  const empty = { resource, count: 0, seconds: 0, finalizers: {}, failure: undefined };
  // A resource that is not served any more has nothing left.
  if (response.code === 404 || response.code === 405) return empty;
  if (!isSuccess(response)) return { ...empty, failure: errorMessageOf(response) };
  const items = yield* list<StoredObject>(target);
  if (items.length === 0) return empty;
  const finalizers: Record<string, number> = {};
  for (const item of items) {
    for (const finalizer of item.metadata.finalizers ?? []) finalizers[finalizer] = (finalizers[finalizer] ?? 0) + 1;
  }
  const counted = { ...empty, count: items.length, finalizers };
  if (estimate > 0) return { ...counted, seconds: estimate };
  if (Object.keys(finalizers).length > 0) return { ...counted, seconds: FINALIZER_ESTIMATE_SECONDS };
  const { group, version, plural } = resource;
  const failure = `unexpected items still remain in namespace: ${namespace} for gvr: ${group}/${version}, Resource=${plural}`;
  return { ...counted, failure };
}

function* list<Kind extends StoredObject>(target: Target): Sync<readonly Kind[]> {
  const response = yield* send({ method: "GET", path: pathOf(target) });
  return isSuccess(response) ? ((response.body as { readonly items?: readonly Kind[] }).items ?? []) : [];
}

/** The conditions after a pass, or undefined where none changes. Totals are known only once the pods are gone. */
function conditionsOf(
  namespaceObject: Namespace,
  pass: {
    readonly totals: readonly RemainingContent[] | undefined;
    readonly failures: readonly string[];
    readonly undiscovered: readonly string[];
    readonly date: string;
  },
): readonly NamespaceCondition[] | undefined {
  const desired = [
    discoveryFailure(pass.undiscovered),
    successCondition(
      "NamespaceDeletionGroupVersionParsingFailure",
      "ParsedGroupVersions",
      "All legacy kube types successfully parsed",
    ),
    contentFailure(pass.failures),
    contentRemaining(pass.totals ?? []),
    finalizersRemaining(pass.totals ?? []),
  ];
  const present = namespaceObject.status?.conditions ?? [];
  let isChanged = false;
  const next = [...present];
  for (const condition of desired) {
    const index = next.findIndex(({ type }) => type === condition.type);
    const previous = next[index];
    if (previous === undefined) next.push({ ...condition, lastTransitionTime: pass.date });
    else if (
      previous.status !== condition.status ||
      previous.message !== condition.message ||
      previous.reason !== condition.reason
    ) {
      const hasStatusChanged = previous.status !== condition.status;
      next[index] = {
        ...condition,
        lastTransitionTime: hasStatusChanged ? pass.date : (previous.lastTransitionTime ?? pass.date),
      };
    } else continue;
    isChanged = true;
  }
  return isChanged ? next : undefined;
}

type DesiredCondition = Omit<NamespaceCondition, "lastTransitionTime">;

function successCondition(type: string, reason: string, message: string): DesiredCondition {
  return { type, status: "False", reason, message } as DesiredCondition;
}

function failureCondition(type: string, reason: string, message: string): DesiredCondition {
  return { type, status: "True", reason, message } as DesiredCondition;
}

function discoveryFailure(apis: readonly string[]): DesiredCondition {
  const type = "NamespaceDeletionDiscoveryFailure";
  if (apis.length === 0) return successCondition(type, "ResourcesDiscovered", "All resources successfully discovered");
  const causes = apis.map((api) => `${api}: stale GroupVersion discovery: ${api}`).join(", ");
  const message = `Discovery failed for some groups, ${apis.length} failing: unable to retrieve the complete list of server APIs: ${causes}`;
  return failureCondition(type, "DiscoveryFailed", message);
}

function contentFailure(failures: readonly string[]): DesiredCondition {
  const type = "NamespaceDeletionContentFailure";
  if (failures.length > 0) {
    const message = `Failed to delete all resource types, ${failures.length} remaining: ${[...failures].toSorted().join(", ")}`;
    return failureCondition(type, "ContentDeletionFailed", message);
  }
  return successCondition(type, "ContentDeleted", "All content successfully deleted, may be waiting on finalization");
}

function contentRemaining(contents: readonly RemainingContent[]): DesiredCondition {
  const type = "NamespaceContentRemaining";
  const parts = contents
    .filter(({ count }) => count > 0)
    .map(({ resource, count }) => `${resource.plural}.${resource.group} has ${count} resource instances`)
    .toSorted();
  if (parts.length === 0) return successCondition(type, "ContentRemoved", "All content successfully removed");
  return failureCondition(type, "SomeResourcesRemain", `Some resources are remaining: ${parts.join(", ")}`);
}

function finalizersRemaining(contents: readonly RemainingContent[]): DesiredCondition {
  const type = "NamespaceFinalizersRemaining";
  const counts: Record<string, number> = {};
  for (const { finalizers } of contents) {
    for (const [finalizer, count] of Object.entries(finalizers)) counts[finalizer] = (counts[finalizer] ?? 0) + count;
  }
  const parts = Object.keys(counts)
    .toSorted()
    .map((finalizer) => `${finalizer} in ${counts[finalizer]} resource instances`);
  if (parts.length === 0)
    return successCondition(type, "ContentHasNoFinalizers", "All content-preserving finalizers finished");
  return failureCondition(
    type,
    "SomeFinalizersRemain",
    `Some content in the namespace has finalizers remaining: ${parts.join(", ")}`,
  );
}
