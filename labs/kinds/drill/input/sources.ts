// Decides which files are charts, kustomizations and plain manifests.
import { gunzipFile, parseTar, parseYaml, textOfBytes } from "@workbook/engine";
import { isExportedFile } from "../export/exported-files.ts";
import { buildKustomization, type Built, type ReadPath, readerOf } from "./kustomize.ts";
import { fieldAt } from "../manifest.ts";
import { directoryOf, isWithin } from "./paths.ts";
import type { DrillInput, DrillNote } from "../report.ts";
import { type DrillSentence, sentence } from "../text/catalog.ts";

export interface Sources {
  /** Directories and archives, without their subcharts. */
  readonly charts: readonly string[];
  /** Those that no other one uses. */
  readonly kustomizations: readonly Built[];
  /** The files that belong to neither, and may be manifests. */
  readonly others: readonly string[];
  readonly skipped: readonly DrillNote[];
}

const CHART = /(?:^|\/)Chart\.yaml$/;
const ARCHIVE = /\.(?:tgz|tar\.gz)$/;
export const KUSTOMIZATION: RegExp = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/;

export function sourcesOf(input: DrillInput): Sources {
  const { files, paths } = input;
  const { directories, outside } = chartDirectoriesOf(input);
  const kustomizations = kustomizationsOf(input, readerOf(input));
  const used = new Set(kustomizations.flatMap(({ read }) => read));
  const layers = outside.filter((path) => KUSTOMIZATION.test(path));
  const homes = new Set(layers.map(directoryOf));
  // The renderer has not said which files these need, so nothing below them is taken for a manifest.
  const unfinished = [
    ...kustomizations.flatMap(({ output, read }) =>
      "error" in output ? read.filter((it) => layers.includes(it)) : [],
    ),
    ...layers.filter((path) => !used.has(path)),
  ].map(directoryOf);
  const roleOf = (path: string): "chart" | "other" | DrillSentence["id"] => {
    const text = files[path];
    if (text === undefined) return "skippedUnread";
    if (ARCHIVE.test(path)) return isChartArchive(path, text) ? "chart" : "skippedArchive";
    const isInKustomization = homes.has(directoryOf(path)) || unfinished.some((home) => isWithin(home, path));
    return isInKustomization && paths?.includes(path) !== true ? "skippedUnused" : "other";
  };
  const rest = outside.filter((path) => !used.has(path)).map((path) => ({ path, role: roleOf(path) }));
  const withRole = (wanted: string): readonly string[] =>
    rest.flatMap(({ path, role }) => (role === wanted ? path : []));
  return {
    charts: [...directories, ...withRole("chart")],
    kustomizations,
    others: withRole("other"),
    skipped: rest.flatMap(({ path, role }) =>
      role === "chart" || role === "other" ? [] : { subject: path, message: sentence(role) },
    ),
  };
}

/** Builds the kustomizations that no other one uses. The renderer opens every file through `read`. */
export function kustomizationsOf(input: DrillInput, read: ReadPath): readonly Built[] {
  const layers = chartDirectoriesOf(input).outside.filter((path) => KUSTOMIZATION.test(path));
  const isPart = (text = ""): boolean => isComponent(text) || isExportedFile(text);
  const candidates = layers.filter((path) => !isPart(input.files[path]));
  const built: Built[] = [];
  const used = new Set<string>();
  // Overlays usually sort after their bases, which then need no build of their own.
  for (const file of candidates.toReversed()) {
    if (used.has(file)) continue;
    const one = buildKustomization(file, read);
    built.unshift(one);
    for (const path of one.read) if (path !== file) used.add(path);
  }
  return built.filter(({ file }) => !used.has(file));
}

function chartDirectoriesOf(input: DrillInput): Readonly<Record<"directories" | "outside", readonly string[]>> {
  const { files, unread = [], paths, values = [], baselines = [] } = input;
  const options = [...values, ...baselines];
  const wanted = [...Object.keys(files), ...unread]
    .filter((path) => !options.includes(path) && (paths?.some((root) => isWithin(root, path)) ?? true))
    .toSorted();
  const all = wanted.filter((path) => CHART.test(path)).map(directoryOf);
  const directories = all.filter((path) => !all.some((other) => other !== path && isWithin(other, path)));
  return { directories, outside: wanted.filter((path) => !directories.some((chart) => isWithin(chart, path))) };
}

function isComponent(text: string): boolean {
  const parsed = parseYaml(text);
  return parsed.kind !== "error" && fieldAt(parsed.documents[0]?.value, "kind") === "Component";
}

const UNPACKED_BYTES_MAX = 64 * 1024 * 1024;

/** An archive that cannot be unpacked counts as a chart if it has the name that `helm package` gives, so that Helm's error is reported. */
function isChartArchive(path: string, archive: string): boolean {
  const bytes = archive.startsWith("\u001F") ? gunzipFile(archive, UNPACKED_BYTES_MAX) : undefined;
  const entries = typeof bytes === "string" ? [] : parseTar(bytes === undefined ? archive : textOfBytes(bytes));
  if (entries.length === 0) return /-v?\d+\.\d+\.\d+[^/]*\.tgz$/.test(path);
  return entries.some(({ name }) => /^[^/]+\/(?:\.\/)?Chart\.yaml$/.test(name));
}
