// Defines goals, which are lists of conditions that the cluster must meet, and the most common conditions.
import { isSameValue, normalizeContainers } from "./equivalent.ts";
import { truncateMiddle } from "./truncate.ts";
import { type World } from "@workbook/engine";
import type { Evaluator, Failure, ObjectPlace, ObjectReader, CommandObservation } from "../model/lab.ts";
import { type Fact, phrase } from "../model/phrase.ts";
import { fork } from "./fork.ts";
import { atTheEnd } from "./temporal.ts";
import { apiRule, readerOf, ruleFailure } from "./objects.ts";
import { findProblem } from "./step-log.ts";

/**
 * One condition of a goal. It returns undefined if it holds, and otherwise the actual value, which the message `reason`
 * shows as `{found}`.
 * A condition with a `place` reads only that API object, so it can also be checked against a real cluster.
 */
export type Condition = {
  readonly reason: string;
  readonly observe?: (world: World, commandResults?: readonly CommandObservation[]) => ConditionResult;
} & (
  | { readonly place: ObjectPlace; readonly inObject: (object: unknown) => Fact | undefined }
  | { readonly inWorld: (world: World, commandResults?: readonly CommandObservation[]) => Fact | undefined }
);

/**
 * The result of a CEL condition, with the actual value even when it holds. `error` means that the expression could not
 * be evaluated.
 */
export interface ConditionResult {
  readonly result: "holds" | "fails" | "error";
  readonly found: Fact;
}

/** A check that reports the first of its conditions that does not hold at the end. */
export function goal(...conditions: readonly Condition[]): Evaluator {
  const check = { ...atTheEnd(({ world }) => firstUnmet(world, ...conditions)), measure: countUnmet(conditions) };
  const reads = conditions.flatMap((condition) => ("place" in condition ? [condition.place] : []));
  const judge = (read: ObjectReader): Failure | undefined =>
    firstFailure(conditions, (condition) =>
      "place" in condition ? condition.inObject(read(condition.place)) : undefined,
    );
  return reads.length === 0 ? check : { ...check, onApi: apiRule(reads, judge) };
}

/**
 * Counts the conditions from the first unmet one on. A later one may hold only because something is missing, so it is
 * evaluated only if it is another case of the same message, such as the second of two nodes.
 */
export function countUnmet(conditions: readonly Condition[]): NonNullable<Evaluator["measure"]> {
  return ({ world, ran }, { reason }) => {
    const reported = conditions.filter((condition) => condition.reason === reason);
    const unmet = reported.filter((one) => reported.length === 1 || evaluateCondition(one, world, ran) !== undefined);
    const rest = conditions.slice(conditions.findIndex((one) => one === unmet[0]));
    const other = rest.findIndex((one) => one.reason !== reason);
    return [{ remaining: rest.filter((one, index) => unmet.includes(one) || (other >= 0 && index >= other)).length }];
  };
}

/** The first condition that does not hold, for checks that are not made with `goal`. */
export function firstUnmet(world: World, ...conditions: readonly Condition[]): Failure | undefined {
  return firstUnmetAfter([], world, conditions);
}

/** Like `firstUnmet`, for conditions that may read the results of the learner's commands. */
export function firstUnmetAfter(
  commandResults: readonly CommandObservation[],
  world: World,
  conditions: readonly Condition[],
): Failure | undefined {
  return firstFailure(conditions, (condition) =>
    findProblem(() => evaluateCondition(condition, world, commandResults)),
  );
}

export function evaluateCondition(
  condition: Condition,
  world: World,
  commandResults?: readonly CommandObservation[],
): Fact | undefined {
  return "inWorld" in condition
    ? condition.inWorld(world, commandResults)
    : condition.inObject(readerOf(world)(condition.place));
}

function firstFailure(
  conditions: readonly Condition[],
  find: (condition: Condition) => Fact | undefined,
): Failure | undefined {
  for (const condition of conditions) {
    const found = find(condition);
    if (found !== undefined) return ruleFailure(condition.reason, { found });
  }
  return undefined;
}

/** The values at a path such as `spec.containers.*.image`, where `*` is every item of a list. */
export function valuesAt(object: unknown, path: string): readonly unknown[] {
  const childrenAt = (value: unknown, key: string): readonly unknown[] => {
    if (typeof value !== "object" || value === null) return [];
    return key === "*" ? Object.values(value) : [(value as Readonly<Record<string, unknown>>)[key]];
  };
  return path
    .split(".")
    .reduce<readonly unknown[]>((values, key) => values.flatMap((value) => childrenAt(value, key)), [object])
    .filter((value) => value !== undefined);
}

export function missingObject(object: string): Fact {
  return phrase("does-not-exist", { object });
}

export function isMissingObject(found: Fact | undefined): boolean {
  return typeof found === "object" && "phrase" in found && found.phrase === "does-not-exist";
}

/**
 * The object exists, the path has at least one value, and all values match. Equivalent spellings count: see
 * `normalizeContainers` and `isSameValue`.
 */
export function field(reason: string, place: ObjectPlace, path: string, expected: string | number | RegExp): Condition {
  const inObject = (object: unknown): Fact | undefined => {
    const name = `${place.plural}/${place.name}`;
    if (object === undefined) return missingObject(name);
    const values = valuesAt(normalizeContainers(object), path).map(String);
    const isExpected = (value: string): boolean =>
      expected instanceof RegExp ? expected.test(value) : isSameValue(value, `${expected}`, path);
    if (values.length > 0 && values.every(isExpected)) return undefined;
    if (values.join("") !== "") return values.join(", ");
    // The API omits these counts while they are zero.
    if (path === "status.readyReplicas") return phrase("no-ready-replica", { object: name });
    if (path === "status.succeeded") return phrase("no-succeeded-pod", { object: name });
    return phrase("field-not-set", { object: name, field: path });
  };
  return { reason, place, inObject };
}

/** The object has been deleted. */
export function absent(reason: string, place: ObjectPlace): Condition {
  return {
    reason,
    place,
    inObject: (object) => (object === undefined ? undefined : phrase("still-exists", { name: place.name })),
  };
}

/** How much of a command's output a message quotes. */
const QUOTE_LENGTH_MAX = 180;

/** Runs the commands in a fork of the cluster, and requires that the output of the last one matches. */
export function prints(reason: string, commands: readonly string[], expected: RegExp): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const output = outputOf(world, commands);
    return expected.test(output)
      ? undefined
      : truncateMiddle(output.replace(/\s+/g, " "), QUOTE_LENGTH_MAX) || phrase("empty-output");
  };
  return { reason, inWorld };
}

/** Runs the commands in a fork of the cluster, and returns the stdout and stderr of the last one. */
export function outputOf(world: World, commands: readonly string[]): string {
  const steps = commands.map((command) => ({ command }));
  const { stdout = "", stderr = "" } = fork(world, steps).outputs.at(-1) ?? {};
  // kubectl adds this notice for any Pod with an init container or a sidecar.
  return `${stdout}${stderr.replace(/^Defaulted container .*\n/m, "")}`.trim();
}

/** Matches an image of Docker Hub's library with or without its registry, and any patch release or variant of the version. */
export function libraryImage(name: string, version: string): RegExp {
  return new RegExp(`^(?:docker\\.io/)?(?:library/)?${name}:${version.replaceAll(".", "\\.")}(?:[.@-].+)?$`);
}
