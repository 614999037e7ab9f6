import { isSameValue, normalized } from "../checks/equivalent.ts";
import { builtInKinds, objectsIn, parseYaml, type World } from "@workbook/engine";
import type { Failure, Lab } from "../model/lab.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The first field of `Lab.mustKeep` that differs between the starting files and the cluster. A missing object is left to the lab's checks. */
export function lostField({ mustKeep = [], files }: Lab, world: World): Failure | undefined {
  if (mustKeep.length === 0) return undefined;
  const manifests = files.filter(({ path, isEditable }) => isEditable && path.endsWith(".yaml"));
  const starters = manifests.flatMap(({ text }) => documentsIn(text));
  for (const entry of mustKeep) {
    const [kind = "", name = "", ...paths] = entry.split(" ");
    const named = starters.filter((one) => one["kind"] === kind && [nameOf(one), "*"].includes(name));
    if (named.length === 0) throw new Error(`mustKeep names no object of the starting files: ${entry}`);
    for (const starter of named) {
      const live = liveObject(world, kind, starter);
      const [field] =
        live === undefined
          ? []
          : paths.flatMap((path) => lostAt(normalized(starter), normalized(live), path.split("."), []));
      if (field === undefined) continue;
      return { kind: "failed", reason: "not-kept", facts: { what: `${kind} ${nameOf(starter)}`, field } };
    }
  }
  return undefined;
}

function documentsIn(text: string): readonly Fields[] {
  const parsed = parseYaml(text);
  return "documents" in parsed ? parsed.documents.map(({ value }) => value).filter(isFields) : [];
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

function at(value: unknown, key: string): unknown {
  return isFields(value) ? value[key] : undefined;
}

function nameOf({ metadata }: Fields): string {
  return `${String(at(metadata, "namespace") ?? "default")}/${String(at(metadata, "name"))}`;
}

function liveObject(world: World, kind: string, starter: Fields): unknown {
  const [, group = ""] = /^(.*)\//.exec(String(starter["apiVersion"])) ?? [];
  const objects = objectsIn(world, { group, plural: pluralOf(world, group, kind) });
  return objects.find(({ metadata }) => nameOf({ metadata }) === nameOf(starter));
}

function pluralOf(world: World, group: string, kind: string): string {
  const builtIn = builtInKinds.find((one) => one.group === group && one.kind === kind);
  if (builtIn !== undefined) return builtIn.plural;
  const definition = objectsIn(world, { group: "apiextensions.k8s.io", plural: "customresourcedefinitions" })
    .map((one) => at(one, "spec"))
    .find((spec) => at(spec, "group") === group && at(at(spec, "names"), "kind") === kind);
  return String(at(at(definition, "names"), "plural") ?? "");
}

/** The paths below `steps` at which the live object lacks what the starter says. Defaults and other additions below a kept field are allowed. */
function lostAt(starter: unknown, live: unknown, steps: readonly string[], path: readonly string[]): readonly string[] {
  const [step, ...rest] = steps;
  if (step === undefined && !isFields(starter)) {
    const isEmpty = live === undefined || (isFields(live) && Object.keys(live).length === 0);
    return (starter === undefined ? isEmpty : isSameValue(String(live), String(starter), path.join(".")))
      ? []
      : [path.join(".")];
  }
  const keys = step === undefined || step === "*" ? Object.keys(isFields(starter) ? starter : {}) : [step];
  return keys.flatMap((key) => lostAt(at(starter, key), partnerOf(at(starter, key), live, key), rest, [...path, key]));
}

/** Items of a list are matched by name where they have one, so that their order is free. */
function partnerOf(item: unknown, live: unknown, key: string): unknown {
  const name = at(item, "name");
  const items: readonly unknown[] = Array.isArray(live) && name !== undefined ? live : [];
  return items.find((one) => at(one, "name") === name) ?? at(live, key);
}
