// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/v1/conversion.go: the form in which a definition is checked.
import type * as api from "../../../../api/generated/types.ts";
import { goJson } from "../../../../api/go/quote.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type Printed, printed } from "../validation/field-error.ts";
import { printSchema } from "./print-schema.ts";

export type Definition = DecodedObject<api.CustomResourceDefinition>;
export type Spec = NonNullable<Definition["spec"]>;
export type Version = NonNullable<Spec["versions"]>[number];

/** The settings that can differ between the versions of a custom resource. */
export type VersionSettings = Pick<
  Version,
  "schema" | "subresources" | "additionalPrinterColumns" | "selectableFields"
>;

export interface InternalSpec {
  /** The settings that are equal in all versions. They are removed from `versions`. */
  readonly shared: VersionSettings;
  readonly versions: readonly Version[];
  /** Whether `spec.versions` is present, even if empty. */
  readonly isListed: boolean;
}

const SETTING_FIELDS = ["schema", "subresources", "additionalPrinterColumns", "selectableFields"] as const;

export function internalForm(spec: Spec): InternalSpec {
  const versions = spec.versions ?? [];
  const isListed = Array.isArray(spec.versions);
  const [first] = versions;
  if (first === undefined) return { shared: {}, versions, isListed };
  const sharedFields = SETTING_FIELDS.filter((field) =>
    versions.every((version) => isSemanticallyEqual(version[field], first[field])),
  );
  const shared = Object.fromEntries(sharedFields.map((field) => [field, first[field]])) as VersionSettings;
  const cleared = Object.fromEntries(sharedFields.map((field) => [field, undefined]));
  return { shared, versions: versions.map((version) => ({ ...version, ...cleared })), isListed };
}

/** Formats the versions for an error message, with Go's field names. */
export function printVersions({ versions, isListed }: InternalSpec): Printed {
  return printed(isListed ? goJson(versions.map(internalVersion)) : "null");
}

function internalVersion(version: Version): object {
  const { name = "", served = false, storage = false, deprecated = false, deprecationWarning = null } = version;
  const schema = version.schema?.openAPIV3Schema;
  return {
    Name: name,
    Served: served,
    Storage: storage,
    Deprecated: deprecated,
    DeprecationWarning: deprecationWarning,
    // The decoded view and the generated type agree for schemas: all their fields are optional.
    Schema: schema === undefined ? null : { OpenAPIV3Schema: printSchema(schema as api.JSONSchemaProps) },
    Subresources: internalSubresources(version.subresources),
    AdditionalPrinterColumns: version.additionalPrinterColumns?.map(internalColumn) ?? null,
    SelectableFields: version.selectableFields?.map(({ jsonPath = "" }) => ({ JSONPath: jsonPath })) ?? null,
  };
}

function internalSubresources(subresources: Version["subresources"]): object | null {
  if (subresources === undefined) return null;
  const { status, scale } = subresources;
  const { specReplicasPath = "", statusReplicasPath = "", labelSelectorPath = null } = scale ?? {};
  return {
    Status: status === undefined ? null : {},
    Scale:
      scale === undefined
        ? null
        : {
            SpecReplicasPath: specReplicasPath,
            StatusReplicasPath: statusReplicasPath,
            LabelSelectorPath: labelSelectorPath,
          },
  };
}

function internalColumn(column: NonNullable<Version["additionalPrinterColumns"]>[number]): object {
  const { name = "", type = "", format = "", description = "", priority = 0, jsonPath = "" } = column;
  return { Name: name, Type: type, Format: format, Description: description, Priority: priority, JSONPath: jsonPath };
}
