// After kubernetes v1.36 pkg/registry/autoscaling/horizontalpodautoscaler/strategy.go, pkg/apis/autoscaling/{v1,v2}/{defaults,conversion}.go.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { validateBehavior } from "./behavior.ts";
import { metricsCell, validateMetrics } from "./metrics.ts";
import { type Leniency, type TargetRef, validateTarget, versionProblem } from "./target-ref.ts";
import { defaultPercent, fromV2, toV2, withoutRoundTripAnnotations } from "./versions.ts";

type Autoscaler = DecodedObject<api.HorizontalPodAutoscaler>;
type AutoscalerV1 = DecodedObject<api.HorizontalPodAutoscalerV1>;
type Spec = Decoded<api.HorizontalPodAutoscalerSpec>;

export const autoscalers: Strategy<Autoscaler> = kindStrategy<Autoscaler>({
  place: ["autoscaling", "v2", "horizontalpodautoscalers"],
  defaults: (scaler) =>
    withField(
      withField(scaler, "spec", defaultSpec(scaler.spec ?? {})),
      "metadata",
      withoutRoundTripAnnotations(scaler.metadata),
    ),
  validate: (scaler) => validateSpec(scaler.spec ?? {}, undefined),
  validateUpdate: (scaler, old) => (scaler.spec === old.spec ? [] : validateSpec(scaler.spec ?? {}, old.spec)),
  validateStatus: (scaler) => {
    const errors: Errors = [];
    requireNonNegative(scaler.status?.currentReplicas, "status.currentReplicas", errors);
    requireNonNegative(scaler.status?.desiredReplicas, "status.desiredReplicas", errors);
    return errors;
  },
  cells: (scaler, now) => [
    nameOf(scaler),
    `${scaler.spec?.scaleTargetRef?.kind ?? ""}/${scaler.spec?.scaleTargetRef?.name ?? ""}`,
    metricsCell(scaler.spec?.metrics, scaler.status?.currentMetrics ?? undefined),
    scaler.spec?.minReplicas === undefined ? "<unset>" : String(scaler.spec.minReplicas),
    scaler.spec?.maxReplicas ?? 0,
    scaler.status?.currentReplicas ?? 0,
    age(scaler, now),
  ],
});

/** Serves autoscaling/v1. The objects are stored as v2. */
export const autoscalersV1: Strategy<AutoscalerV1> = kindStrategy<AutoscalerV1>({
  place: ["autoscaling", "v1", "horizontalpodautoscalers"],
  stored: {
    group: "autoscaling",
    version: "v2",
    plural: "horizontalpodautoscalers",
    toStored: toV2,
    fromStored: fromV2,
  },
  defaults: (scaler) =>
    withField(scaler, "spec", withDefaults(scaler.spec ?? {}, { minReplicas: 1, ...defaultPercent(scaler) })),
  validate: (scaler) => validateSpec(asV2(scaler).spec ?? {}, undefined),
  validateUpdate: (scaler, old) =>
    scaler.spec === old.spec ? [] : validateSpec(asV2(scaler).spec ?? {}, asV2(old).spec),
  cells: (scaler, now) => autoscalers.cells(asV2(scaler), now),
});

function asV2(scaler: AutoscalerV1): Autoscaler {
  return toV2(scaler) as unknown as Autoscaler;
}

/** Source: SetDefaults_HorizontalPodAutoscaler: a list without metrics means the CPU at 80 %. */
const CPU_PERCENT = 80;

function defaultSpec(spec: Spec): Spec {
  const filled = withDefaults(spec, { minReplicas: 1 });
  const metrics = filled.metrics ?? [];
  const target = { type: "Utilization", averageUtilization: CPU_PERCENT };
  const withMetrics =
    metrics.length > 0 ? filled : { ...filled, metrics: [{ type: "Resource", resource: { name: "cpu", target } }] };
  return withParts(withMetrics, {
    behavior: (behavior) => ({
      ...behavior,
      scaleUp: mergeRules(behavior.scaleUp, {
        stabilizationWindowSeconds: 0,
        selectPolicy: "Max",
        policies: [
          { type: "Pods", value: 4, periodSeconds: 15 },
          { type: "Percent", value: 100, periodSeconds: 15 },
        ],
      }),
      scaleDown: mergeRules(behavior.scaleDown, {
        selectPolicy: "Max",
        policies: [{ type: "Percent", value: 100, periodSeconds: 15 }],
      }),
    }),
  });
}

type Rules = Decoded<api.HPAScalingRules>;

/** Source: GenerateHPAScaleUpRules, GenerateHPAScaleDownRules. */
function mergeRules(rules: Rules | undefined, defaults: Rules): Rules {
  return withDefaults(rules ?? {}, defaults);
}

function validateSpec(spec: Spec, old: Spec | undefined): readonly FieldError[] {
  const errors: Errors = [];
  const { minReplicas, maxReplicas = 0, metrics = [] } = spec;
  if (minReplicas !== undefined && minReplicas < 1) {
    errors.push(invalid("spec.minReplicas", minReplicas, "must be greater than or equal to 1"));
  }
  if (maxReplicas === 0) errors.push(required("spec.maxReplicas", "must be set and greater than 0"));
  else if (maxReplicas < 0) errors.push(invalid("spec.maxReplicas", maxReplicas, "must be greater than or equal to 1"));
  if (minReplicas !== undefined && maxReplicas < minReplicas) {
    errors.push(invalid("spec.maxReplicas", maxReplicas, "must be greater than or equal to `minReplicas`"));
  }
  const target = spec.scaleTargetRef ?? {};
  validateTarget(target, "spec.scaleTargetRef", leniencyFor(target, old?.scaleTargetRef), errors);
  validateMetrics(metrics, { path: "spec.metrics", leniency: metricLeniency(old?.metrics), errors });
  if (minReplicas === 0 && !metrics.some(({ type }) => type === "Object" || type === "External")) {
    errors.push(
      forbidden(
        "spec.metrics",
        "must specify at least one Object or External metric to support scaling to zero replicas",
      ),
    );
  }
  if (spec.behavior !== undefined) validateBehavior(spec.behavior, "spec.behavior", errors);
  return errors;
}

/** An unchanged kind and apiVersion are not validated again. Only a ReplicationController may omit the group. */
function leniencyFor(target: TargetRef, old: TargetRef | undefined): Leniency {
  if (old !== undefined && old.apiVersion === target.apiVersion && old.kind === target.kind) return "all";
  return target.kind === "ReplicationController" ? "group" : "none";
}

/** A described object may be of the core group. */
function metricLeniency(old: Spec["metrics"]): Leniency {
  const wasInvalid = old?.some(({ object }) => versionProblem(object?.describedObject ?? {}, "group") !== undefined);
  return wasInvalid === true ? "all" : "group";
}
