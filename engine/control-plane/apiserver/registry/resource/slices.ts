// After kubernetes v1.36 pkg/registry/resource/resourceslice/strategy.go, pkg/apis/resource/validation/validation.go validateResourceSliceSpec.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, required } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateImmutable } from "../metadata.ts";
import { validateNodeSelector } from "../pod/affinity.ts";
import { validateDriverName } from "../pod/volume-sources.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { mapShared, withDefaults, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { type Device, validateCounterSet, validateDevice } from "./devices.ts";
import { validateList } from "./lists.ts";
import { validatePoolName } from "./names.ts";

type Slice = DecodedObject<api.ResourceSlice>;
type Spec = Decoded<api.ResourceSliceSpec>;

export const resourceSlices: Strategy<Slice> = kindStrategy<Slice>({
  place: ["resource.k8s.io", "v1", "resourceslices"],
  generationOf: ["spec"],
  prepareForCreate: (slice, { time }) => withTaintTimes(slice, time),
  prepareForUpdate: (slice, _old, { time }) => withTaintTimes(slice, time),
  validate: (slice) => validateSpec(slice.spec ?? {}, undefined),
  validateUpdate: (slice, old) => validateSpec(slice.spec ?? {}, old.spec ?? {}),
  cells: (slice, now) => {
    const { nodeName = "", driver = "", pool } = slice.spec ?? {};
    return [nameOf(slice), nodeName, driver, pool?.name ?? "", age(slice, now)];
  },
  fields: {
    "spec.nodeName": (slice) => slice.spec?.nodeName ?? "",
    "spec.driver": (slice) => slice.spec?.driver ?? "",
  },
});

/** Defaults each taint's `timeAdded`. Source: SetDefaults_DeviceTaint. */
function withTaintTimes(slice: Slice, time: string): Slice {
  return withParts(slice, {
    spec: (spec) =>
      withParts(spec, {
        devices: (devices) =>
          mapShared(devices, (device) =>
            withParts(device, {
              taints: (taints) => mapShared(taints, (taint) => withDefaults(taint, { timeAdded: time })),
            }),
          ),
      }),
  });
}

/** Source: ResourceSliceMaxDevices, ResourceSliceMaxDevicesWithAdvancedFeatures, ResourceSliceMaxCounterSets. */
const DEVICES_MAX = 128;
const ADVANCED_DEVICES_MAX = 64;
const COUNTER_SETS_MAX = 8;

function validateSpec(spec: Spec, old: Spec | undefined): readonly FieldError[] {
  const errors: Errors = [];
  const { driver, pool = {}, devices, sharedCounters, perDeviceNodeSelection } = spec;
  validateDriverName(driver, "spec.driver", errors);
  validatePool(pool, errors);
  if (old !== undefined) {
    validateImmutable(pool.name, old.pool?.name, "spec.pool.name", errors);
    validateImmutable(driver, old.driver, "spec.driver", errors);
    validateImmutable(spec.nodeName, old.nodeName, "spec.nodeName", errors);
  }
  validateNodes(spec, errors);
  if (sharedCounters !== undefined && devices !== undefined)
    errors.push(invalid("spec", "", "only one of `sharedCounters` or `devices` is allowed"));
  validateList(devices, {
    path: "spec.devices",
    errors,
    max: (devices ?? []).some(usesAdvancedFeatures) ? ADVANCED_DEVICES_MAX : DEVICES_MAX,
    validate: (device, path) =>
      validateDevice(device, path, {
        errors,
        old: old?.devices?.find(({ name }) => name === device.name),
        hasPerDeviceNodeSelection: perDeviceNodeSelection === true,
      }),
    keyOf: ({ name = "" }) => name,
  });
  validateList(sharedCounters, {
    path: "spec.sharedCounters",
    errors,
    max: COUNTER_SETS_MAX,
    validate: ({ name = "", counters }, path) => validateCounterSet({ name, counters }, { path, key: "name", errors }),
    keyOf: ({ name = "" }) => name,
  });
  return errors;
}

function usesAdvancedFeatures({ taints = [], consumesCounters = [] }: Device): boolean {
  return taints.length > 0 || consumesCounters.length > 0;
}

function validatePool(
  { name = "", resourceSliceCount: count = 0, generation = 0 }: Decoded<api.ResourcePool>,
  errors: Errors,
): void {
  validatePoolName(name, "spec.pool.name", errors);
  if (count <= 0) errors.push(invalid("spec.pool.resourceSliceCount", count, "must be greater than zero"));
  if (generation < 0) errors.push(invalid("spec.pool.generation", generation, "must be greater than or equal to zero"));
}

/** A slice must select its nodes in exactly one way. */
function validateNodes({ nodeName, nodeSelector, ...flags }: Spec, errors: Errors): void {
  const setFields: string[] = [];
  if (nodeName === "") errors.push(invalid("spec.nodeName", "", "must be either unset or set to a non-empty string"));
  else if (nodeName !== undefined) {
    setFields.push("`nodeName`");
    addInvalidErrors(dnsSubdomainProblems(nodeName), nodeName, "spec.nodeName", errors);
  }
  if (nodeSelector !== undefined) {
    setFields.push("`nodeSelector`");
    validateNodeSelector(nodeSelector, "spec.nodeSelector", errors);
    const terms = nodeSelector.nodeSelectorTerms ?? [];
    const path = "spec.nodeSelector.nodeSelectorTerms";
    if (terms.length !== 1) errors.push(invalid(path, terms, "must have exactly one node selector term"));
  }
  for (const key of ["allNodes", "perDeviceNodeSelection"] as const) {
    if (flags[key] === true) setFields.push(`\`${key}\``);
    else if (flags[key] === false) errors.push(invalid(`spec.${key}`, false, "must be either unset or set to true"));
  }
  const detail = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";
  if (setFields.length === 0) errors.push(required("spec", detail));
  else if (setFields.length > 1)
    errors.push(invalid("spec", `{${setFields.join(", ")}}`, `${detail}, but multiple fields are set`));
}
