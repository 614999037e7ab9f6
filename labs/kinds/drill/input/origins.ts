// Finds the file and the line from which a rendered object was made.
import { manifestsIn, parseDocuments } from "./documents.ts";
import { leavesOf } from "../leaves.ts";
import type { Manifest } from "../manifest.ts";
import type { DrillInput } from "../report.ts";

/** The kinds that decide a result, and that reports therefore point at. */
export const DECISIVE_KINDS: RegExp =
  /^(?:Deployment|StatefulSet|DaemonSet|Service|PodDisruptionBudget|HorizontalPodAutoscaler)$/;

/**
 * Kustomize adds prefixes and suffixes, and a patch has the name of its object. Of the definitions in the files that it read,
 * the one that has the most fields in common with the result is therefore taken.
 */
export function withOwnFiles(
  manifests: readonly Manifest[],
  read: readonly string[],
  files: DrillInput["files"],
): readonly Manifest[] {
  const definitions = read.flatMap((file) => {
    const text = files[file] ?? "";
    const documents = /\bkind\b/.test(text) ? parseDocuments(file, text) : undefined;
    if (documents?.kind !== "values") return [];
    return documents.values.flatMap(({ value, line }) => manifestsIn(value, { file, line }));
  });
  const byKind = Map.groupBy(definitions, ({ object }) => object.kind);
  return manifests.map((manifest) => {
    const { object, origin } = manifest;
    if (!DECISIVE_KINDS.test(object.kind)) return manifest;
    const ofKind = byKind.get(object.kind) ?? [];
    const named = ofKind.filter((definition) => nameOf(manifest).includes(nameOf(definition)));
    const leaves = new Set(leavesOf(object));
    const [best] = (named.length > 0 ? named : ofKind)
      .map((definition) => ({ definition, shared: leavesOf(definition.object).filter((it) => leaves.has(it)).length }))
      .toSorted((a, b) => b.shared - a.shared || nameOf(b.definition).length - nameOf(a.definition).length);
    return { object, origin: { ...origin, ...best?.definition.origin } };
  });
}

function nameOf({ object }: Manifest): string {
  const { name } = object.metadata;
  return typeof name === "string" ? name : "";
}

/** Helm keeps the order of a template's objects of one kind. If some were left out or repeated, the name decides. */
export function withTemplateLines(manifests: readonly Manifest[], files: DrillInput["files"]): readonly Manifest[] {
  const keyOf = ({ object, origin }: Manifest): string => `${object.kind} ${origin.file}`;
  const groups = Map.groupBy(manifests, keyOf);
  return manifests.map((manifest) => {
    const { object, origin } = manifest;
    const template = files[origin.file];
    if (template === undefined || !DECISIVE_KINDS.test(object.kind)) return manifest;
    const group = groups.get(keyOf(manifest)) ?? [];
    const all = definitionsIn(template);
    const ofKind = all.filter(({ kind }) => kind === object.kind);
    const candidates = ofKind.length > 0 ? ofKind : all.filter(({ kind }) => kind.includes("{{"));
    const named = candidates
      .filter(({ nameEnd }) => nameOf(manifest).endsWith(nameEnd))
      .toSorted((a, b) => b.nameEnd.length - a.nameEnd.length);
    const found =
      candidates.length === group.length ? candidates[group.indexOf(manifest)] : (named[0] ?? candidates[0]);
    return { object, origin: { ...origin, line: found?.line ?? 1 } };
  });
}

interface Definition {
  readonly kind: string;
  readonly line: number;
  /** The literal text after the last action in its name. */
  readonly nameEnd: string;
}

function definitionsIn(template: string): readonly Definition[] {
  const lines = template.split("\n");
  const valueOf = (line: string): string => line.replace(/^[^:]*:| #.*/g, "").replaceAll(/["' ]/g, "");
  return lines.flatMap((text, index) => {
    if (!text.startsWith("kind:")) return [];
    const name = lines.find((other, at) => at > index && /^ +name:|^metadata:.*name:/.test(other)) ?? "";
    const nameEnd = /(?:^|\}\})([\w.-]*)(?:,.*|\})?$/.exec(valueOf(name.replace(/^metadata:.*?name:/, ":")))?.[1] ?? "";
    const line = lines[index - 1]?.startsWith("apiVersion:") === true ? index : index + 1;
    return { kind: valueOf(text), line, nameEnd };
  });
}
