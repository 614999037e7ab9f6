// After kubernetes v1.36 pkg/apis/resource/validation/validation.go validateDevice.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength, dnsSubdomainProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, invalid, required, tooLong } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { validateNodeSelector } from "../pod/affinity.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { validateBindingConditions } from "./binding-conditions.ts";
import { validateTaint } from "./configuration.ts";
import { validateList, validateMap } from "./lists.ts";
import { validateDnsLabel, validateQualifiedName } from "./names.ts";
import { validateRequestPolicy } from "./request-policy.ts";

export type Device = Decoded<api.Device>;
type Attribute = Decoded<api.DeviceAttribute>;

/** Source: ResourceSliceMaxAttributesAndCapacitiesPerDevice, DeviceTaintsMaxLength, DeviceAttributeMaxValueLength. */
const PROPERTIES_MAX = 32;
const TAINTS_MAX = 16;
const VALUE_MAX = 64;
/** Source: ResourceSliceMaxDeviceCounterConsumptionsPerDevice, ResourceSliceMaxCountersPerDeviceCounterConsumption. */
const SETS_MAX = 2;
const COUNTERS_MAX = 32;

interface DeviceContext {
  readonly errors: Errors;
  /** The previous device. Its unchanged capacity and taints are not validated again. */
  readonly old: Device | undefined;
  readonly hasPerDeviceNodeSelection: boolean;
}

export function validateDevice(
  device: Device,
  path: string,
  { errors, old, hasPerDeviceNodeSelection }: DeviceContext,
): void {
  const { name = "", attributes = {}, capacity = {}, taints = [] } = device;
  validateDnsLabel(name, `${path}.name`, errors);
  const count = Object.keys(attributes).length + Object.keys(capacity).length;
  if (count > PROPERTIES_MAX) {
    const detail = `the total number of attributes and capacities must not exceed ${PROPERTIES_MAX}`;
    errors.push(invalid(path, count, detail));
  }
  validateMap(attributes, {
    path: `${path}.attributes`,
    errors,
    validateKey: validateQualifiedName,
    validate: (attribute, at) => validateAttribute(attribute, at, errors),
  });
  if (!isSemanticallyEqual(old?.capacity, device.capacity)) validateCapacity(device, `${path}.capacity`, errors);
  if (!isSemanticallyEqual(old?.taints, device.taints)) {
    const validate = (taint: (typeof taints)[number], at: string): void => validateTaint(taint, at, errors);
    validateList(taints, { path: `${path}.taints`, errors, max: TAINTS_MAX, validate });
  }
  validateCounters(device, `${path}.consumesCounters`, errors);
  validateNodes(device, path, { hasPerDeviceNodeSelection, errors });
  validateBindingConditions(device, path, errors);
}

function validateAttribute(attribute: Attribute, path: string, errors: Errors): void {
  const { string: text, version } = attribute;
  if (text !== undefined && byteLength(text) > VALUE_MAX) errors.push(tooLong(`${path}.string`, VALUE_MAX));
  if (version !== undefined) {
    if (!SEMVER.test(version))
      errors.push(invalid(`${path}.version`, version, "must be a string compatible with semver.org spec 2.0.0"));
    if (byteLength(version) > VALUE_MAX) errors.push(tooLong(`${path}.version`, VALUE_MAX));
  }
  const setFields = (["int", "bool", "string", "version"] as const).filter((key) => attribute[key] !== undefined);
  if (setFields.length === 1) return;
  const found = setFields.length === 0 ? "" : goStruct("DeviceAttribute", attribute);
  errors.push(invalid(path, found, "exactly one value must be specified"));
}

/** `1.2.3-rc.1+build.7`. */
const SEMVER =
  /^(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}(?:-(?:0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)(?:\.(?:0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*))*)?(?:\+[0-9a-zA-Z-]+(?:\.[0-9a-zA-Z-]+)*)?$/;

/** Only a device that allows multiple allocations may have a request policy. */
function validateCapacity(
  { capacity, allowMultipleAllocations: isShared }: Device,
  path: string,
  errors: Errors,
): void {
  validateMap(capacity, {
    path,
    errors,
    validateKey: validateQualifiedName,
    validate: (entry, at) => {
      if (isShared === true) validateRequestPolicy(entry, `${at}.requestPolicy`, errors);
      else if (entry.requestPolicy !== undefined)
        errors.push(forbidden(`${at}.requestPolicy`, "allowMultipleAllocations must be true"));
    },
  });
}

function validateCounters({ consumesCounters }: Device, path: string, errors: Errors): void {
  validateList(consumesCounters, {
    path,
    errors,
    max: SETS_MAX,
    validate: ({ counterSet = "", counters }, at) =>
      validateCounterSet({ name: counterSet, counters }, { path: at, key: "counterSet", errors }),
    keyOf: ({ counterSet = "" }) => counterSet,
  });
}

interface Counters {
  readonly name: string;
  readonly counters: Readonly<Record<string, unknown>> | undefined;
}

/** The name and the counters of a set, where it is declared or used. */
export function validateCounterSet(
  { name, counters = {} }: Counters,
  { path, key, errors }: { readonly path: string; readonly key: "name" | "counterSet"; readonly errors: Errors },
): void {
  if (name === "") errors.push(required(`${path}.${key}`));
  else validateDnsLabel(name, `${path}.${key}`, errors);
  if (Object.keys(counters).length === 0) errors.push(required(`${path}.counters`));
  else validateMap(counters, { path: `${path}.counters`, errors, max: COUNTERS_MAX, validateKey: validateDnsLabel });
}

/** A device must select its nodes if and only if the slice sets `perDeviceNodeSelection`. */
function validateNodes(
  device: Device,
  path: string,
  { hasPerDeviceNodeSelection, errors }: Pick<DeviceContext, "hasPerDeviceNodeSelection" | "errors">,
): void {
  const { nodeName, nodeSelector, allNodes } = device;
  if (!hasPerDeviceNodeSelection) {
    if (nodeName === undefined && nodeSelector === undefined && allNodes === undefined) return;
    const detail =
      "`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec";
    return void errors.push(invalid(path, null, detail));
  }
  const setFields: string[] = [];
  if (nodeName === "") errors.push(invalid(`${path}.nodeName`, "", "must not be empty"));
  else if (nodeName !== undefined) {
    setFields.push("`nodeName`");
    addInvalidErrors(dnsSubdomainProblems(nodeName), nodeName, `${path}.nodeName`, errors);
  }
  if (nodeSelector !== undefined) {
    setFields.push("`nodeSelector`");
    validateNodeSelector(nodeSelector, `${path}.nodeSelector`, errors);
  }
  if (allNodes === true) setFields.push("`allNodes`");
  else if (allNodes === false) errors.push(invalid(`${path}.allNodes`, false, "must be either unset or set to true"));
  const detail =
    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec";
  if (setFields.length === 0) errors.push(required(path, detail));
  else if (setFields.length > 1) errors.push(invalid(path, `{${setFields.join(", ")}}`, detail));
}
