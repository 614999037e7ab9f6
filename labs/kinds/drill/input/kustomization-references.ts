// A released export. The drill itself asks the renderer which files it reads, which also finds those that other files name.
import { parseYaml } from "@workbook/engine";
import { fieldAt, isFields } from "../manifest.ts";
import { directoryOf, joinPath } from "./paths.ts";
import { KUSTOMIZATION } from "./sources.ts";

const LISTS = ["resources", "bases", "components", "crds", "patchesStrategicMerge", "transformers", "configurations"];
const HOLDERS = ["patches", "patchesJson6902", "replacements", "configMapGenerator", "secretGenerator"];
const HELD = ["path", "files", "envs", "env"];

/** The paths that a kustomization may refer to. It is empty for any other file. */
export function kustomizationReferences(path: string, text: string): readonly string[] {
  if (!KUSTOMIZATION.test(path)) return [];
  const parsed = parseYaml(text);
  const document = parsed.kind === "error" ? undefined : parsed.documents[0]?.value;
  return [...LISTS, ...HOLDERS]
    .flatMap((field) => [fieldAt(document, field)].flat())
    .flatMap((item) => (isFields(item) ? HELD.flatMap((field) => [item[field]].flat()) : [item]))
    .filter((item): item is string => typeof item === "string" && !/\n|:\/\/|^\//.test(item))
    .map((item) => joinPath(directoryOf(path), item.replace(/^.*=/, "")))
    .filter((reference) => reference !== directoryOf(path));
}
