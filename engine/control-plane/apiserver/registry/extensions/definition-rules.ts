// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go; not modelled: CA bundles.
import type * as api from "../../../../api/generated/types.ts";
import { dns1035LabelProblems, dnsSubdomainProblems } from "../../../../api/names.ts";
import { duplicate, type FieldError, invalid, required, tooMany } from "../validation/field-error.ts";
import { validateImmutable } from "../metadata.ts";
import { type Errors, isSet, requireOneOf } from "../validation/rules.ts";
import { schemaAt } from "./cel-rules.ts";
import { validateConversion } from "./conversion-rules.ts";
import {
  type Definition,
  internalForm,
  type InternalSpec,
  printVersions,
  type Spec,
  type VersionSettings,
  type Version,
} from "./internal-form.ts";
import { validateNames } from "./name-rules.ts";
import { validateSchema } from "./schema-rules.ts";

export function validateDefinition(definition: Definition): readonly FieldError[] {
  return definitionErrors(definition, undefined);
}

export function validateDefinitionUpdate(definition: Definition, old: Definition): readonly FieldError[] {
  if (definition.spec === old.spec) return [];
  return definitionErrors(definition, old);
}

function validateName({ metadata, spec }: Definition, errors: Errors): void {
  const expectedName = `${spec?.names?.plural ?? ""}.${spec?.group ?? ""}`;
  for (const key of ["generateName", "name"] as const) {
    const { [key]: name = "" } = metadata;
    if (name !== "" && name !== expectedName)
      errors.push(invalid(`metadata.${key}`, name, 'must be spec.names.plural+"."+spec.group'));
  }
}

function definitionErrors(definition: Definition, old: Definition | undefined): readonly FieldError[] {
  const errors: Errors = [];
  const { spec = {} } = definition;
  if (old === undefined) validateName(definition, errors);
  validateSpec(spec, errors);
  if (old !== undefined) validateImmutableFields(spec, old, errors);
  validateStoredVersions(definition, errors);
  if (old === undefined) validateApproval(definition, errors);
  if (spec.preserveUnknownFields === true && old?.spec?.preserveUnknownFields !== true) {
    const detail =
      "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead";
    errors.push(invalid("spec.preserveUnknownFields", true, detail));
  }
  return errors;
}

const APPROVAL = "api-approved.kubernetes.io";
const APPROVAL_DOCS = "see https://github.com/kubernetes/enhancements/pull/1111";
const URL_WITH_HOST = /^[a-z][a-z0-9+.-]*:\/\/[^/\s]+/i;

/** Groups of Kubernetes itself need the approval of its reviewers. */
function validateApproval(definition: Definition, errors: Errors): void {
  const { group = "" } = definition.spec ?? {};
  if (!group.endsWith(".k8s.io") && !group.endsWith(".kubernetes.io")) return;
  const value = definition.metadata.annotations?.[APPROVAL] ?? "";
  const path = `metadata.annotations[${APPROVAL}]`;
  const requirement = `protected groups must have approval annotation "${APPROVAL}"`;
  if (value === "") errors.push(required(path, `${requirement}, ${APPROVAL_DOCS}`));
  else if (!value.startsWith("unapproved") && !URL_WITH_HOST.test(value)) {
    errors.push(
      invalid(path, value, `${requirement} with either a URL or a reason starting with "unapproved", ${APPROVAL_DOCS}`),
    );
  }
}

/** Rejects changes to the fields that stored objects depend on. */
function validateImmutableFields(spec: Spec, { spec: before = {}, status }: Definition, errors: Errors): void {
  const isEstablished =
    status?.conditions?.some((condition) => condition.type === "Established" && condition.status === "True") === true;
  if (isEstablished) {
    validateImmutable(spec.scope, before.scope, "spec.scope", errors);
    validateImmutable(spec.names?.kind, before.names?.kind, "spec.names.kind", errors);
  }
  validateImmutable(spec.group, before.group, "spec.group", errors);
  validateImmutable(spec.names?.plural, before.names?.plural, "spec.names.plural", errors);
}

/** `status.storedVersions` lists every version in which etcd may hold objects. */
function validateStoredVersions({ spec, status }: Definition, errors: Errors): void {
  const path = "status.storedVersions";
  const stored = status?.storedVersions ?? [];
  const versions = spec?.versions ?? [];
  if (stored.length === 0) return void errors.push(invalid(path, null, "must have at least one stored version"));
  const unmatched = new Set(stored);
  for (const { name = "", storage } of versions) {
    // Each stored version matches once, so a duplicate version name finds no match.
    if (!unmatched.delete(name) && storage === true)
      errors.push(invalid(path, stored, `must have the storage version ${name}`));
  }
  for (const [index, name] of stored.entries()) {
    if (versions.some((version) => version.name === name)) continue;
    const detail = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
    errors.push(invalid(`${path}[${index}]`, name, detail));
  }
}

function validateSpec(spec: Spec, errors: Errors): void {
  const { group, scope, names = {} } = spec;
  const internal = internalForm(spec);
  const { shared } = internal;
  if (!isSet(group)) errors.push(required("spec.group"));
  else if (dnsSubdomainProblems(group).length > 0)
    errors.push(invalid("spec.group", group, dnsSubdomainProblems(group).join(",")));
  else if (!group.includes(".")) errors.push(invalid("spec.group", group, "should be a domain with at least one dot"));
  requireOneOf(scope, ["Cluster", "Namespaced"], "spec.scope", errors);
  validateVersions(internal, errors);
  validateNames(names, errors);
  // The internal form holds the settings common to all versions at the top of `spec`.
  const { versions } = internal;
  const subresources = [shared, ...versions].find(
    (settings) => settings.subresources?.status !== undefined,
  )?.subresources;
  validateVersionSettings(shared, { schemaPath: "spec.validation", basePath: "spec", subresources }, errors);
  validateConversion(spec, errors);
}

function validateVersions(internal: InternalSpec, errors: Errors): void {
  const { shared, versions } = internal;
  if (shared.schema?.openAPIV3Schema === undefined) {
    for (const [index, { schema }] of versions.entries())
      if (schema?.openAPIV3Schema === undefined)
        errors.push(required(`spec.versions[${index}].schema.openAPIV3Schema`));
  }
  for (const [index, version] of versions.entries()) {
    const path = `spec.versions[${index}]`;
    validateVersionName(version.name ?? "", `${path}.name`, errors);
    for (const detail of deprecationProblems(version))
      errors.push(invalid(`${path}.deprecationWarning`, version.deprecationWarning, detail));
    const subresources = version.subresources ?? shared.subresources;
    validateVersionSettings(version, { schemaPath: `${path}.schema`, basePath: path, subresources }, errors);
  }
  const refuse = (detail: string): void => void errors.push(invalid("spec.versions", printVersions(internal), detail));
  if (new Set(versions.map(({ name }) => name)).size < versions.length) refuse("must contain unique version names");
  if (versions.filter(({ storage }) => storage === true).length !== 1)
    refuse("must have exactly one version marked as storage version");
  const first = versions[0]?.name ?? "";
  if (first !== "") validateVersionName(first, "spec.version", errors);
}

function validateVersionName(name: string, path: string, errors: Errors): void {
  const problems = dns1035LabelProblems(name);
  if (problems.length > 0) errors.push(invalid(path, name, problems.join(",")));
}

interface SettingsContext {
  readonly schemaPath: string;
  readonly basePath: string;
  /** The subresources in effect, which may be declared outside these settings. */
  readonly subresources?: Version["subresources"];
}

function validateVersionSettings(
  settings: VersionSettings,
  { schemaPath, basePath, subresources }: SettingsContext,
  errors: Errors,
): void {
  const hasStatus = (subresources ?? settings.subresources)?.status !== undefined;
  const schema = settings.schema?.openAPIV3Schema;
  // The decoded view and the generated type agree for schemas: all their fields are optional.
  if (schema !== undefined)
    errors.push(...validateSchema(schema as api.JSONSchemaProps, `${schemaPath}.openAPIV3Schema`, hasStatus));
  validateScale(settings.subresources?.scale, `${basePath}.subresources.scale`, errors);
  for (const [index, column] of (settings.additionalPrinterColumns ?? []).entries())
    validateColumn(column, `${basePath}.additionalPrinterColumns[${index}]`, errors);
  validateSelectableFields(settings, basePath, errors);
}

function validateScale(scale: NonNullable<Version["subresources"]>["scale"], path: string, errors: Errors): void {
  if (scale === undefined) return;
  const { specReplicasPath = "", statusReplicasPath = "", labelSelectorPath = "" } = scale;
  const rows = [
    ["specReplicasPath", specReplicasPath, [".spec."], "should be a json path under .spec"],
    ["statusReplicasPath", statusReplicasPath, [".status."], "should be a json path under .status"],
    [
      "labelSelectorPath",
      labelSelectorPath,
      [".spec.", ".status."],
      "should be a json path under either .spec or .status",
    ],
  ] as const;
  for (const [key, value, roots, detail] of rows) {
    const at = `${path}.${key}`;
    if (value === "" && key !== "labelSelectorPath") errors.push(required(at));
    else if (value !== "" && !value.startsWith(".")) errors.push(invalid(at, value, SIMPLE_PATH));
    else if (value !== "" && !roots.some((root) => value.startsWith(root))) errors.push(invalid(at, value, detail));
  }
}

const SIMPLE_PATH = "must be a simple json path starting with .";

/** Source: MaxSelectableFields. */
const SELECTABLE_MAX = 8;
const selectableTypes: ReadonlySet<string | undefined> = new Set(["string", "boolean", "integer"]);

function validateSelectableFields(settings: VersionSettings, root: string, errors: Errors): void {
  const fields = settings.selectableFields ?? [];
  if (fields.length === 0) return;
  if (settings.schema?.openAPIV3Schema === undefined) {
    const detail =
      root === "spec"
        ? "may only be set when validations.schema is included"
        : "may only be set when `version.schema.openAPIV3Schema` is not included";
    return void errors.push(invalid(`${root}.selectableFields`, "", detail));
  }
  // As above: all fields of a schema are optional.
  const schema = settings.schema.openAPIV3Schema as api.JSONSchemaProps;
  const seen = new Set<string>();
  for (const [index, { jsonPath = "" }] of fields.entries()) {
    const path = `${root}.selectableFields[${index}].jsonPath`;
    const found = jsonPath.includes("[") ? undefined : schemaAt(schema, jsonPath);
    if (jsonPath === "") errors.push(required(path));
    else if (found === undefined) errors.push(invalid(path, jsonPath, `is an invalid path: ${pathProblem(jsonPath)}`));
    else {
      if (jsonPath.startsWith(".metadata"))
        errors.push(invalid(path, jsonPath, "must not point to fields in metadata"));
      if (!selectableTypes.has(found.type)) errors.push(invalid(path, jsonPath, SELECTABLE_PROBLEM));
      if (seen.has(jsonPath)) errors.push(duplicate(path, jsonPath));
      seen.add(jsonPath);
    }
  }
  if (seen.size > SELECTABLE_MAX) errors.push(tooMany(`${root}.selectableFields`, seen.size, SELECTABLE_MAX));
}

/** Source: ValidFieldPath of pkg/apiserver/schema/cel/validation.go. */
function pathProblem(jsonPath: string): string {
  const first = /^[^.[]+/.exec(jsonPath)?.[0];
  if (first !== undefined) return `expected [ or . but got: ${first}`;
  return jsonPath.includes("[") ? "array notation is not allowed" : "does not refer to a valid field";
}

const SELECTABLE_PROBLEM =
  "must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.";

/** Source: validateDeprecationWarning: 256 characters that print. */
const WARNING_MAX = 256;

function deprecationProblems({ deprecated, deprecationWarning: text }: Version): readonly string[] {
  if (text === undefined) return [];
  if (deprecated !== true) return ["can only be set for deprecated versions"];
  const problems: string[] = [];
  if (text.length > WARNING_MAX) problems.push(`must be <= ${WARNING_MAX} characters long`);
  if (text === "") problems.push("must not be an empty string");
  const at = text.search(/[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Zl}\p{Zp}]/u);
  if (at >= 0)
    problems.push(`must only contain printable UTF-8 characters; non-printable character found at index ${at}`);
  return problems;
}

const COLUMN_TYPES: readonly string[] = ["boolean", "date", "integer", "number", "string"];
const COLUMN_FORMATS = [
  "byte",
  "date",
  "date-time",
  "double",
  "float",
  "int32",
  "int64",
  "password",
] as readonly string[];

type Column = NonNullable<Version["additionalPrinterColumns"]>[number];

function validateColumn(column: Column, path: string, errors: Errors): void {
  const { name, type, format, jsonPath = "" } = column;
  const types = `must be one of ${COLUMN_TYPES.join(",")}`;
  if (!isSet(name)) errors.push(required(`${path}.name`));
  if (!isSet(type)) errors.push(required(`${path}.type`, types));
  else if (!COLUMN_TYPES.includes(type)) errors.push(invalid(`${path}.type`, type, types));
  if (isSet(format) && !COLUMN_FORMATS.includes(format))
    errors.push(invalid(`${path}.format`, format, `must be one of ${COLUMN_FORMATS.join(",")}`));
  if (jsonPath === "") errors.push(required(`${path}.JSONPath`));
  else if (!jsonPath.startsWith(".")) errors.push(invalid(`${path}.JSONPath`, jsonPath, SIMPLE_PATH));
}
