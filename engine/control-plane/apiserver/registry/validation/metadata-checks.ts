// The order in which each kind runs its checks on an update, which determines the order of its errors.
// Follows ValidateUpdate in kubernetes v1.36 pkg/registry/GROUP/KIND/strategy.go.
import type { KubernetesObject, ObjectMeta } from "../../../../api/object.ts";
import type { ResourceKind } from "../../../../api/resource-kind.ts";
import type { FieldError } from "./field-error.ts";
import {
  type NameRule,
  validateAnyMetadata,
  validateAnyMetadataUpdate,
  validateMetadata,
  validateMetadataUpdate,
} from "../metadata.ts";

/**
 * A check of an update. If upstream runs a check twice, it also reports the errors twice.
 * - `step`: compares the metadata with the old metadata.
 * - `whole`: validates the metadata as on create.
 * - `rules`: runs the kind's create validation.
 * - `own`: runs the kind's update validation.
 */
type UpdateCheck = "step" | "whole" | "rules" | "own";

const nonDefaultOrders: readonly (readonly [order: string, kinds: string])[] = [
  [
    "step own",
    `Service Deployment StatefulSet DaemonSet CronJob ResourceQuota ReplicaSet PodTemplate CSIDriver HorizontalPodAutoscaler
     PriorityClass ResourceSlice ServiceCIDR Lease CustomResourceDefinition`,
  ],
  [
    "whole own",
    `LimitRange EndpointSlice FlowSchema PriorityLevelConfiguration CSINode VolumeAttachment MutatingWebhookConfiguration
     ValidatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy
     MutatingAdmissionPolicyBinding`,
  ],
  ["own", "Event PodDisruptionBudget"],
  [
    "whole rules step own",
    `Job Node Namespace ReplicationController IPAddress NetworkPolicy RuntimeClass RoleBinding ClusterRoleBinding DeviceClass
     CSIStorageCapacity StorageClass CertificateSigningRequest`,
  ],
  ["whole rules step", "Role ClusterRole"],
  ["whole rules step own rules", "ResourceClaim ResourceClaimTemplate"],
  ["whole rules whole own", "PersistentVolume"],
  ["step own whole rules", "ConfigMap Secret IngressClass VolumeAttributesClass"],
];

const checksByKind: ReadonlyMap<string, readonly UpdateCheck[]> = new Map(
  nonDefaultOrders.flatMap(([order, kinds]) =>
    kinds.split(/\s+/).map((kind) => [kind, order.split(" ") as UpdateCheck[]] as const),
  ),
);

export function updateChecksOf(kind: string): readonly UpdateCheck[] {
  return checksByKind.get(kind) ?? ["step", "whole", "own"];
}

/** Kinds that accept nonstandard finalizers without a slash. */
const kindsWithAnyFinalizer: ReadonlySet<string> = new Set(
  `Lease CustomResourceDefinition RuntimeClass APIService MutatingWebhookConfiguration ValidatingWebhookConfiguration ValidatingAdmissionPolicy
   ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy MutatingAdmissionPolicyBinding`.split(/\s+/),
);

/** Runs one of the kind's metadata checks. These follow the generic checks of every update. */
export function metadataErrors(
  object: KubernetesObject,
  old: KubernetesObject,
  {
    check,
    resource,
    nameRule,
  }: { readonly check: "step" | "whole"; readonly resource: ResourceKind; readonly nameRule: NameRule },
): readonly FieldError[] {
  if (object.metadata === old.metadata) return [];
  const allowsAnyFinalizer = kindsWithAnyFinalizer.has(resource.kind);
  if (check === "step")
    return (allowsAnyFinalizer ? validateAnyMetadataUpdate : validateMetadataUpdate)(object.metadata, old.metadata);
  if (hasSameValidatedMetadata(object.metadata, old.metadata)) return [];
  return (allowsAnyFinalizer ? validateAnyMetadata : validateMetadata)(object, resource.namespaced, nameRule);
}

const validatedFields = ["labels", "annotations", "finalizers", "ownerReferences", "name", "generateName"] as const;

export function hasSameValidatedMetadata(metadata: ObjectMeta, old: ObjectMeta): boolean {
  return validatedFields.every((key) => metadata[key] === old[key]);
}
