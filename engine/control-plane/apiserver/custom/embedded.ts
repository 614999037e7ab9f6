// Decodes and validates embedded resources (`x-kubernetes-embedded-resource`). Follows kubernetes v1.36
// apiextensions-apiserver/pkg/apiserver/schema/objectmeta (algorithm.go, validation.go).
import { kindNameProblems, pathSegmentProblems } from "../../../api/names.ts";
import type { KubernetesObject, ObjectMeta } from "../../../api/object.ts";
import { decode } from "../registry/decoding/decode.ts";
import { errorText, type FieldError, invalid, required } from "../registry/validation/field-error.ts";
import { allowPrefix, validateAnyMetadata } from "../registry/metadata.ts";
import { memberSchema, type StructuralSchema } from "./structural.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

type Json = Readonly<Record<string, unknown>>;

/** Collects the findings while embedded objects are decoded. */
export interface EmbeddedFindings {
  /** Messages about unknown metadata fields. */
  readonly unknown: string[];
  /** Errors that make the body undecodable. */
  readonly problems: string[];
}

/** Decodes each embedded object's metadata as ObjectMeta. Returns the same value if nothing changes. */
export function readEmbedded(
  value: unknown,
  schema: StructuralSchema | undefined,
  path: string,
  findings: EmbeddedFindings,
): unknown {
  if (schema === undefined || typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown, index) =>
      readEmbedded(item, schema.items, `${path}[${String(index)}]`, findings),
    );
    return items.every((item, index) => item === value[index]) ? value : items;
  }
  const record = value as Json;
  const isEmbedded = schema["x-kubernetes-embedded-resource"] === true;
  const members = Object.entries(record).map(([key, member]): readonly [string, unknown] => {
    const memberPath = path === "" ? key : `${path}.${key}`;
    const decoded = isEmbedded ? decodeMetaField(key, member, memberPath, findings) : member;
    return [key, readEmbedded(decoded, memberSchema(schema, key), memberPath, findings)];
  });
  return members.every(([key, member]) => member === record[key]) ? value : Object.fromEntries(members);
}

function decodeMetaField(key: string, member: unknown, path: string, { unknown, problems }: EmbeddedFindings): unknown {
  if ((key === "apiVersion" || key === "kind") && typeof member !== "string") {
    problems.push(errorText(invalid(path, member, "must be a string")));
  }
  if (key !== "metadata") return member;
  const metadata = decode(member ?? {}, "ObjectMeta");
  if (metadata.kind === "failed") {
    problems.push(errorText(invalid(path, member, metadata.message)));
    return member;
  }
  unknown.push(...metadata.unknown.map((text) => text.replace('"', `"${path}.`)));
  return metadata.value;
}

/** Validates the apiVersion, kind and metadata of embedded objects. */
export function embeddedErrors(value: unknown, schema: StructuralSchema | undefined, path = ""): readonly FieldError[] {
  if (schema === undefined) return [];
  if (Array.isArray(value)) {
    return value.flatMap((item: unknown, index) => embeddedErrors(item, schema.items, `${path}[${String(index)}]`));
  }
  if (!isRecord(value)) return [];
  const errors = schema["x-kubernetes-embedded-resource"] === true ? objectErrors(value, path) : [];
  const nestedErrors = Object.entries(value).flatMap(([key, member]) =>
    embeddedErrors(member, memberSchema(schema, key), path === "" ? key : `${path}.${key}`),
  );
  return [...errors, ...nestedErrors];
}

function objectErrors(object: Json, path: string): readonly FieldError[] {
  const { apiVersion, kind, metadata } = object;
  return [
    ...(apiVersion === undefined ? [required(`${path}.apiVersion`)] : []),
    ...(kind === undefined ? [required(`${path}.kind`)] : []),
    ...(typeof apiVersion === "string" ? versionErrors(apiVersion, `${path}.apiVersion`) : []),
    ...(typeof kind === "string" ? kindErrors(kind, `${path}.kind`) : []),
    ...(isRecord(metadata) ? metadataErrors(metadata, path) : []),
  ];
}

function versionErrors(apiVersion: string, path: string): readonly FieldError[] {
  if (apiVersion === "") return [invalid(path, apiVersion, "must not be empty")];
  return apiVersion.split("/").length > 2
    ? [invalid(path, apiVersion, `unexpected GroupVersion string: ${apiVersion}`)]
    : [];
}

function kindErrors(kind: string, path: string): readonly FieldError[] {
  const problems = kind === "" ? ["must not be empty"] : kindNameProblems(kind);
  return problems.map((problem) => invalid(path, kind, problem));
}

/** An embedded object need not have a name yet. */
function metadataErrors(metadata: ObjectMeta, path: string): readonly FieldError[] {
  const object: KubernetesObject = {
    apiVersion: "",
    kind: "",
    metadata: { ...metadata, name: metadata.name ?? "none" },
  };
  const errors = validateAnyMetadata(object, metadata.namespace !== undefined, allowPrefix(pathSegmentProblems));
  return errors.map((error) => ({ ...error, field: `${path}.${error.field}` }));
}
