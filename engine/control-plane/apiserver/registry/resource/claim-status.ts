// After kubernetes v1.36 pkg/apis/resource/validation/validation.go ValidateResourceClaimStatusUpdate.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { validateConditions } from "../validation/conditions.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import {
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
} from "../validation/field-error.ts";
import { validateInterfaceAddress } from "../validation/ip-address.ts";
import { validateImmutable } from "../metadata.ts";
import { validateNodeSelector } from "../pod/affinity.ts";
import { validateDriverName } from "../pod/volume-sources.ts";
import { type Errors, requireNonEmpty } from "../validation/rules.ts";
import { validateBindingConditions } from "./binding-conditions.ts";
import { validateOpaque, validateRaw, validateToleration } from "./configuration.ts";
import { CONFIG_MAX, REQUESTS_MAX, requestNames, validateReference, validateReferences } from "./device-claim.ts";
import { validateList } from "./lists.ts";
import { validateDnsLabel, validatePoolName } from "./names.ts";

type Claim = DecodedObject<api.ResourceClaim>;
type Status = Decoded<api.ResourceClaimStatus>;
type Allocation = Decoded<api.AllocationResult>;
type DeviceStatus = Decoded<api.AllocatedDeviceStatus>;

/** Source: ResourceClaimReservedForMaxSize, AllocatedDeviceStatusMaxConditions. */
const CONSUMERS_MAX = 256;
const CONDITIONS_MAX = 8;

export function validateClaimStatus(claim: Claim, old: Claim): readonly FieldError[] {
  const errors: Errors = [];
  const { status = {} } = claim;
  const { allocation, reservedFor = [], devices } = status;
  validateList(reservedFor, {
    path: "status.reservedFor",
    errors,
    max: CONSUMERS_MAX,
    validate: (consumer, path) => {
      for (const key of ["resource", "name", "uid"] as const) requireNonEmpty(consumer[key], `${path}.${key}`, errors);
    },
    keyOf: ({ uid = "" }) => uid,
  });
  const allocated = new Set((allocation?.devices?.results ?? []).map(idOf));
  validateList(devices, {
    path: "status.devices",
    errors,
    validate: (device, path) => validateDeviceStatus(device, path, { allocated, errors }),
    keyOf: idOf,
    keyText: idText,
  });
  validateReservedFor(claim, old.status ?? {}, errors);
  const before = old.status?.allocation;
  if (before !== undefined && allocation !== undefined)
    validateImmutable(allocation, before, "status.allocation", errors);
  else if (allocation !== undefined)
    validateAllocation(allocation, { names: requestNames(claim.spec?.devices ?? {}), errors });
  return errors;
}

/** A claim can be reserved only once it is allocated, and gains no consumers while it is being deleted. */
function validateReservedFor({ metadata, status = {} }: Claim, old: Status, errors: Errors): void {
  const { allocation, reservedFor = [] } = status;
  if (reservedFor.length === 0) return;
  const path = "status.reservedFor";
  if (allocation === undefined)
    return void errors.push(forbidden(path, "may not be specified when `allocated` is not set"));
  if (metadata.deletionTimestamp === undefined) return;
  const before = old.reservedFor ?? [];
  if (reservedFor.some((consumer) => !before.some((known) => isSemanticallyEqual(known, consumer)))) {
    errors.push(
      forbidden(path, "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set"),
    );
  }
}

interface AllocationContext {
  readonly names: ReadonlySet<string>;
  readonly errors: Errors;
}

function validateAllocation({ devices = {}, nodeSelector }: Allocation, { names, errors }: AllocationContext): void {
  const path = "status.allocation";
  validateList(devices.results, {
    path: `${path}.devices.results`,
    errors,
    max: REQUESTS_MAX,
    validate: (result, at) => {
      validateReference(result.request ?? "", `${at}.request`, { names, errors });
      validateDevice(result, at, errors);
      validateBindingConditions(result, at, errors);
      for (const [index, toleration] of (result.tolerations ?? []).entries())
        validateToleration(toleration, `${at}.tolerations[${index}]`, errors);
      validateShareId(result.shareID, `${at}.shareID`, errors);
    },
  });
  validateList(devices.config, {
    path: `${path}.devices.config`,
    errors,
    // As many for the class as for the claim.
    max: 2 * CONFIG_MAX,
    validate: ({ source = "", requests, opaque }, at) => {
      if (source === "") errors.push(required(`${at}.source`));
      else if (source !== "FromClaim" && source !== "FromClass")
        errors.push(notSupported(`${at}.source`, source, ["FromClaim", "FromClass"]));
      validateReferences(requests, `${at}.requests`, { names, errors });
      validateOpaque(opaque, at, errors);
    },
  });
  if (nodeSelector !== undefined) validateNodeSelector(nodeSelector, `${path}.nodeSelector`, errors);
}

type DeviceId = Pick<DeviceStatus, "driver" | "pool" | "device" | "shareID">;

/** Source: structured.SharedDeviceID, as Go prints it. */
function idText({ driver = "", pool = "", device = "", shareID = "" }: DeviceId): object {
  return { Driver: driver, Pool: pool, Device: device, ShareID: shareID };
}

function idOf(device: DeviceId): string {
  return JSON.stringify(idText(device));
}

function validateDevice({ driver, pool = "", device = "" }: DeviceId, path: string, errors: Errors): void {
  validateDriverName(driver, `${path}.driver`, errors);
  validatePoolName(pool, `${path}.pool`, errors);
  validateDnsLabel(device, `${path}.device`, errors);
}

/**
 * Source: validateUID. Upstream has separate messages, from its UUID library, for a string that is not a UUID at all.
 */
function validateShareId(id: string | undefined, path: string, errors: Errors): void {
  if (id === undefined || /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(id)) return;
  const detail =
    "uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters";
  errors.push(invalid(path, id, detail));
}

function validateDeviceStatus(
  device: DeviceStatus,
  path: string,
  { allocated, errors }: { readonly allocated: ReadonlySet<string>; readonly errors: Errors },
): void {
  const { conditions, data, networkData } = device;
  validateDevice(device, path, errors);
  validateShareId(device.shareID, `${path}.shareID`, errors);
  if (!allocated.has(idOf(device)))
    errors.push(invalid(path, idText(device), "must be an allocated device in the claim"));
  const count = (conditions ?? []).length;
  if (count > CONDITIONS_MAX) errors.push(tooMany(`${path}.conditions`, count, CONDITIONS_MAX));
  validateConditions(conditions, `${path}.conditions`, errors);
  if (data !== undefined && data !== null) validateRaw(data, `${path}.data`, errors);
  if (networkData !== undefined) validateNetwork(networkData, `${path}.networkData`, errors);
}

/** Source: NetworkDeviceDataInterfaceNameMaxLength, NetworkDeviceDataHardwareAddressMaxLength, NetworkDeviceDataMaxIPs. */
const INTERFACE_MAX = 256;
const HARDWARE_MAX = 128;
const ADDRESSES_MAX = 16;

function validateNetwork(
  { interfaceName = "", hardwareAddress = "", ips }: Decoded<api.NetworkDeviceData>,
  path: string,
  errors: Errors,
): void {
  if (byteLength(interfaceName) > INTERFACE_MAX) errors.push(tooLong(`${path}.interfaceName`, INTERFACE_MAX));
  if (byteLength(hardwareAddress) > HARDWARE_MAX) errors.push(tooLong(`${path}.hardwareAddress`, HARDWARE_MAX));
  validateList(ips, {
    path: `${path}.ips`,
    errors,
    max: ADDRESSES_MAX,
    validate: (address, at) => validateInterfaceAddress(address, at, errors),
    keyOf: (address) => address,
  });
}
