// Builds the JSON Schema with which the editor completes and validates manifests.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Documentation, documentationOf } from "../../cli/field-descriptions.ts";

/** A node of the recorded OpenAPI document, or of the JSON Schema derived from it. */
type Schema = Readonly<Record<string, unknown>>;

/** The kinds that the editor completes and checks: those that a learner writes. */
const kinds = [
  ...[
    "Pod",
    "Service",
    "ConfigMap",
    "Secret",
    "Namespace",
    "ServiceAccount",
    "PersistentVolumeClaim",
    "LimitRange",
    "ResourceQuota",
    "PersistentVolume",
  ].map((kind) => `io.k8s.api.core.v1.${kind}`),
  ...["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"].map((kind) => `io.k8s.api.apps.v1.${kind}`),
  ...["Job", "CronJob"].map((kind) => `io.k8s.api.batch.v1.${kind}`),
  ...["Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"].map((kind) => `io.k8s.api.rbac.v1.${kind}`),
  "io.k8s.api.storage.v1.StorageClass",
  "io.k8s.api.policy.v1.PodDisruptionBudget",
  "io.k8s.api.networking.v1.NetworkPolicy",
  "io.k8s.api.networking.v1.Ingress",
  "io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler",
];

/** One JSON Schema for all these kinds, from the recorded structure, with the descriptions of the client library. */
export function makeEditorSchema(root: string): Schema {
  const path = join(root, "engine/api/openapi/definitions.json");
  const document = JSON.parse(readFileSync(path, "utf8")) as Readonly<Record<string, Schema>>;
  const definitions: Record<string, Schema> = {};
  const pending = kinds.filter((name) => document[name] !== undefined);
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    const source = document[name];
    if (source === undefined || definitions[name] !== undefined) continue;
    definitions[name] = convertDefinition(name, source, documentationOf(name));
    pending.push(...referencesIn(source));
  }
  // With `oneOf`, a mistake would get the errors of whichever kind is most similar. A document that meets no rule's
  // condition, such as a custom resource or a chart's values, is left alone.
  const builtIn = Object.values(document).flatMap((source) => typeOf(source) ?? []);
  const checked = kinds.flatMap((name) => typeOf(document[name]) ?? []);
  const allOf = [
    ...kinds.flatMap((name) => kindRule(name, typeOf(document[name]), builtIn)),
    ...[...new Set(checked.map(({ apiVersion }) => apiVersion))].map((version) => versionRule(version, builtIn)),
    // Not in the definitions, because a claim inside a StatefulSet has neither field.
    rule({ metadata: { type: "object", required: ["name"] } }, { required: ["apiVersion", "kind"] }),
  ];
  return { $schema: "http://json-schema.org/draft-07/schema#", properties: SUGGESTED, allOf, definitions };
}

/** The fields that an empty file offers. */
const SUGGESTED = { apiVersion: {}, kind: {} };

type TypeMeta = Readonly<Record<"apiVersion" | "kind", string>>;

/** Applies `schema` to a document whose first field of `fields` is present, and whose fields match. */
function rule(fields: Readonly<Record<string, Schema>>, schema: Schema): Schema {
  // oxlint-disable-next-line unicorn/no-thenable -- JSON Schema has this keyword
  return { if: { type: "object", required: Object.keys(fields).slice(0, 1), properties: fields }, then: schema };
}

/** A document of this kind must match its definition, unless it has another version of the kind. */
function kindRule(name: string, type: TypeMeta | undefined, builtIn: readonly TypeMeta[]): readonly Schema[] {
  if (type === undefined) return [];
  const others = builtIn.filter(({ kind, apiVersion }) => kind === type.kind && apiVersion !== type.apiVersion);
  const fields = { kind: { enum: [type.kind] }, apiVersion: { not: { enum: others.map((one) => one.apiVersion) } } };
  return [rule(fields, { required: ["apiVersion"], allOf: [{ $ref: `#/definitions/${name}` }] })];
}

/** An unknown kind in a built-in API version is misspelled. */
function versionRule(version: string, builtIn: readonly TypeMeta[]): Schema {
  const known = `^(${[...new Set(builtIn.map(({ kind }) => kind)), "List", "Config"].join("|")})$`;
  const own = builtIn.filter(({ apiVersion, kind }) => apiVersion === version && !/(?:List|Options)$/.test(kind));
  return rule(
    { apiVersion: { enum: [version] }, kind: { not: { pattern: known } } },
    { properties: { kind: { enum: own.map(({ kind }) => kind) } } },
  );
}

function typeOf(source: Schema | undefined): TypeMeta | undefined {
  const [groupVersionKind] = (source?.["x-kubernetes-group-version-kind"] ?? []) as readonly Readonly<
    Record<string, string>
  >[];
  if (groupVersionKind === undefined) return undefined;
  const { group = "", version = "", kind = "" } = groupVersionKind;
  return { apiVersion: group === "" ? version : `${group}/${version}`, kind };
}

/** Types whose structure in the document is narrower than what is accepted. */
const overlays: Readonly<Record<string, Schema>> = {
  "io.k8s.apimachinery.pkg.util.intstr.IntOrString": { type: ["integer", "string"] },
  "io.k8s.apimachinery.pkg.api.resource.Quantity": { type: ["number", "string"] },
};

function convertDefinition(name: string, source: Schema, documentation: Documentation): Schema {
  const overlay = overlays[name];
  if (overlay !== undefined) return overlay;
  const properties = source["properties"];
  if (typeof properties !== "object" || properties === null) return convertProperty(source, documentation.type);
  const parts = Object.entries(properties as Readonly<Record<string, Schema>>).map(([field, schema]) => [
    field,
    // A manifest that kubectl printed has a status, which nobody writes by hand.
    field === "status"
      ? { doNotSuggest: true }
      : { ...convertProperty(schema, documentation.fields.get(field)), ...typeMetaConstraint(source, field) },
  ]);
  const required = Array.isArray(source["required"]) ? { required: source["required"] } : {};
  return {
    type: "object",
    ...(documentation.type === undefined ? {} : { description: documentation.type }),
    ...required,
    additionalProperties: false,
    properties: Object.fromEntries(parts) as Schema,
  };
}

/** A kind's `apiVersion` and `kind` have one value each. */
function typeMetaConstraint(source: Schema, field: string): Schema {
  const type = typeOf(source);
  return type !== undefined && (field === "kind" || field === "apiVersion") ? { enum: [type[field]] } : {};
}

function convertProperty(schema: Schema, description: string | undefined): Schema {
  const reference = schema["$ref"];
  const about = description === undefined ? {} : { description };
  if (typeof reference === "string") return { ...about, allOf: [{ $ref: `#/definitions/${reference}` }] };
  const { type, enum: values, items, additionalProperties } = schema;
  return {
    ...about,
    ...(type === undefined ? {} : { type }),
    ...(values === undefined ? {} : { enum: values }),
    ...(items === undefined ? {} : { items: convertProperty(items as Schema, undefined) }),
    ...(isSchema(additionalProperties)
      ? { additionalProperties: convertProperty(additionalProperties, undefined) }
      : {}),
  };
}

function isSchema(value: unknown): value is Schema {
  return typeof value === "object" && value !== null;
}

function referencesIn(schema: unknown): readonly string[] {
  if (!isSchema(schema)) return [];
  const direct = typeof schema["$ref"] === "string" ? [schema["$ref"]] : [];
  const inner = Object.entries(schema).filter(([key]) => key !== "status");
  return [...direct, ...inner.flatMap(([, value]) => referencesIn(value))];
}
