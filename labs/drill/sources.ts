// Decides which files are charts, kustomizations and plain manifests.
import { parseYaml } from "@workbook/engine";
import { fieldAt, isFields } from "./manifest.ts";
import type { DrillInput } from "./report.ts";

export interface Sources {
  /** Directories and archives, without their subcharts. */
  readonly charts: readonly string[];
  /** The kustomization files that no other one uses. */
  readonly kustomizations: readonly string[];
  /** Files beside a kustomization that it does not use. */
  readonly unused: readonly string[];
  /** The files that belong to neither. */
  readonly others: readonly string[];
}

const CHART = /(?:^|\/)Chart\.yaml$/;
const ARCHIVE = /\.(?:tgz|tar\.gz)$/;
const KUSTOMIZATION = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/;

export function sourcesOf({ files, paths, values = [] }: DrillInput): Sources {
  const wanted = Object.keys(files)
    .filter((path) => !values.includes(path) && (paths?.some((root) => isWithin(root, path)) ?? true))
    .toSorted();
  const directories = wanted.filter((path) => CHART.test(path)).map(directoryOf);
  const outermost = directories.filter((path) => !directories.some((other) => other !== path && isWithin(other, path)));
  const outsideCharts = wanted.filter((path) => !outermost.some((chart) => isWithin(chart, path)));
  const kustomizations = outsideCharts.filter((path) => KUSTOMIZATION.test(path));
  const used = new Set(kustomizations.flatMap((path) => kustomizationReferences(path, files[path] ?? "")));
  const roots = kustomizations.filter((path) => !used.has(directoryOf(path)) && !isComponent(files[path] ?? ""));
  const rest = outsideCharts.filter((path) => !KUSTOMIZATION.test(path) && !used.has(path));
  const isInKustomization = (path: string): boolean =>
    paths?.includes(path) !== true && kustomizations.some((file) => directoryOf(file) === directoryOf(path));
  return {
    charts: [...outermost, ...rest.filter((path) => ARCHIVE.test(path))],
    kustomizations: roots,
    unused: rest.filter((path) => !ARCHIVE.test(path) && isInKustomization(path)),
    others: rest.filter((path) => !ARCHIVE.test(path) && !isInKustomization(path)),
  };
}

/** The paths that a kustomization may refer to. It is empty for any other file. */
export function kustomizationReferences(path: string, text: string): readonly string[] {
  if (!KUSTOMIZATION.test(path)) return [];
  const generators = ["files", "envs", "env"];
  const holders = ["patches", "patchesJson6902", "replacements", "configMapGenerator", "secretGenerator"];
  const lists = ["resources", "bases", "components", "crds", "patchesStrategicMerge", "transformers", "configurations"];
  const document = firstDocument(text);
  const items = [...lists, ...holders].flatMap((field) => [fieldAt(document, field)].flat());
  return items
    .flatMap((item) => (isFields(item) ? ["path", ...generators].flatMap((field) => [item[field]].flat()) : [item]))
    .filter((item): item is string => typeof item === "string" && !/\n|:\/\/|^\//.test(item))
    .map((item) => joinPath(directoryOf(path), item.replace(/^.*=/, "")))
    .filter((reference) => reference !== directoryOf(path));
}

function isComponent(text: string): boolean {
  return fieldAt(firstDocument(text), "kind") === "Component";
}

function firstDocument(text: string): unknown {
  const parsed = parseYaml(text);
  return parsed.kind === "error" ? undefined : parsed.documents[0]?.value;
}

function isWithin(root: string, path: string): boolean {
  return root === "." || path === root || path.startsWith(`${root}/`);
}

export function directoryOf(path: string): string {
  return path.includes("/") ? path.slice(0, path.lastIndexOf("/")) : ".";
}

export function joinPath(directory: string, path: string): string {
  const parts: string[] = [];
  for (const part of `${directory}/${path}`.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return (directory.startsWith("/") ? "/" : "") + (parts.join("/") || ".");
}
