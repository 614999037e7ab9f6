// Follows kubernetes/autoscaler vertical-pod-autoscaler/pkg/apis/autoscaling.k8s.io/v1/types.go.
import type { LabelSelector, Pod } from "../../api/generated/stored.ts";
import type { NamespacedObject, StoredObject } from "../../api/object.ts";
import { resourceKindOf } from "../../api/resource-kind.ts";
import { matchesLabels, selectorOfObject } from "../../api/selectors/label-selector.ts";
import type { Lister, Watched } from "../../control-plane/controllers/library/cache.ts";
import { listen, type Watch } from "../../control-plane/controllers/controller.ts";
import {
  daemonSets,
  deployments,
  plainPods,
  replicaSets,
  statefulSets,
} from "../../control-plane/controllers/library/watched.ts";
import { ANY_OBJECT_SCHEMA, type CustomKind, type AddonSchema, watchedResourceOf } from "../custom-resource.ts";

/** Recommends and applies resource requests for a workload's containers. */
export interface VerticalPodAutoscaler extends NamespacedObject {
  readonly spec: {
    readonly targetRef: { readonly apiVersion?: string; readonly kind: string; readonly name: string };
    readonly updatePolicy?: { readonly updateMode?: UpdateMode; readonly minReplicas?: number };
    readonly resourcePolicy?: { readonly containerPolicies?: readonly ContainerPolicy[] };
  };
  readonly status?: {
    readonly recommendation?: { readonly containerRecommendations?: readonly Recommendation[] };
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

/**
 * `Off` only recommends. `Initial` changes new Pods. `Recreate` also evicts running Pods. `InPlaceOrRecreate` tries a
 * resize before it evicts.
 */
export type UpdateMode = "Off" | "Initial" | "Recreate" | "Auto" | "InPlaceOrRecreate";

export interface ContainerPolicy {
  readonly containerName?: string;
  readonly mode?: "Auto" | "Off";
  readonly minAllowed?: Readonly<Record<string, string>>;
  readonly maxAllowed?: Readonly<Record<string, string>>;
  readonly controlledResources?: readonly string[];
  readonly controlledValues?: "RequestsAndLimits" | "RequestsOnly";
}

type Amounts = Readonly<Record<string, string>>;

export interface Recommendation {
  readonly containerName: string;
  readonly target: Amounts;
  readonly lowerBound: Amounts;
  readonly upperBound: Amounts;
  readonly uncappedTarget: Amounts;
}

/** Persists a container's usage history across restarts of the recommender. */
export interface VpaCheckpoint extends NamespacedObject {
  readonly spec: { readonly vpaObjectName: string; readonly containerName: string };
  readonly status?: unknown;
}

const GROUP = {
  group: "autoscaling.k8s.io",
  version: "v1",
  approval: "https://github.com/kubernetes/kubernetes/pull/63797",
} as const;

const FIRST_TARGET_PATH = ".status.recommendation.containerRecommendations[0].target";

const AMOUNTS: AddonSchema = { type: "object", additionalProperties: { "x-kubernetes-int-or-string": true } };

const CONTAINER_POLICY: AddonSchema = {
  type: "object",
  properties: {
    containerName: { type: "string" },
    mode: { type: "string", enum: ["Auto", "Off"] },
    minAllowed: AMOUNTS,
    maxAllowed: AMOUNTS,
    controlledResources: { type: "array", items: { type: "string" } },
    controlledValues: { type: "string", enum: ["RequestsAndLimits", "RequestsOnly"] },
  },
};

export const VPA: CustomKind = {
  ...GROUP,
  kind: "VerticalPodAutoscaler",
  plural: "verticalpodautoscalers",
  shortNames: ["vpa"],
  spec: {
    type: "object",
    required: ["targetRef"],
    properties: {
      targetRef: {
        type: "object",
        required: ["kind", "name"],
        properties: { apiVersion: { type: "string" }, kind: { type: "string" }, name: { type: "string" } },
      },
      updatePolicy: {
        type: "object",
        properties: {
          updateMode: { type: "string", enum: ["Off", "Initial", "Recreate", "InPlaceOrRecreate", "Auto"] },
          minReplicas: { type: "integer" },
          evictionRequirements: { type: "array", items: ANY_OBJECT_SCHEMA },
        },
      },
      resourcePolicy: { type: "object", properties: { containerPolicies: { type: "array", items: CONTAINER_POLICY } } },
      recommenders: { type: "array", items: ANY_OBJECT_SCHEMA },
    },
  },
  columns: [
    { name: "Mode", type: "string", jsonPath: ".spec.updatePolicy.updateMode" },
    { name: "CPU", type: "string", jsonPath: `${FIRST_TARGET_PATH}.cpu` },
    { name: "Mem", type: "string", jsonPath: `${FIRST_TARGET_PATH}.memory` },
    { name: "Provided", type: "string", jsonPath: '.status.conditions[?(@.type=="RecommendationProvided")].status' },
  ],
};

export const CHECKPOINT: CustomKind = {
  ...GROUP,
  kind: "VerticalPodAutoscalerCheckpoint",
  plural: "verticalpodautoscalercheckpoints",
  shortNames: ["vpacheckpoint"],
  spec: {
    type: "object",
    properties: { vpaObjectName: { type: "string" }, containerName: { type: "string" } },
  },
  columns: [],
};

export const autoscalers: Watched<VerticalPodAutoscaler> = watchedResourceOf(VPA);
export const checkpoints: Watched<VpaCheckpoint> = watchedResourceOf(CHECKPOINT);

/** Source: types.go GetUpdateMode: without a policy, pods are recreated. */
export function modeOf({ spec }: VerticalPodAutoscaler): Exclude<UpdateMode, "Auto"> {
  const { updateMode = "Recreate" } = spec.updatePolicy ?? {};
  return updateMode === "Auto" ? "Recreate" : updateMode;
}

/** The policy for a container: its own, else the one for `*`. */
export function policyOf({ spec }: VerticalPodAutoscaler, container: string): ContainerPolicy {
  const policies = spec.resourcePolicy?.containerPolicies ?? [];
  return (
    policies.find((policy) => policy.containerName === container) ??
    policies.find((policy) => policy.containerName === "*") ??
    {}
  );
}

const TARGETS = [deployments, statefulSets, daemonSets, replicaSets] as const;

/** Watches the workload kinds that a VPA can target, for their selectors. */
export function watchTargets<Memory>(): readonly Watch<Memory>[] {
  return [listen(deployments), listen(statefulSets), listen(daemonSets), listen(replicaSets)];
}

/** The selector of the workload that the autoscaler points at; undefined where there is none. */
export function selectorOf(lister: Lister, { metadata, spec }: VerticalPodAutoscaler): LabelSelector | undefined {
  const { apiVersion = "apps/v1", kind, name } = spec.targetRef;
  const resourceKind = resourceKindOf(apiVersion, kind);
  const watched = TARGETS.find(
    ({ resource }) => resource.plural === resourceKind?.plural && resource.group === resourceKind.group,
  );
  if (watched === undefined) return undefined;
  const target = lister.get(watched as Watched<StoredObject>, `${metadata.namespace}/${name}`);
  return (target as { readonly spec?: { readonly selector?: LabelSelector } } | undefined)?.spec?.selector;
}

export function selectedPods(lister: Lister, vpa: VerticalPodAutoscaler): readonly Pod[] {
  const selector = selectorOf(lister, vpa);
  if (selector === undefined) return [];
  const compiled = selectorOfObject(selector);
  return lister.list(plainPods, vpa.metadata.namespace).filter((pod) => matchesLabels(compiled, pod.metadata.labels));
}
