// Compares API objects with the subset of fields that a lab expects.
import { isSameValue } from "./equivalent.ts";
import type { ApiRule, Evaluator, ObjectPlace, ObjectReader } from "../model/lab.ts";
import { fromTheStart } from "./temporal.ts";
import { apiRule, readerOf } from "./objects.ts";
import { type Fact, phrase } from "../model/phrase.ts";

/** An object that must have the fields in `want`. Its other fields may have any value. */
export interface ExpectedObject extends ObjectPlace {
  readonly want: ExpectedValue;
}

/** `null` requires that the field is absent or null. */
export type ExpectedValue =
  | string
  | number
  | boolean
  | null
  | readonly ExpectedValue[]
  | { readonly [field: string]: ExpectedValue };

/** Checks that the objects match before the schedule starts, for labs in which the manifest itself is the answer. */
export function matchesFromTheStart(reason: string, objects: readonly ExpectedObject[]): Evaluator {
  const rule = subsetRule(reason, objects);
  return { ...fromTheStart(({ before }) => rule.judge(readerOf(before))), onApi: rule };
}

function subsetRule(reason: string, objects: readonly ExpectedObject[]): ApiRule {
  return apiRule(objects, (read) => {
    for (const object of objects) {
      const difference = differenceIn(read, object);
      if (difference === undefined) continue;
      return { kind: "failed", reason, facts: { ...difference }, object: `${object.plural}/${object.name}` };
    }
    return undefined;
  });
}

export interface FieldDifference {
  readonly field: Fact;
  readonly expected: Fact;
  readonly observed: Fact;
}

function differenceIn(read: ObjectReader, object: ExpectedObject): FieldDifference | undefined {
  const actual = read(object);
  if (actual === undefined) {
    return { field: object.name, expected: `${object.plural}/${object.name}`, observed: phrase("no-such-object") };
  }
  return findDifference(actual, object.want, "");
}

/** Returns the first expected field that `actual` does not match, or undefined if all match. */
export function findDifference(actual: unknown, expected: ExpectedValue, field: string): FieldDifference | undefined {
  if (Array.isArray(expected)) return listDifference(actual, expected as readonly ExpectedValue[], field);
  if (typeof expected === "object" && expected !== null)
    return recordDifference(actual, expected as ExpectedFields, field);
  if (expected === null)
    return actual === undefined || actual === null ? undefined : describeDifference(field, phrase("nothing"), actual);
  return isSameValue(actual, expected, field) ? undefined : describeDifference(field, String(expected), actual);
}

type ExpectedFields = Readonly<Record<string, ExpectedValue>>;

function describeDifference(field: string, expected: Fact, actual: unknown): FieldDifference {
  const observed = actual === undefined || actual === null ? phrase("nothing") : JSON.stringify(actual);
  return { field: field === "" ? phrase("the-object") : field, expected, observed };
}

function recordDifference(actual: unknown, expected: ExpectedFields, field: string): FieldDifference | undefined {
  if (typeof actual !== "object" || actual === null || Array.isArray(actual))
    return describeDifference(field, JSON.stringify(expected), actual);
  for (const [name, expectedValue] of Object.entries(expected)) {
    const value = Object.hasOwn(actual, name) ? (actual as Readonly<Record<string, unknown>>)[name] : undefined;
    const inner = findDifference(value, expectedValue, field === "" ? name : `${field}.${name}`);
    if (inner !== undefined) return inner;
  }
  return undefined;
}

/** The fields that identify a member of a list, like the merge keys of the API. */
const MERGE_KEYS: readonly string[] = [
  "name",
  "key",
  "containerPort",
  "port",
  "mountPath",
  "ip",
  "type",
  "topologyKey",
];

/** Objects are matched by their merge key, in any order. A list of scalars must be equal, including its order. */
function listDifference(
  actual: unknown,
  expected: readonly ExpectedValue[],
  field: string,
): FieldDifference | undefined {
  const list: readonly unknown[] | undefined = Array.isArray(actual) ? actual : undefined;
  if (list === undefined)
    return expected.length === 0 && actual === undefined
      ? undefined
      : describeDifference(field, JSON.stringify(expected), actual);
  if (!expected.every((member) => typeof member === "object" && member !== null)) {
    const isSame =
      list.length === expected.length && expected.every((member, index) => isSameValue(list[index], member, field));
    return isSame ? undefined : describeDifference(field, JSON.stringify(expected), actual);
  }
  for (const member of expected) {
    const fields = member as ExpectedFields;
    const key = MERGE_KEYS.find((name) => Object.hasOwn(fields, name));
    const memberPath = `${field}[${key === undefined ? "" : String(fields[key])}]`;
    const candidates = list.filter(
      (candidate) => key === undefined || hasKeyValue(candidate, key, fields[key] ?? null),
    );
    const differences = candidates.map((candidate) => findDifference(candidate, member, memberPath));
    if (differences.includes(undefined)) continue;
    return differences[0] ?? describeDifference(memberPath, phrase("a-member"), undefined);
  }
  return undefined;
}

function hasKeyValue(member: unknown, key: string, value: ExpectedValue): boolean {
  if (typeof member !== "object" || member === null) return false;
  return String((member as Readonly<Record<string, unknown>>)[key]) === String(value);
}
