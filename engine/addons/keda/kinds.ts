// Follows kedacore/keda apis/keda/v1alpha1: scaledobject_types.go, condition_types.go; not modeled: ScaledJobs, authentication, fallbacks, formulas.
import type { HorizontalPodAutoscalerBehavior } from "../../api/generated/types.ts";
import type { NamespacedObject } from "../../api/object.ts";
import type { Watched } from "../../control-plane/controllers/library/cache.ts";
import { ANY_OBJECT_SCHEMA, type CustomKind, watchedResourceOf } from "../custom-resource.ts";

/** Scales a workload on external events, down to zero replicas. */
export interface ScaledObject extends NamespacedObject {
  readonly spec: {
    readonly scaleTargetRef: { readonly apiVersion?: string; readonly kind?: string; readonly name: string };
    readonly pollingInterval?: number;
    readonly cooldownPeriod?: number;
    readonly idleReplicaCount?: number;
    readonly minReplicaCount?: number;
    readonly maxReplicaCount?: number;
    readonly advanced?: {
      readonly horizontalPodAutoscalerConfig?: {
        readonly name?: string;
        readonly behavior?: HorizontalPodAutoscalerBehavior;
      };
    };
    readonly triggers: readonly KedaTrigger[];
  };
  readonly status?: ScaledObjectStatus;
}

export interface KedaTrigger {
  readonly type: string;
  readonly name?: string;
  readonly metricType?: string;
  readonly metadata: Readonly<Record<string, string>>;
}

export interface ScaledObjectStatus {
  readonly conditions?: readonly KedaCondition[];
  readonly lastActiveTime?: string;
  readonly [field: string]: unknown;
}

export interface KedaCondition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

const COUNT = { type: "integer", format: "int32" } as const;

function conditionColumn(name: string): CustomKind["columns"][number] {
  return { name, type: "string", jsonPath: `.status.conditions[?(@.type=="${name}")].status` };
}

export const SCALED_OBJECT: CustomKind = {
  group: "keda.sh",
  version: "v1alpha1",
  kind: "ScaledObject",
  plural: "scaledobjects",
  shortNames: ["so"],
  spec: {
    type: "object",
    required: ["scaleTargetRef", "triggers"],
    properties: {
      scaleTargetRef: {
        type: "object",
        required: ["name"],
        properties: { apiVersion: { type: "string" }, kind: { type: "string" }, name: { type: "string" } },
      },
      pollingInterval: COUNT,
      cooldownPeriod: COUNT,
      idleReplicaCount: COUNT,
      minReplicaCount: COUNT,
      maxReplicaCount: COUNT,
      advanced: ANY_OBJECT_SCHEMA,
      fallback: ANY_OBJECT_SCHEMA,
      triggers: {
        type: "array",
        items: {
          type: "object",
          required: ["metadata", "type"],
          properties: {
            type: { type: "string" },
            name: { type: "string" },
            metricType: { type: "string" },
            metadata: { type: "object", additionalProperties: { type: "string" } },
            authenticationRef: ANY_OBJECT_SCHEMA,
          },
        },
      },
    },
  },
  columns: [
    { name: "ScaleTargetKind", type: "string", jsonPath: ".status.scaleTargetKind" },
    { name: "ScaleTargetName", type: "string", jsonPath: ".spec.scaleTargetRef.name" },
    { name: "Min", type: "integer", jsonPath: ".spec.minReplicaCount" },
    { name: "Max", type: "integer", jsonPath: ".spec.maxReplicaCount" },
    conditionColumn("Ready"),
    conditionColumn("Active"),
    conditionColumn("Fallback"),
    conditionColumn("Paused"),
    { name: "Triggers", type: "string", jsonPath: ".status.triggersTypes" },
    { name: "Authentications", type: "string", jsonPath: ".status.authenticationsTypes" },
  ],
};

export const scaledObjects: Watched<ScaledObject> = watchedResourceOf(SCALED_OBJECT);

/** The label in an HPA's metric selector that names the ScaledObject. */
export const OWNER_LABEL = "scaledobject.keda.sh/name";
