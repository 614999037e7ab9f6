// After kubernetes v1.36 pkg/registry/storage/*/strategy.go, pkg/apis/storage/{v1/defaults,validation/validation}.go.
import type * as api from "../../../../api/generated/types.ts";
import { byteLength, labelKeyProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameCell } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid, notSupported, required, tooLong } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateImmutable } from "../metadata.ts";
import { nodeLabelDeprecation } from "../validation/node-labels.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";
import { withDefaults } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { validateTopologies } from "./topologies.ts";

type StorageClass = DecodedObject<api.StorageClass>;

export const storageClasses: Strategy<StorageClass> = kindStrategy<StorageClass>({
  place: ["storage.k8s.io", "v1", "storageclasses"],
  defaults: (storageClass) => withDefaults(storageClass, { reclaimPolicy: "Delete", volumeBindingMode: "Immediate" }),
  validate: validateClass,
  validateUpdate: (storageClass, old) => {
    const errors: Errors = [];
    for (const key of ["parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"] as const)
      validateImmutable(storageClass[key], old[key], key, errors);
    return errors;
  },
  warnings: ({ allowedTopologies = [] }) =>
    allowedTopologies.flatMap(({ matchLabelExpressions = [] }, index) =>
      matchLabelExpressions.flatMap(({ key = "" }, at) => {
        const text = nodeLabelDeprecation(key);
        return text === undefined ? [] : [`allowedTopologies[${index}].matchLabelExpressions[${at}].key: ${text}`];
      }),
    ),
  cells: (storageClass, now) => {
    return [
      nameCell(storageClass, [
        "storageclass.kubernetes.io/is-default-class",
        "storageclass.beta.kubernetes.io/is-default-class",
      ]),
      storageClass.provisioner ?? "",
      storageClass.reclaimPolicy ?? "Delete",
      storageClass.volumeBindingMode ?? "Immediate",
      storageClass.allowVolumeExpansion ?? false,
      age(storageClass, now),
    ];
  },
});

/** Source: maxProvisionerParameterSize, maxProvisionerParameterLen. */
const PARAMETERS_MAX = 512;
const PARAMETERS_BYTES_MAX = 262_144;

function validateClass(storageClass: StorageClass): readonly FieldError[] {
  const errors: Errors = [];
  const { provisioner = "", parameters = {}, reclaimPolicy, volumeBindingMode } = storageClass;
  validateProvisioner(provisioner, "provisioner", errors);
  validateParameters(parameters, "parameters", errors);
  if (isSet(reclaimPolicy) && reclaimPolicy !== "Delete" && reclaimPolicy !== "Retain") {
    errors.push(notSupported("reclaimPolicy", reclaimPolicy, ["Delete", "Retain"]));
  }
  const modes = ["Immediate", "WaitForFirstConsumer"];
  if (volumeBindingMode === undefined) errors.push(required("volumeBindingMode"));
  else if (!modes.includes(volumeBindingMode)) errors.push(notSupported("volumeBindingMode", volumeBindingMode, modes));
  validateTopologies(storageClass.allowedTopologies ?? [], errors);
  return errors;
}

function validateProvisioner(name: string, path: string, errors: Errors): void {
  if (name === "") errors.push(required(path));
  else addInvalidErrors(labelKeyProblems(name.toLowerCase()), name.toLowerCase(), path, errors);
}

function validateParameters(parameters: Readonly<Record<string, string>>, path: string, errors: Errors): void {
  const entries = Object.entries(parameters);
  if (entries.length > PARAMETERS_MAX) return void errors.push(tooLong(path, PARAMETERS_MAX));
  for (const [key] of entries) if (key === "") errors.push(invalid(path, key, "field can not be empty."));
  const bytes = entries.reduce((sum, [key, value]) => sum + byteLength(key) + byteLength(value), 0);
  if (bytes > PARAMETERS_BYTES_MAX) errors.push(tooLong(path, PARAMETERS_BYTES_MAX));
}

type AttributesClass = DecodedObject<api.VolumeAttributesClass>;

export const volumeAttributesClasses: Strategy<AttributesClass> = kindStrategy<AttributesClass>({
  place: ["storage.k8s.io", "v1", "volumeattributesclasses"],
  validate: validateAttributes,
  validateUpdate: (attributesClass, old) => [
    ...(attributesClass.driverName === old.driverName
      ? []
      : [forbidden("driverName", "updates to driverName are forbidden.")]),
    ...(isSemanticallyEqual(attributesClass.parameters, old.parameters)
      ? []
      : [forbidden("parameters", "updates to parameters are forbidden.")]),
  ],
  cells: (attributesClass, now) => [
    nameCell(attributesClass, ["volumeattributesclass.alpha.kubernetes.io/is-default-class"]),
    attributesClass.driverName ?? "",
    age(attributesClass, now),
  ],
});

function validateAttributes({ driverName = "", parameters = {} }: AttributesClass): readonly FieldError[] {
  const errors: Errors = [];
  validateProvisioner(driverName, "driverName", errors);
  validateParameters(parameters, "parameters", errors);
  if (Object.keys(parameters).length === 0)
    errors.push(required("parameters", "must contain at least one key/value pair"));
  return errors;
}
