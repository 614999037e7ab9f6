// After kubernetes v1.36 pkg/registry/storage/*/strategy.go, pkg/apis/storage/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems, labelKeyProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, invalid, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateLabelSelector } from "../validation/label-selector.ts";
import { validateImmutable } from "../metadata.ts";
import { validateDriverName } from "../pod/volume-sources.ts";
import { type Errors, requireNonNegative, requireNonNegativeQuantity, addInvalidErrors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type CsiNode = DecodedObject<api.CSINode>;
type Driver = NonNullable<NonNullable<CsiNode["spec"]>["drivers"]>[number];

export const csiNodes: Strategy<CsiNode> = kindStrategy<CsiNode>({
  place: ["storage.k8s.io", "v1", "csinodes"],
  unconditionalUpdate: false,
  validate,
  validateUpdate: (node, old) => [
    ...validate(node),
    ...(old.spec?.drivers ?? []).flatMap((before) => immutableDriverErrors(node.spec?.drivers ?? [], before)),
  ],
  cells: (node, now) => [nameOf(node), (node.spec?.drivers ?? []).length, age(node, now)],
});

/** Only a driver's `allocatable` may change. */
function immutableDriverErrors(drivers: readonly Driver[], old: Driver): readonly FieldError[] {
  const before = withField(old, "allocatable", undefined);
  return drivers
    .filter(({ name }) => name === old.name)
    .map((driver) => withField(driver, "allocatable", undefined))
    .filter((driver) => !isSemanticallyEqual(driver, before))
    .map((driver) => invalid("spec.drivers", goStruct("CSINodeDriver", driver), "field is immutable"));
}

/** Source: csiNodeIDMaxLength. */
const ID_MAX = 256;

function validate({ spec }: CsiNode): readonly FieldError[] {
  const errors: Errors = [];
  const names = new Set<string>();
  for (const [index, driver] of (spec?.drivers ?? []).entries()) {
    const path = `spec.drivers[${index}]`;
    const { name = "", nodeID = "", allocatable, topologyKeys } = driver;
    validateDriverName(name, `${path}.name`, errors);
    if (nodeID === "") errors.push(required(`${path}.nodeID`));
    if (nodeID.length > ID_MAX) errors.push(invalid(`${path}.nodeID`, nodeID, `must be ${ID_MAX} characters or less`));
    requireNonNegative(allocatable?.count, `${path}.allocatable.count`, errors);
    if (names.has(name)) errors.push(duplicate(`${path}.name`, name));
    names.add(name);
    validateKeys(topologyKeys ?? [], path, errors);
  }
  return errors;
}

function validateKeys(keys: readonly string[], path: string, errors: Errors): void {
  for (const [index, key] of keys.entries()) {
    if (key === "") errors.push(required(path));
    if (keys.indexOf(key) < index) errors.push(duplicate(path, key));
    addInvalidErrors(labelKeyProblems(key), key, path, errors);
  }
}

type Capacity = DecodedObject<api.CSIStorageCapacity>;

export const csiStorageCapacities: Strategy<Capacity> = kindStrategy<Capacity>({
  place: ["storage.k8s.io", "v1", "csistoragecapacities"],
  unconditionalUpdate: false,
  validate: validateCapacity,
  validateUpdate: (storageCapacity, old) => {
    const errors: Errors = [];
    validateImmutable(storageCapacity.nodeTopology, old.nodeTopology, "nodeTopology", errors);
    validateImmutable(storageCapacity.storageClassName, old.storageClassName, "storageClassName", errors);
    return errors;
  },
  cells: (storageCapacity) => [nameOf(storageCapacity), storageCapacity.metadata.creationTimestamp ?? ""],
});

function validateCapacity({ storageClassName = "", nodeTopology, capacity }: Capacity): readonly FieldError[] {
  const errors: Errors = [];
  validateLabelSelector(nodeTopology, "nodeTopology", errors);
  addInvalidErrors(dnsSubdomainProblems(storageClassName), storageClassName, "storageClassName", errors);
  if (capacity !== undefined) requireNonNegativeQuantity(capacity, "capacity", errors);
  return errors;
}
