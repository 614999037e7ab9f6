// After kubernetes v1.36 apiextensions-apiserver/pkg/apiserver/schema/objectmeta (algorithm.go, validation.go): objects inside of objects.
import { kindNameProblems, pathSegmentProblems } from "../../api/names.ts";
import type { KubernetesObject, ObjectMeta } from "../../api/object.ts";
import { decode } from "../registry/decode.ts";
import { errorText, type FieldError, invalid, required } from "../registry/field-error.ts";
import { allowPrefix, validateAnyMetadata } from "../registry/metadata.ts";
import { memberSchema, type StructuralSchema } from "./structural.ts";
import { isRecord } from "../../formats/record.ts";

type Json = Readonly<Record<string, unknown>>;

/** What is told while embedded objects are read. */
export interface Reading {
  /** Paths of fields that no metadata has. */
  readonly unknown: string[];
  /** Why the body cannot be read at all. */
  readonly problems: string[];
}

/** The value with the metadata of embedded objects as every object has it. The very same value when there is nothing to change. */
export function readEmbedded(
  value: unknown,
  schema: StructuralSchema | undefined,
  path: string,
  reading: Reading,
): unknown {
  if (schema === undefined || typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown, index) =>
      readEmbedded(item, schema.items, `${path}[${String(index)}]`, reading),
    );
    return items.every((item, index) => item === value[index]) ? value : items;
  }
  const record = value as Json;
  const isEmbedded = schema["x-kubernetes-embedded-resource"] === true;
  const members = Object.entries(record).map(([key, member]): readonly [string, unknown] => {
    const below = path === "" ? key : `${path}.${key}`;
    const own = isEmbedded ? readOwn(key, member, below, reading) : member;
    return [key, readEmbedded(own, memberSchema(schema, key), below, reading)];
  });
  return members.every(([key, member]) => member === record[key]) ? value : Object.fromEntries(members);
}

function readOwn(key: string, member: unknown, path: string, { unknown, problems }: Reading): unknown {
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

/** What is wrong with embedded objects: each must say what it is, and its metadata follows the rules of all metadata. */
export function embeddedErrors(value: unknown, schema: StructuralSchema | undefined, path = ""): readonly FieldError[] {
  if (schema === undefined) return [];
  if (Array.isArray(value)) {
    return value.flatMap((item: unknown, index) => embeddedErrors(item, schema.items, `${path}[${String(index)}]`));
  }
  if (!isRecord(value)) return [];
  const own = schema["x-kubernetes-embedded-resource"] === true ? objectErrors(value, path) : [];
  const below = Object.entries(value).flatMap(([key, member]) =>
    embeddedErrors(member, memberSchema(schema, key), path === "" ? key : `${path}.${key}`),
  );
  return [...own, ...below];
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
