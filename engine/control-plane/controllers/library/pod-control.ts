// After kubernetes v1.36 pkg/controller/controller_utils.go, RealPodControl.
import type { Pod, PodTemplateSpec } from "../../../api/generated/stored.ts";
import type {
  Draft,
  KubernetesObject,
  Named,
  NamespacedObject,
  ObjectMeta,
  StoredObject,
  OwnerReference,
} from "../../../api/object.ts";
import type { ApiRequest, ApiResponse } from "../../../api/wire.ts";
import { createRequest, deleteRequest } from "../../../api-client/requests.ts";
import { make } from "./edit.ts";
import { isSuccess, objectOf, recordEvent, errorStatusOf, sendAll, type Sync, errorMessageOf } from "./sync.ts";
import { plainPods } from "./watched.ts";

/** The type of an owner. Objects from a watch may omit theirs. */
export interface OwnerKind {
  readonly apiVersion: string;
  readonly kind: string;
}

export const POD: OwnerKind = { apiVersion: "v1", kind: "Pod" };

/** The reference by which an object names its controller. */
export function controllerReference(owner: KubernetesObject, { apiVersion, kind }: OwnerKind): OwnerReference {
  const { name = "", uid = "" } = owner.metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

/** Builds a Pod from a template, with a generated name. */
export function podFromTemplate(
  template: PodTemplateSpec | undefined,
  owner: StoredObject,
  reference: OwnerReference,
): Draft<Pod> {
  const { labels, annotations, finalizers } = template?.metadata ?? {};
  return {
    kind: "Pod",
    apiVersion: "v1",
    metadata: make<ObjectMeta>({
      generateName: prefixOf(owner.metadata.name),
      labels,
      annotations,
      finalizers,
      ownerReferences: [reference],
    }),
    spec: template?.spec as Pod["spec"],
    status: {},
  };
}

/** Appends a dash to the owner's name, unless that would exceed the length limit. */
function prefixOf(name: string): string {
  return name.length + 1 > 253 ? name : `${name}-`;
}

export function createPodRequest(namespace: string, pod: Draft<Pod>): ApiRequest {
  return createRequest({ resource: plainPods.resource, namespace }, pod);
}

/** Records an Event on the owner with the result of a Pod creation. */
export function* recordCreation(owner: StoredObject, response: ApiResponse): Sync<void> {
  if (isSuccess(response)) {
    const { name } = objectOf<Pod>(response).metadata;
    yield* recordEvent({ object: owner, type: "Normal", reason: "SuccessfulCreate", message: `Created pod: ${name}` });
  } else if (!isNamespaceTerminating(response)) {
    const message = `Error creating: ${errorMessageOf(response)}`;
    yield* recordEvent({ object: owner, type: "Warning", reason: "FailedCreate", message });
  }
}

/** Whether a request was rejected because its namespace is being deleted. */
export function isNamespaceTerminating(response: ApiResponse): boolean {
  return (errorStatusOf(response).details?.causes ?? []).some((cause) => cause.reason === "NamespaceTerminating");
}

export function deletePodRequest(pod: Named<Pod>): ApiRequest {
  const { namespace, name } = pod.metadata;
  return deleteRequest({ resource: plainPods.resource, namespace, name });
}

/** Records an Event on the owner with the result of a Pod deletion. */
export function* recordDeletion(owner: StoredObject, pod: Pod, response: ApiResponse): Sync<void> {
  const { name } = pod.metadata;
  if (isSuccess(response)) {
    yield* recordEvent({ object: owner, type: "Normal", reason: "SuccessfulDelete", message: `Deleted pod: ${name}` });
  } else if (response.code !== 404) {
    const message = `Error deleting: ${errorMessageOf(response)}`;
    yield* recordEvent({ object: owner, type: "Warning", reason: "FailedDelete", message });
  }
}

/** Source: controller_utils.go SlowStartInitialBatchSize. */
const FIRST_BATCH = 1;

/**
 * Creates Pods in batches of 1, 2, 4, …, and stops after a batch with a failure, to avoid repeating a doomed request.
 * Returns the number created and the first error.
 */
export function* createInBatches(
  owner: NamespacedObject,
  podsToCreate: readonly Draft<Pod>[],
): Sync<{ readonly created: number; readonly failure: string | undefined }> {
  const namespace = owner.metadata.namespace;
  let created = 0;
  let sent = 0;
  for (let size = FIRST_BATCH; sent < podsToCreate.length; size *= 2) {
    const batch = podsToCreate.slice(sent, sent + size);
    const responses = yield* sendAll(batch.map((pod) => createPodRequest(namespace, pod)));
    let failure: string | undefined;
    for (const response of responses) {
      yield* recordCreation(owner, response);
      if (isSuccess(response) || isNamespaceTerminating(response)) created += 1;
      else failure ??= errorMessageOf(response);
    }
    if (failure !== undefined) return { created, failure };
    sent += batch.length;
  }
  return { created, failure: undefined };
}
