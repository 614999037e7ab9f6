// A patch is a list of documents: a strategic merge patch for each changed object, and each new object in full.
import { applyStrategicMergePatch, printYaml, schemaOfKind } from "@workbook/engine";
import { parseDocuments } from "../input/documents.ts";
import { type Fields, fieldAt, idOf, isFields, type Manifest, type ManifestObject } from "../manifest.ts";
import type { DrillProblem } from "../report.ts";
import { type DrillSentence, sentence } from "../text/catalog.ts";

export type Patch = readonly ManifestObject[];

/** A change, or why none is offered. */
export type Remedy = Proposal | DrillSentence;

export interface Proposal {
  readonly patch: Patch;
  readonly changes: readonly DrillSentence[];
  readonly caveats?: readonly DrillSentence[];
}

const PATCH_FILE = "patch";

export function patchFor({ object }: Manifest, spec: Fields): ManifestObject {
  const { apiVersion, kind, metadata } = object;
  const { name = "", namespace } = metadata;
  return { apiVersion, kind, metadata: namespace === undefined ? { name } : { name, namespace }, spec };
}

export function formatPatch(patch: Patch): string {
  return patch.map((document) => printYaml(document)).join("---\n");
}

export function parsePatch(text: string): Patch | DrillProblem {
  const documents = parseDocuments(PATCH_FILE, text);
  if (documents.kind === "problem") return documents.problem;
  const unnamed = documents.values.find(({ value }) =>
    [["apiVersion"], ["kind"], ["metadata", "name"]].some((path) => typeof fieldAt(value, ...path) !== "string"),
  );
  if (unnamed !== undefined) return { file: PATCH_FILE, line: unnamed.line, message: sentence("unnamedPatch") };
  return documents.values.map(({ value }) => value as ManifestObject);
}

/** Only a budget is ever new, so that a mistyped name does not add half a Deployment. */
export function applyPatch(manifests: readonly Manifest[], patch: Patch): readonly Manifest[] | DrillProblem {
  const patched = [...manifests];
  for (const document of patch) {
    const index = patched.findIndex(({ object }) => idOf(object) === idOf(document));
    const target = patched[index];
    if (target === undefined && document.kind === "PodDisruptionBudget") {
      patched.push({ object: document, origin: { file: PATCH_FILE } });
      continue;
    }
    const [version = "", group = ""] = document.apiVersion.split("/").toReversed();
    const schema = schemaOfKind(group, version, document.kind);
    const result = target && schema && applyStrategicMergePatch(target.object, document, schema);
    if (target === undefined || result?.kind !== "patched")
      return { file: PATCH_FILE, message: sentence("patchDoesNotApply", { object: idOf(document) }) };
    patched[index] = { ...target, object: result.value as ManifestObject };
  }
  return patched;
}

/** One patch with the effect of both. */
export function mergePatches(first: Patch, second: Patch): Patch {
  return mergeBy(first, second, (document) => idOf(document as ManifestObject)) as Patch;
}

function mergeBy(first: readonly unknown[], second: readonly unknown[], keyOf: (item: unknown) => unknown): unknown[] {
  const merged = new Map(first.map((item) => [keyOf(item), item]));
  for (const item of second) merged.set(keyOf(item), mergeValues(merged.get(keyOf(item)), item, ""));
  return [...merged.values()];
}

function mergeValues(first: unknown, second: unknown, field: string): unknown {
  if (Array.isArray(first) && Array.isArray(second) && ["containers", "initContainers"].includes(field))
    return mergeBy(first, second, (container) => fieldAt(container, "name"));
  if (!isFields(first) || !isFields(second)) return second;
  const changed = Object.entries(second).map(([name, value]) => [name, mergeValues(first[name], value, name)]);
  return { ...first, ...Object.fromEntries(changed) };
}
