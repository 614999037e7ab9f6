// The reader's files, and what the page lets them choose among them.
import { DRILL_EXAMPLE, isBaseline } from "@workbook/labs";
import type { Application } from "../../kinds/drill/drill-store.ts";

type Texts = Application["files"];

/** The name of YAML that was typed or pasted, and so may be in no file. */
export const PASTED = "pasted.yaml";

export const EXAMPLE: Application = { files: DRILL_EXAMPLE.files, skipped: [], values: [] };

/** New files replace the application, unless they can only be values for its chart, or baselines. */
export function withFiles(
  before: Application,
  files: Texts,
  skipped: readonly string[],
  unread?: readonly string[],
): Application {
  const paths = Object.keys(files);
  if (paths.length > 0 && baselinesIn(files).length === paths.length)
    return { ...before, files: { ...before.files, ...files } };
  const areValues = paths.length > 0 && paths.every((path) => !path.includes("/") && mayBeValues(path, files));
  if (!areValues || chartsIn(before.files).length === 0)
    return { files, skipped, values: [], ...(unread && { unread }) };
  return { ...before, files: { ...before.files, ...files }, values: [...new Set([...before.values, ...paths])] };
}

/** The page uses every baseline among the files. */
export function baselinesIn(files: Texts): readonly string[] {
  return Object.keys(files).filter((path) => /\.ya?ml$/i.test(path) && isBaseline(files[path] ?? ""));
}

function directoriesWith(name: RegExp, files: Texts): readonly string[] {
  return Object.keys(files).flatMap((path) => (name.test(path) ? [path.replace(name, "") || "."] : []));
}

function isBelow(directory: string, path: string): boolean {
  return path !== directory && (directory === "." || path.startsWith(`${directory}/`));
}

/** The directories of the charts, without their subcharts. */
export function chartsIn(files: Texts): readonly string[] {
  const all = directoriesWith(/(?:^|\/)Chart\.yaml$/, files);
  return all.filter((chart) => !all.some((other) => isBelow(other, chart)));
}

/** The charts and kustomizations. */
export function scopesOf({ files }: Application): readonly string[] {
  return [...chartsIn(files), ...directoriesWith(/(?:^|\/)kustomization\.ya?ml$/, files)].toSorted();
}

function mayBeValues(path: string, files: Texts): boolean {
  return (
    /\.ya?ml$/i.test(path) &&
    !/(?:^|\/)(?:\.|Chart\.|kustomization\.)/.test(path) &&
    !isBaseline(files[path] ?? "") &&
    !/^apiVersion:/m.test(files[path] ?? "")
  );
}

/** The files that could be given to `helm --values`. A chart's own `values.yaml` always applies. */
export function valuesFilesOf({ files, scope }: Application): readonly string[] {
  const charts = chartsIn(files);
  const isOffered = (path: string): boolean => {
    const chart = charts.find((directory) => isBelow(directory, path));
    if (chart === undefined) return !path.includes("/") || /values/i.test(path);
    const inChart = chart === "." ? path : path.slice(chart.length + 1);
    return (scope ?? chart) === chart && !/^(?:values\.yaml$|templates\/|charts\/|crds\/|files\/)/.test(inChart);
  };
  return Object.keys(files)
    .filter((path) => charts.length > 0 && mayBeValues(path, files) && isOffered(path))
    .toSorted();
}
