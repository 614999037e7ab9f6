// Looks up objects of the built-in kinds, with their types.
import { type Api, objectAt, objectsIn, type World } from "@workbook/engine";

interface Kinds {
  readonly configmaps: Api.ConfigMap;
  readonly cronjobs: Api.CronJob;
  readonly deployments: Api.Deployment;
  readonly endpointslices: Api.EndpointSlice;
  readonly events: Api.Event;
  readonly horizontalpodautoscalers: Api.HorizontalPodAutoscaler;
  readonly ingresses: Api.Ingress;
  readonly jobs: Api.Job;
  readonly namespaces: Api.Namespace;
  readonly networkpolicies: Api.NetworkPolicy;
  readonly nodes: Api.Node;
  readonly persistentvolumeclaims: Api.PersistentVolumeClaim;
  readonly persistentvolumes: Api.PersistentVolume;
  readonly poddisruptionbudgets: Api.PodDisruptionBudget;
  readonly pods: Api.Pod;
  readonly priorityclasses: Api.PriorityClass;
  readonly replicasets: Api.ReplicaSet;
  readonly secrets: Api.Secret;
  readonly serviceaccounts: Api.ServiceAccount;
  readonly services: Api.Service;
  readonly storageclasses: Api.StorageClass;
  readonly validatingwebhookconfigurations: Api.ValidatingWebhookConfiguration;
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
