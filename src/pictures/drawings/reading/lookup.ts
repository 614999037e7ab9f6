// Looks up objects of the built-in kinds, with their types.
import { objectAt, objectsIn, type Stored, type World } from "@workbook/engine";

interface Kinds {
  readonly configmaps: Stored.ConfigMap;
  readonly cronjobs: Stored.CronJob;
  readonly deployments: Stored.Deployment;
  readonly endpointslices: Stored.EndpointSlice;
  readonly events: Stored.Event;
  readonly horizontalpodautoscalers: Stored.HorizontalPodAutoscaler;
  readonly ingresses: Stored.Ingress;
  readonly jobs: Stored.Job;
  readonly namespaces: Stored.Namespace;
  readonly networkpolicies: Stored.NetworkPolicy;
  readonly nodes: Stored.Node;
  readonly persistentvolumeclaims: Stored.PersistentVolumeClaim;
  readonly persistentvolumes: Stored.PersistentVolume;
  readonly poddisruptionbudgets: Stored.PodDisruptionBudget;
  readonly pods: Stored.Pod;
  readonly priorityclasses: Stored.PriorityClass;
  readonly replicasets: Stored.ReplicaSet;
  readonly secrets: Stored.Secret;
  readonly serviceaccounts: Stored.ServiceAccount;
  readonly services: Stored.Service;
  readonly storageclasses: Stored.StorageClass;
  readonly validatingwebhookconfigurations: Stored.ValidatingWebhookConfiguration;
}

/** The others are in the core group. */
const GROUPS: Readonly<Partial<Record<keyof Kinds, string>>> = {
  cronjobs: "batch",
  deployments: "apps",
  endpointslices: "discovery.k8s.io",
  horizontalpodautoscalers: "autoscaling",
  ingresses: "networking.k8s.io",
  jobs: "batch",
  networkpolicies: "networking.k8s.io",
  poddisruptionbudgets: "policy",
  priorityclasses: "scheduling.k8s.io",
  replicasets: "apps",
  storageclasses: "storage.k8s.io",
  validatingwebhookconfigurations: "admissionregistration.k8s.io",
};

/** Without a namespace, it lists those of the whole cluster. */
export function listObjects<Plural extends keyof Kinds>(
  world: World,
  plural: Plural,
  namespace?: string,
): readonly Kinds[Plural][] {
  return objectsIn(world, collectionOf(plural, namespace)) as readonly Kinds[Plural][];
}

/** A namespaced object is found only with its namespace. */
export function findObject<Plural extends keyof Kinds>(
  world: World,
  plural: Plural,
  name: string,
  namespace?: string,
): Kinds[Plural] | undefined {
  return objectAt(world, { ...collectionOf(plural, namespace), name }) as Kinds[Plural] | undefined;
}

function collectionOf(plural: keyof Kinds, namespace: string | undefined): Parameters<typeof objectsIn>[1] {
  return { group: GROUPS[plural] ?? "", plural, ...(namespace !== undefined && { namespace }) };
}
