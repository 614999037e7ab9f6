// Writes a patch in the form that its source accepts.
import { printYaml } from "@workbook/engine";
import { absorb, EMPTY, hexOf } from "../../../model/fingerprint.ts";
import { applyPatch, formatPatch, mergePatches, parsePatch, type Patch } from "../patches/patches.ts";
import { directoryOf, joinPath } from "../input/paths.ts";
import { readInput } from "../input/read.ts";
import type { DrillInput } from "../report.ts";
import { type DrillSentence, sentence } from "../text/catalog.ts";
import { DEFAULT_RELEASE, emptyCluster } from "../tools.ts";
import { valuesFor } from "./chart-values.ts";
import { type Component, componentFor, plainComponentFor } from "./component.ts";
import type { ExportedPatch } from "./exported-files.ts";
import { type Goal, isNewIn, ownerOf, workloadsUnder } from "./facts.ts";
import { type PostRenderer, postRendererFiles } from "./post-renderer.ts";

export interface ExportOptions {
  /** Where the files will be, as the reader would type it. */
  readonly directory: string;
  /** The way to that directory from one of the input. */
  readonly pathFrom: (directory: string) => string;
}

/** Exports all `patches` of the input. Several charts or overlays get a directory each. */
export function exportPatch(input: DrillInput, options: ExportOptions): ExportedPatch {
  const { manifests } = readInput(input, emptyCluster());
  const patch = (input.patches ?? []).map((text) => parsePatch(text) as Patch).reduce(mergePatches, []);
  const bySource = [...Map.groupBy(patch, (change) => ownerOf(change, manifests)?.origin.source)];
  const exports = bySource.map(([source, changes]): ExportedPatch => {
    const before = manifests.filter(({ origin }) => origin.source === source);
    const after = applyPatch(before, changes);
    const place = bySource.length === 1 ? "." : nameOf(source);
    const part = {
      directory: joinPath(options.directory, place),
      pathFrom: (from: string): string => joinPath(options.pathFrom(from), place),
    };
    const job = "message" in after ? undefined : { input, patch: changes, goal: { before, after }, ...part };
    const { files, steps } = (job && exportFor(source, job)) ?? {
      files: { "patch.yaml": formatPatch(changes) },
      steps: [sentence("exportFailed", { file: joinPath(part.directory, "patch.yaml") })],
    };
    return {
      files: Object.fromEntries(Object.entries(files).map(([path, text]) => [joinPath(place, path), text])),
      steps,
    };
  });
  return {
    files: Object.assign({}, ...exports.map(({ files }) => files)),
    steps: exports.flatMap(({ steps }) => steps),
  };
}

const KUSTOMIZATION = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/;

function nameOf(source: string | undefined): string {
  if (source === undefined) return "manifests";
  return (
    source
      .replace(KUSTOMIZATION, "")
      .replaceAll(/[^\w-]+/g, "-")
      .replace(/^-/, "") || "root"
  );
}

interface Job extends ExportOptions {
  readonly input: DrillInput;
  readonly patch: Patch;
  readonly goal: Goal;
}

function exportFor(source: string | undefined, job: Job): ExportedPatch | undefined {
  const { input, patch, goal, directory } = job;
  if (source === undefined) {
    const component = plainComponentFor(patch, goal);
    return component && { files: component.files, steps: [sentence("exportPlain", { directory })] };
  }
  if (!KUSTOMIZATION.test(source)) return exportForChart(source, job);
  const component = componentFor(source, input.files, patch, goal);
  const stepOf = ([field, path]: readonly [string, string]): DrillSentence =>
    sentence("exportEntry", { file: source, field, path: joinPath(job.pathFrom(directoryOf(source)), path) });
  return component && { files: component.files, steps: Object.entries(component.entries).map(stepOf) };
}

function exportForChart(chart: string, { input, patch, goal, directory }: Job): ExportedPatch | undefined {
  const { values, manifests, rest } = valuesFor(chart, input, patch, goal);
  const parts: ExportedPatch[] = [];
  if (Object.keys(values).length > 0) {
    const step = sentence("exportValues", { chart, file: shellWord(joinPath(directory, "values.yaml")) });
    parts.push({ files: { "values.yaml": printYaml(values) }, steps: [step] });
  }
  if (rest.length > 0) {
    const after = applyPatch(manifests, rest);
    const component = "message" in after ? undefined : plainComponentFor(rest, { before: manifests, after });
    if (component === undefined) return undefined;
    const added = rest.filter((change) => isNewIn(goal, change));
    const targets = rest.flatMap((change) => (added.includes(change) ? workloadsUnder(change, manifests) : change));
    const budgets = added.map((budget) => [budget].concat(workloadsUnder(budget, manifests)));
    parts.push(postRendererOf({ component, targets, budgets }, { chart, directory }));
  }
  const files: Component["files"] = Object.assign({}, ...parts.map((part) => part.files));
  const isForDefault =
    input.release === undefined && Object.values(files).some((text) => text.includes(DEFAULT_RELEASE));
  const warning = isForDefault ? [sentence("exportRelease", { release: DEFAULT_RELEASE })] : [];
  return { files, steps: [...parts.flatMap(({ steps }) => steps), ...warning] };
}

function postRendererOf(
  renderer: PostRenderer,
  { chart, directory }: Readonly<Record<"chart" | "directory", string>>,
): ExportedPatch {
  // Helm installs a plugin under the name of its directory, which must differ from export to export.
  const hash = hexOf(absorb(EMPTY, JSON.stringify([directory, renderer.component.files]))).slice(-6);
  const plugin = `drill-${(renderer.targets[0]?.metadata.name ?? "patch").replaceAll(/[^\w-]/g, "-")}-${hash}`;
  const files = Object.entries(postRendererFiles(plugin, renderer));
  return {
    files: Object.fromEntries(files.map(([path, text]) => [`${plugin}/${path}`, text])),
    steps: [
      sentence("exportPostRenderer", { chart }),
      sentence("exportHelm4", { directory: shellWord(joinPath(directory, plugin)), plugin }),
      sentence("exportHelm3", { directory: shellWord(joinPath(directory, plugin)) }),
    ],
  };
}

function shellWord(path: string): string {
  return /^[\w@%+=:,./-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;
}
