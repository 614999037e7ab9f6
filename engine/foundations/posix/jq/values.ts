// Comparison, arithmetic and indexing of jq values. Source: jq 1.8, src/jv.c, src/jv_aux.c, src/builtin.c.
import type { Json, JsonObject } from "./syntax.ts";

const TYPES: readonly string[] = ["null", "boolean", "number", "string", "array", "object"];

/** The longest text or array that one number can make. */
const LENGTH_MAX = 4_000_000;

export function typeOf(value: Json): string {
  if (value === null) return "null";
  return isArray(value) ? "array" : typeof value;
}

export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

export function isObject(value: Json): value is JsonObject {
  return typeof value === "object" && value !== null && !isArray(value);
}

/** The longest text of a value in a message. Source: src/jv_print.c, 30 bytes. */
const SHOWN_BYTES_MAX = 29;

/** `string ("abc")`, as in messages. */
export function describeValue(value: Json): string {
  return `${typeOf(value)} (${truncate(JSON.stringify(value))})`;
}

export function truncate(text: string): string {
  if (text.length <= SHOWN_BYTES_MAX) return text;
  const end = text.at(-1) ?? "";
  const closes = '"]}'.includes(end) ? end : "";
  return `${text.slice(0, SHOWN_BYTES_MAX - 3 - closes.length)}...${closes}`;
}

/** An error that a program can catch. It may carry any value. */
export function jqError(value: Json): Error {
  return new Error("jq", { cause: { failed: value } });
}

/** Unlike a `jqError`, this cannot be hidden by `try` or `?`. */
export function notSimulatedError(what: string): Error {
  return new Error("jq", { cause: { missing: what } });
}

/** Returns the value of a `jqError`, and rethrows any other error. */
export function errorValueOf(caught: unknown): Json {
  const cause = caught instanceof Error ? caught.cause : undefined;
  if (typeof cause === "object" && cause !== null && "failed" in cause) return cause.failed as Json;
  throw caught;
}

export function isTrue(value: Json): boolean {
  return value !== null && value !== false;
}

/** null, false, true, numbers, strings, arrays, objects: the order of `sort`. */
export function compare(left: Json, right: Json): number {
  const rank = rankOf(left) - rankOf(right);
  if (rank !== 0) return rank;
  if (typeof left === "number" || typeof left === "string")
    return left < (right as typeof left) ? -1 : left === right ? 0 : 1;
  if (isArray(left) && isArray(right)) return compareLists(left, right);
  if (!isObject(left) || !isObject(right)) return 0;
  const names = Object.keys(left).toSorted();
  const others = Object.keys(right).toSorted();
  return (
    compareLists(names, others) ||
    compareLists(
      names.map((name) => left[name] ?? null),
      names.map((name) => right[name] ?? null),
    )
  );
}

function rankOf(value: Json): number {
  if (typeof value === "boolean") return value ? 1.5 : 1;
  return TYPES.indexOf(typeOf(value));
}

function compareLists(left: readonly Json[], right: readonly Json[]): number {
  for (const [index, item] of left.entries()) {
    const against = right[index];
    if (against === undefined) return 1;
    const order = compare(item, against);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}

type Operation = (left: Json, right: Json) => Json | undefined;

const numbers =
  (operate: (left: number, right: number) => number): Operation =>
  (left, right) =>
    typeof left === "number" && typeof right === "number" ? operate(left, right) : undefined;

const difference = numbers((left, right) => left - right);
const product = numbers((left, right) => left * right);

function add(left: Json, right: Json): Json | undefined {
  if (left === null) return right;
  if (right === null) return left;
  if (typeof left === "number" && typeof right === "number") return left + right;
  if (typeof left === "string" && typeof right === "string") return left + right;
  if (isArray(left) && isArray(right)) return [...left, ...right];
  return isObject(left) && isObject(right) ? { ...left, ...right } : undefined;
}

function subtract(left: Json, right: Json): Json | undefined {
  if (!isArray(left) || !isArray(right)) return difference(left, right);
  return left.filter((item) => right.every((excluded) => compare(item, excluded) !== 0));
}

function multiply(left: Json, right: Json): Json | undefined {
  const [text, times] = typeof left === "string" ? [left, right] : [right, left];
  if (typeof text === "string" && typeof times === "number") {
    if (text.length * times > LENGTH_MAX) throw notSimulatedError(`text of more than ${LENGTH_MAX} characters`);
    return times < 0 ? null : text.repeat(times < 1 && times > 0 ? 1 : Math.trunc(times));
  }
  return isObject(left) && isObject(right) ? deepMerge(left, right) : product(left, right);
}

function deepMerge(left: JsonObject, right: JsonObject): JsonObject {
  const result = { ...left };
  for (const [name, value] of Object.entries(right)) {
    const existing = left[name] ?? null;
    result[name] = isObject(existing) && isObject(value) ? deepMerge(existing, value) : value;
  }
  return result;
}

function divide(left: Json, right: Json): Json | undefined {
  if (typeof left === "string" && typeof right === "string") return left === "" ? [] : left.split(right);
  if (typeof left !== "number" || typeof right !== "number") return undefined;
  if (right === 0)
    throw jqError(`${describeValue(left)} and ${describeValue(right)} cannot be divided because the divisor is zero`);
  return left / right;
}

function remainder(left: Json, right: Json): Json | undefined {
  if (typeof left !== "number" || typeof right !== "number") return undefined;
  const divisor = Math.trunc(right);
  if (divisor === 0)
    throw jqError(
      `${describeValue(left)} and ${describeValue(right)} cannot be divided (remainder) because the divisor is zero`,
    );
  return Math.trunc(left) % Math.abs(divisor);
}

const ARITHMETIC: Readonly<Record<string, readonly [Operation, string]>> = {
  "+": [add, "added"],
  "-": [subtract, "subtracted"],
  "*": [multiply, "multiplied"],
  "/": [divide, "divided"],
  "%": [remainder, "divided (remainder)"],
};

const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  "==": (order) => order === 0,
  "!=": (order) => order !== 0,
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
};

export function operate(operator: string, left: Json, right: Json): Json {
  const compares = COMPARISONS[operator];
  if (compares !== undefined) return compares(compare(left, right));
  const [operation, participle] = ARITHMETIC[operator] ?? [add, ""];
  const result = operation(left, right);
  if (result === undefined) throw jqError(`${describeValue(left)} and ${describeValue(right)} cannot be ${participle}`);
  return result;
}

// oxlint-disable-next-line typescript/consistent-type-definitions: only an alias is a JsonObject too.
type Slice = { readonly start: number | null; readonly end: number | null };

export type PathKey = string | number | Slice;
export type Path = readonly PathKey[];

function isSlice(step: Json | PathKey): step is Slice {
  return typeof step === "object" && step !== null && "start" in step && "end" in step;
}

/** Indexes a value by key, index or slice. Returns null for a missing part. */
export function partAt(value: Json, step: Json | PathKey): Json {
  if (value === null && canIndexNull(step)) return null;
  if (typeof step === "string" && isObject(value)) return Object.hasOwn(value, step) ? (value[step] ?? null) : null;
  if (isArray(value) && typeof step === "number") return value.at(Math.floor(step)) ?? null;
  if (isArray(value) && isArray(step)) return indicesOf(value, step);
  if (isSlice(step) && (isArray(value) || typeof value === "string"))
    return value.slice(...boundsOf(step, value.length));
  throw indexError(value, step);
}

function canIndexNull(step: Json | PathKey): boolean {
  return step === null || typeof step === "string" || typeof step === "number" || isSlice(step);
}

function indexError(value: Json, step: Json | PathKey): Error {
  const key = typeof step === "string" || typeof step === "number" ? describeValue(step) : typeOf(step as Json);
  return jqError(`Cannot index ${typeOf(value)} with ${key}`);
}

/** Returns each index at which `part` occurs in `value`. */
export function indicesOf(value: readonly Json[], part: readonly Json[]): readonly number[] {
  if (part.length === 0) return [];
  return value.flatMap((_, index) =>
    part.every((item, at) => value[index + at] !== undefined && compare(value[index + at] ?? null, item) === 0)
      ? [index]
      : [],
  );
}

function boundsOf(
  { start, end }: { readonly start: number | null; readonly end: number | null },
  length: number,
): [number, number] {
  const from = start === null ? 0 : Math.floor(start);
  const to = end === null ? length : Math.ceil(end);
  return [from, to];
}

/** Sets the value at a path, creating missing objects and arrays. */
export function withPart(value: Json, [step, ...rest]: Path, part: Json): Json {
  if (step === undefined) return part;
  const inner = rest.length === 0 ? part : withPart(partAt(value, step), rest, part);
  if (typeof step === "string" && (value === null || isObject(value))) return { ...value, [step]: inner };
  if (value !== null && !isArray(value)) throw indexError(value, step);
  if (typeof step === "number") return withItem(value ?? [], Math.floor(step), inner);
  if (isSlice(step)) return withSlice(value ?? [], step, inner);
  throw indexError(value, step);
}

function withSlice(value: readonly Json[], step: Slice, part: Json): Json {
  if (!isArray(part)) throw jqError("A slice of an array can only be assigned another array");
  const list = [...value];
  const [from, to] = boundsOf(step, list.length).map((position) =>
    position < 0 ? Math.max(0, list.length + position) : position,
  );
  list.splice(from ?? 0, Math.max(0, (to ?? 0) - (from ?? 0)), ...part);
  return list;
}

function withItem(list: readonly Json[], index: number, item: Json): Json {
  const at = index < 0 ? list.length + index : index;
  if (at < 0) throw jqError("Out of bounds negative array index");
  if (at > Math.max(list.length, LENGTH_MAX)) throw notSimulatedError(`an array of more than ${LENGTH_MAX} items`);
  return Array.from({ length: Math.max(list.length, at + 1) }, (_, position) =>
    position === at ? item : (list[position] ?? null),
  );
}

export function withoutPath(value: Json, [step, ...rest]: Path): Json {
  if (step === undefined) return null;
  if (value === null) return null;
  if (rest.length > 0) {
    const part = partAt(value, step);
    return part === null ? value : withPart(value, [step], withoutPath(part, rest));
  }
  if (typeof step === "string" && isObject(value))
    return Object.fromEntries(Object.entries(value).filter(([name]) => name !== step));
  if (typeof step === "number" && isArray(value)) {
    const at = step < 0 ? value.length + Math.floor(step) : Math.floor(step);
    return value.filter((_, index) => index !== at);
  }
  if (isSlice(step) && isArray(value)) return withPart(value, [step], []);
  throw jqError(`Cannot delete field at ${typeof step === "string" ? "object" : "array"} index of ${typeOf(value)}`);
}
