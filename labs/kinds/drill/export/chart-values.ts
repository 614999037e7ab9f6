// Looks for the values with which a chart renders a patch. A value counts only if the chart was rendered with it, made that
// change, and changed nothing else.
import { parseYaml, printYaml } from "@workbook/engine";
import { type Fields, idOf, isFields, type Manifest } from "../manifest.ts";
import { applyPatch, mergePatches, type Patch } from "../patches/patches.ts";
import { isWithin, joinPath } from "../input/paths.ts";
import { readChart } from "../input/read.ts";
import type { DrillInput } from "../report.ts";
import { DEFAULT_RELEASE, emptyCluster } from "../tools.ts";
import { differenceFrom, factsOf, type Goal, isNewIn } from "./facts.ts";
import { type Setting, settingsOf } from "./settings.ts";

export interface ChartValues {
  readonly values: Fields;
  /** What the chart renders with them. */
  readonly manifests: readonly Manifest[];
  /** The changes for which no value was found. */
  readonly rest: Patch;
}

const PATHS_MAX = 2;
const RENDERS_MAX = 200;
const TRIAL = "/.drill-values.yaml";

export function valuesFor(chart: string, input: DrillInput, patch: Patch, goal: Goal): ChartValues {
  const cluster = emptyCluster();
  const paths = valuePathsOf(chart, input);
  const settings = patch.flatMap((change) => settingsOf(change, goal));
  let best = { values: {}, manifests: goal.before, difference: differenceFrom(goal, goal.before) };
  let renders = 0;
  for (const setting of settings) {
    for (const trial of trialsFor(setting, paths, input, goal)) {
      if (isMet(setting, best.manifests, goal) || renders >= RENDERS_MAX) break;
      renders += 1;
      const values = merged(best.values, trial);
      const given = { files: { ...input.files, [TRIAL]: printYaml(values) }, values: [...(input.values ?? []), TRIAL] };
      const { manifests } = readChart(chart, { ...input, ...given }, cluster);
      const difference = differenceFrom(goal, manifests);
      const earlier = best.difference;
      if (isMet(setting, manifests, goal) && [...difference].every((fact) => earlier.has(fact)))
        best = { values, manifests, difference };
    }
  }
  const rest = settings.filter((setting) => !isMet(setting, best.manifests, goal)).map(({ change }) => change);
  return { values: best.values, manifests: best.manifests, rest: mergePatches([], rest) };
}

/** Whether the change would make no difference any more. */
function isMet({ change }: Setting, manifests: readonly Manifest[], goal: Goal): boolean {
  if (isNewIn(goal, change)) {
    const [fact] = factsOf(goal, change);
    return manifests.some(({ object }) => object.kind === change.kind && factsOf(goal, object)[0] === fact);
  }
  const before = manifests.filter(({ object }) => idOf(object) === idOf(change));
  const after = applyPatch(before, [change]);
  return before.length > 0 && !("message" in after) && differenceFrom({ before, after }, before).size === 0;
}

/** The likeliest first: a path that the object's template uses, and whose words are in the object's name. */
function trialsFor(setting: Setting, paths: readonly string[], input: DrillInput, goal: Goal): readonly Fields[] {
  const { change, names, forms } = setting;
  const file = goal.before.find(({ object }) => idOf(object) === idOf(change))?.origin.file ?? "";
  const name = (change.metadata.name ?? "").replaceAll("-", "");
  const scoreOf = (path: string): number => {
    const words = path.toLowerCase().replaceAll("-", "").split(".").slice(0, -1);
    const fit = words.reduce((sum, word) => sum + (name.includes(word) ? word.length : -1), 0);
    return fit + (input.files[file]?.includes(`.Values.${path}`) === true ? 1000 : 0);
  };
  const likely = paths
    .filter((path) => names.includes(path.slice(path.lastIndexOf(".") + 1).toLowerCase()))
    .toSorted((a, b) => scoreOf(b) - scoreOf(a))
    .slice(0, PATHS_MAX);
  const all = forms.flatMap((form) => [...forAnyRelease(form, input.release ?? DEFAULT_RELEASE), form]);
  return likely.flatMap((path) =>
    all.map((form) => path.split(".").reduceRight((value, key) => ({ [key]: value }), form) as Fields),
  );
}

/** Many charts pass a value through `tpl`, so that its labels need not name one release. */
function forAnyRelease(form: unknown, release: string): readonly unknown[] {
  const text = JSON.stringify(form ?? null);
  const general = text.replaceAll(
    /("(?:app\.kubernetes\.io\/instance|release)":)("[^"]*")/g,
    (whole, key: string, value) => (value === JSON.stringify(release) ? `${key}"{{ .Release.Name }}"` : whole),
  );
  return general === text ? [] : [JSON.parse(general)];
}

/** Those in the values files and those that the templates name, with a subchart's below its name. */
function valuePathsOf(chart: string, { files, values = [] }: DrillInput): readonly string[] {
  const found = Object.entries(files).flatMap(([path, text]) => {
    if (values.includes(path)) return keysIn(text);
    if (!isWithin(chart, path)) return [];
    const inChart = joinPath(".", chart === "." ? path : path.slice(chart.length));
    const [, parents = "", own = ""] = /^((?:charts\/[^/]+\/)*)(.*)$/.exec(inChart) ?? [];
    const used = own.startsWith("templates/") ? [...text.matchAll(/\.Values\.([\w.]+)/g)].map(([, it = ""]) => it) : [];
    const keys = own === "values.yaml" ? keysIn(text) : used.flatMap(withParents);
    return keys.map((key) => parents.replaceAll(/charts\/([^/]+)\//g, "$1.") + key);
  });
  return [...new Set(found)];
}

function withParents(path: string): readonly string[] {
  return path.split(".").map((_, index, keys) => keys.slice(0, index + 1).join("."));
}

function keysIn(text: string): readonly string[] {
  const below = (value: unknown, prefix: string): readonly string[] =>
    Object.entries(isFields(value) ? value : {}).flatMap(([key, member]) =>
      key.includes(".") ? [] : [prefix + key, ...below(member, `${prefix}${key}.`)],
    );
  const parsed = parseYaml(text);
  return parsed.kind === "error" ? [] : below(parsed.documents[0]?.value, "");
}

function merged(first: Fields, second: Fields): Fields {
  const entries = Object.entries(second).map(([key, value]) => {
    const earlier = first[key];
    return [key, isFields(earlier) && isFields(value) ? merged(earlier, value) : value];
  });
  return { ...first, ...Object.fromEntries(entries) };
}
