/**
 * What all API objects have in common. Objects are plain immutable JSON values with Kubernetes' field names; a change
 * makes a new object that shares every unchanged part with the old one.
 */
export interface KubernetesObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata: ObjectMeta;
  readonly spec?: unknown;
  readonly status?: unknown;
}

/** After k8s.io/apimachinery/pkg/apis/meta/v1 ObjectMeta; times are RFC 3339 strings as in the JSON. */
export interface ObjectMeta {
  readonly name?: string;
  readonly generateName?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  readonly creationTimestamp?: string | null;
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly OwnerReference[];
  readonly finalizers?: readonly string[];
  readonly managedFields?: readonly ManagedFieldsEntry[];
}

/**
 * An object that was read from the API server, as opposed to a manifest, a template or a request's body.
 * `generated/stored.ts` has such a type for each built-in kind.
 */
export interface StoredObject extends KubernetesObject {
  readonly metadata: StoredMeta;
}

/** A stored object of a namespaced kind. */
export interface NamespacedObject extends StoredObject {
  readonly metadata: NamespacedMeta;
}

export interface StoredMeta extends ObjectMeta {
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly creationTimestamp: string;
}

export interface NamespacedMeta extends StoredMeta {
  readonly namespace: string;
}

/** An object that may not be stored yet, such as a Pod that a controller is about to create with `generateName`. */
export type Draft<Kind extends KubernetesObject> = Omit<Kind, "metadata"> & { readonly metadata: ObjectMeta };

/** A draft that has its name already, and its namespace if the kind has one, such as the next Pod of a StatefulSet. */
export type Named<Kind extends StoredObject> = Omit<Kind, "metadata"> & {
  readonly metadata: ObjectMeta & Pick<Kind["metadata"], "name" | "namespace">;
};

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
  readonly blockOwnerDeletion?: boolean;
}

export interface ManagedFieldsEntry {
  readonly manager?: string;
  readonly operation?: string;
  readonly apiVersion?: string;
  readonly time?: string;
  readonly fieldsType?: string;
  readonly fieldsV1?: unknown;
  readonly subresource?: string;
}

/** `namespace/name`, or `name` for what has no namespace: the key of informers and work queues. */
export function keyOf(object: KubernetesObject): string {
  const { namespace, name } = object.metadata;
  return namespace === undefined || namespace === "" ? (name ?? "") : `${namespace}/${name ?? ""}`;
}

/** The owner that manages the object, if any. */
export function controllerOf(object: KubernetesObject): OwnerReference | undefined {
  return object.metadata.ownerReferences?.find((owner) => owner.controller === true);
}
