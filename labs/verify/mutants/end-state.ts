import { exec, objectsIn, type World } from "@workbook/engine";
import type { Evidence } from "../../model/lab.ts";

/** The observable result of a run: the cluster's objects and the commands' output. */
export interface ObservableEndState {
  readonly objects: string;
  readonly printed: ReadonlySet<string>;
}

export function endStateOf({ world, ran }: Pick<Evidence, "world" | "ran">): ObservableEndState {
  const printed = ran.map(({ stdout, stderr, exitCode }) =>
    maskRandomSuffixes(JSON.stringify([stdout, stderr, exitCode])),
  );
  return { objects: maskRandomSuffixes(serializeObjects(world)), printed: new Set(printed) };
}

/**
 * Whether a run left the same objects and printed everything that the reference did. Repeated or reordered output does
 * not matter.
 */
export function isSameEndState(end: ObservableEndState, reference: ObservableEndState): boolean {
  return end.objects === reference.objects && [...reference.printed].every((output) => end.printed.has(output));
}

/** Generated names end in five random characters. Source: k8s.io/apimachinery, util/rand. */
function maskRandomSuffixes(text: string): string {
  return text.replaceAll(/-[bcdfghjklmnpqrstvwxz2456789]{5}(?![\w-])/g, "-…");
}

/** These record the course of a run, not its result. */
const HISTORY_RESOURCES: ReadonlySet<string> = new Set(["events", "leases"]);

function serializeObjects(world: World): string {
  const { stdout } = exec(world, "kubectl api-resources --verbs=list -o name");
  const kinds = stdout.split("\n").filter((name) => name !== "");
  return kinds
    .flatMap((name) => {
      const [plural, ...group] = name.split(".");
      if (HISTORY_RESOURCES.has(plural)) return [];
      return objectsIn(world, { plural, group: group.join(".") }).map(
        (object) => `${name} ${JSON.stringify(object, stableReplacer)}`,
      );
    })
    .toSorted()
    .join("\n");
}

/**
 * Fields that differ in every run: identity, versions, times, and how the object was written. Source: API conventions,
 * "Metadata".
 */
const VOLATILE_KEYS =
  /^(?:uid|resourceVersion|generation|observedGeneration|managedFields|containerID|.*(?:time|timestamp|At)|kubectl\.kubernetes\.io\/last-applied-configuration)$/i;

/** A `JSON.stringify` replacer that drops volatile fields and sorts keys. */
function stableReplacer(key: string, value: unknown): unknown {
  if (VOLATILE_KEYS.test(key)) return undefined;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
