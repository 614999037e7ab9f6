// cspell:disable
import { dateText, unknownConversion } from "../../formats/date-text.ts";
import { byteLength } from "../../kernel/byte-length.ts";
import { parseTime } from "../../formats/time.ts";
import { type Closure, type Outputs, pathsOf, type Spot, valueOnly } from "./spot.ts";
import { formatted, textOf } from "./formats.ts";
import { matchesOf, partsOf } from "./match.ts";
import { readJson } from "./read.ts";
import type { Json } from "./syntax.ts";
import {
  clipped,
  compare,
  failure,
  gap,
  indicesOf,
  isArray,
  isObject,
  partAt,
  type Path,
  shown,
  typeOf,
  without,
  withPart,
} from "./values.ts";

type BuiltIn = (input: Spot, args: readonly Closure[]) => Outputs;

/** Of one value and the values of the arguments: once for each of their combinations. */
function plain(answer: (value: Json, ...args: Json[]) => Json): BuiltIn {
  return function* combined(input, args) {
    let given: readonly (readonly Json[])[] = [[]];
    for (const arg of args.toReversed()) {
      const values = [...arg(valueOnly(input))].map(({ value }) => value);
      given = given.flatMap((rest) => values.map((value) => [value, ...rest]));
    }
    for (const each of given) yield { value: answer(input.value, ...each) };
  };
}

/** Of a list, and what a filter says of each item. */
function keyed(answer: (items: readonly { readonly item: Json; readonly key: Json }[]) => Json): BuiltIn {
  return function* listed({ value }, [by]) {
    const items = listIn(value).map((item) => ({
      item,
      key: by === undefined ? item : [...by({ value: item })].map((spot) => spot.value),
    }));
    yield { value: answer(items) };
  };
}

function listIn(value: Json): readonly Json[] {
  if (!isArray(value)) throw failure(`${shown(value)} cannot be sorted, as it is not an array`);
  return value;
}

type Keyed = readonly { readonly item: Json; readonly key: Json }[];

function inOrder(items: Keyed): Keyed {
  return items.toSorted((one, other) => compare(one.key, other.key));
}

function groups(items: Keyed): readonly (readonly Json[])[] {
  const found: { readonly key: Json; readonly items: Json[] }[] = [];
  for (const { item, key } of inOrder(items)) {
    const last = found.at(-1);
    if (last !== undefined && compare(last.key, key) === 0) last.items.push(item);
    else found.push({ key, items: [item] });
  }
  return found.map((group) => group.items);
}

function extreme(items: Keyed, isBetter: (order: number) => boolean): Json {
  let best = items[0];
  for (const one of items) if (best !== undefined && isBetter(compare(one.key, best.key))) best = one;
  return best?.item ?? null;
}

function lengthOf(value: Json): number {
  if (value === null) return 0;
  if (typeof value === "number") return Math.abs(value);
  if (typeof value === "string") return [...value].length;
  if (typeof value === "boolean") throw failure(`${shown(value)} has no length`);
  return isArray(value) ? value.length : Object.keys(value).length;
}

function namesOf(value: Json, isSorted: boolean): readonly Json[] {
  if (isArray(value)) return [...value.keys()];
  if (!isObject(value)) throw failure(`${shown(value)} has no keys`);
  return isSorted ? Object.keys(value).toSorted() : Object.keys(value);
}

function has(value: Json, key: Json): boolean {
  if (value === null) return false;
  if (isObject(value) && typeof key === "string") return Object.hasOwn(value, key);
  if (isArray(value) && typeof key === "number") return key >= 0 && key < value.length;
  throw failure(`Cannot check whether ${typeOf(value)} has a ${typeOf(key)} key`);
}

function contains(value: Json, part: Json): boolean {
  if (typeof value === "string" && typeof part === "string") return value.includes(part);
  if (isArray(value) && isArray(part))
    return part.every((one) => value.some((item) => typeOf(item) === typeOf(one) && contains(item, one)));
  if (isObject(value) && isObject(part))
    return Object.entries(part).every(
      ([name, one]) =>
        Object.hasOwn(value, name) && typeOf(value[name] ?? null) === typeOf(one) && contains(value[name] ?? null, one),
    );
  if (typeOf(value) !== typeOf(part))
    throw failure(`${shown(value)} and ${shown(part)} cannot have their containment checked`);
  return compare(value, part) === 0;
}

function flattened(value: Json, depth: Json): readonly Json[] {
  if (typeof depth === "number" && depth < 0) throw failure("flatten depth must not be negative");
  const items = isArray(value) ? value : isObject(value) ? Object.values(value) : undefined;
  if (items === undefined) throw failure(`Cannot iterate over ${shown(value)}`);
  return items.flatMap((item) => (isArray(item) && Number(depth) > 0 ? flattened(item, Number(depth) - 1) : [item]));
}

function words(value: Json, what: string): string {
  if (typeof value !== "string") throw failure(what);
  return value;
}

function toNumber(value: Json): Json {
  if (typeof value === "number") return value;
  if (typeof value !== "string") throw failure(`${shown(value)} cannot be parsed as a number`);
  if (!/^-?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/.test(value))
    throw failure(`${shown(value)} cannot be parsed as a number`);
  return Number(value);
}

function fromJson(value: Json): Json {
  const text = words(value, `${shown(value)} only strings can be parsed`);
  const read = readJson(text);
  if (read.problem === undefined && read.values.length === 1) return read.values[0] ?? null;
  const problem = read.problem ?? (read.values.length === 0 ? "Expected JSON value" : "Unexpected extra JSON values");
  throw failure(`${problem} (while parsing '${clipped(text)}')`);
}

const DATE = "%Y-%m-%dT%H:%M:%SZ";

function dateOf(value: Json, format: Json): Json {
  if (typeof value !== "number") throw failure("strftime/1 requires parsed datetime inputs");
  const unknown = unknownConversion(String(format));
  if (unknown !== undefined) throw gap(`${unknown} in strftime`);
  return dateText(String(format), Math.floor(value) * 1000);
}

function secondsOf(value: Json): Json {
  const text = words(value, `strptime/1 requires string inputs and arguments`);
  const millis = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/.test(text) ? parseTime(text) : undefined;
  if (millis === undefined) throw failure(`date ${JSON.stringify(text)} does not match format "${DATE}"`);
  return millis / 1000;
}

function pathIn(value: Json): Path {
  if (!isArray(value)) throw failure("Path must be specified as an array");
  return value as Path;
}

function removed(value: Json, paths: Json): Json {
  const all = (isArray(paths) ? paths : []).toSorted(compare).toReversed();
  return all
    .filter((path, at) => compare(path, all[at - 1] ?? null) !== 0)
    .reduce((whole, path) => without(whole, pathIn(path)), value);
}

function indices(value: Json, part: Json): Json {
  if (value === null) return null;
  if (typeof value === "string" && typeof part === "string")
    return part === "" ? null : [...value.matchAll(new RegExp(`(?=${escaped(part)})`, "g"))].map(({ index }) => index);
  return isArray(value) && isArray(part)
    ? indicesOf(value, part)
    : isArray(value)
      ? value.flatMap((item, at) => (compare(item, part) === 0 ? [at] : []))
      : partAt(value, part);
}

function escaped(text: string): string {
  return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
}

const affix =
  (of: "startsWith" | "endsWith") =>
  (value: Json, part: Json): boolean => {
    const what = `${of.toLowerCase()}() requires string inputs`;
    return words(value, what)[of](words(part, what));
  };

function trimmed(value: Json, sides: string): string {
  const text = words(value, `${shown(value)} cannot be trimmed`);
  if (sides === "left") return text.trimStart();
  return sides === "right" ? text.trimEnd() : text.trim();
}

const number =
  (of: (value: number) => Json) =>
  (value: Json): Json => {
    if (typeof value !== "number") throw failure(`${shown(value)} number required`);
    return of(value);
  };

const startsWith = affix("startsWith");
const endsWith = affix("endsWith");
const explode = (value: Json): readonly number[] =>
  [...words(value, "explode input must be a string")].map((one) => one.codePointAt(0) ?? 0);
const cased = (value: Json, pattern: RegExp, change: "toLowerCase" | "toUpperCase"): string =>
  words(value, "explode input must be a string").replaceAll(pattern, (one) => one[change]());

/** Filters that are no text of jq's own language. Source: src/builtin.c of jq 1.8. */
export const BUILT_INS: Readonly<Record<string, BuiltIn | undefined>> = {
  "empty/0": function* none() {},
  "error/0": function* fails({ value }) {
    yield* [];
    throw failure(value);
  },
  "error/1": function* fails(input, [what]) {
    for (const { value } of what?.(valueOnly(input)) ?? []) throw failure(value);
    yield* [];
  },
  "path/1": function* paths({ value }, [f]) {
    if (f !== undefined) for (const path of pathsOf(f, value)) yield { value: path };
  },
  "getpath/1": function* part(input, [path]) {
    for (const given of path?.(valueOnly(input)) ?? []) {
      const steps = pathIn(given.value);
      const value = steps.reduce((whole: Json, step) => (whole === null ? null : partAt(whole, step)), input.value);
      yield input.path === undefined ? { value } : { value, path: [...input.path, ...steps] };
    }
  },
  "setpath/2": plain((value, path = null, part = null) => withPart(value, pathIn(path), part)),
  "delpaths/1": plain((value, paths = null) => removed(value, paths)),
  "length/0": plain(lengthOf),
  "utf8bytelength/0": plain((value) => byteLength(words(value, `${shown(value)} only strings have UTF-8 byte length`))),
  "type/0": plain(typeOf),
  "keys/0": plain((value) => namesOf(value, true)),
  "keys_unsorted/0": plain((value) => namesOf(value, false)),
  "has/1": plain((value, key = null) => has(value, key)),
  "contains/1": plain((value, part = null) => contains(value, part)),
  "flatten/1": plain((value, depth = null) => flattened(value, depth)),
  "reverse/0": plain((value) =>
    typeof value === "string" ? [...value].toReversed().join("") : value === null ? [] : listIn(value).toReversed(),
  ),
  "tostring/0": plain(textOf),
  "tojson/0": plain((value) => formatted("json", value)),
  "tonumber/0": plain(toNumber),
  "fromjson/0": plain(fromJson),
  "sort/0": keyed((items) => inOrder(items).map(({ item }) => item)),
  "sort_by/1": keyed((items) => inOrder(items).map(({ item }) => item)),
  "group_by/1": keyed(groups),
  "unique/0": keyed((items) => groups(items).map(([first = null]) => first)),
  "unique_by/1": keyed((items) => groups(items).map(([first = null]) => first)),
  "min/0": keyed((items) => extreme(items, (order) => order < 0)),
  "min_by/1": keyed((items) => extreme(items, (order) => order < 0)),
  "max/0": keyed((items) => extreme(items, (order) => order >= 0)),
  "max_by/1": keyed((items) => extreme(items, (order) => order >= 0)),
  "startswith/1": plain((value, part = null) => startsWith(value, part)),
  "endswith/1": plain((value, part = null) => endsWith(value, part)),
  "ltrimstr/1": plain((value, part = null) =>
    startsWith(value, part) ? String(value).slice(String(part).length) : value,
  ),
  "rtrimstr/1": plain((value, part = null) =>
    endsWith(value, part) && part !== "" ? String(value).slice(0, -String(part).length) : value,
  ),
  "trimstr/1": plain((value, part = null) => {
    const rest = startsWith(value, part) ? String(value).slice(String(part).length) : String(value);
    return part !== "" && rest.endsWith(String(part)) ? rest.slice(0, -String(part).length) : rest;
  }),
  "trim/0": plain((value) => trimmed(value, "both")),
  "ltrim/0": plain((value) => trimmed(value, "left")),
  "rtrim/0": plain((value) => trimmed(value, "right")),
  "ascii_downcase/0": plain((value) => cased(value, /[A-Z]+/g, "toLowerCase")),
  "ascii_upcase/0": plain((value) => cased(value, /[a-z]+/g, "toUpperCase")),
  "explode/0": plain(explode),
  "implode/0": plain((value) => String.fromCodePoint(...listIn(value).map(Number))),
  "split/1": plain((value, separator = null) => {
    const what = "split input and separator must be strings";
    const text = words(value, what);
    return text === "" ? [] : text.split(words(separator, what));
  }),
  "split/2": plain((value, pattern = null, flags = null) => partsOf(value, pattern, flags)),
  "match/2": function* found(input, [pattern, flags]) {
    for (const re of pattern?.(valueOnly(input)) ?? [])
      for (const how of flags?.(valueOnly(input)) ?? [])
        for (const value of matchesOf(input.value, re.value, how.value)) yield { value };
  },
  "test/2": plain((value, pattern = null, flags = null) => matchesOf(value, pattern, flags).length > 0),
  "indices/1": plain((value, part = null) => indices(value, part)),
  "index/1": plain((value, part = null) => firstOf(indices(value, part), 0)),
  "rindex/1": plain((value, part = null) => firstOf(indices(value, part), -1)),
  "strftime/1": plain((value, format = null) => dateOf(value, format)),
  "fromdateiso8601/0": plain(secondsOf),
  "floor/0": plain(number(Math.floor)),
  "ceil/0": plain(number(Math.ceil)),
  "round/0": plain(number((value) => Math.sign(value) * Math.floor(Math.abs(value) + 0.5))),
  "fabs/0": plain(number(Math.abs)),
  "trunc/0": plain(number(Math.trunc)),
  "infinite/0": plain(() => Number.POSITIVE_INFINITY),
  "nan/0": plain(() => Number.NaN),
  "isinfinite/0": plain(number((value) => Math.abs(value) === Number.POSITIVE_INFINITY)),
  "isnan/0": plain(number(Number.isNaN)),
  "isnormal/0": plain(number((value) => Number.isFinite(value) && value !== 0)),
};

function firstOf(value: Json, at: number): Json {
  return isArray(value) ? (value.at(at) ?? null) : null;
}

/** What jq can do and the model does not: it says so. */
export const MISSING: readonly string[] = (
  "input/0 inputs/0 gmtime/0 mktime/0 strptime/1 localtime/0 strflocaltime/1 dateadd/2 input_line_number/0 halt/0 halt_error/0 halt_error/1 " +
  "fromstream/1 truncate_stream/1 builtins/0 debug/0 input_filename/0 significand/0 ldexp/2 debug/1 stderr/0 modulemeta/0 sqrt/0 log/0 log2/0 log10/0 exp/0 pow/2 " +
  "toboolean/0 bsearch/1 format/1 JOIN/2 JOIN/3 JOIN/4 isfinite/0 exp2/0 exp10/0 fmin/2 fmax/2 fmod/2 sin/0 cos/0 tan/0 atan/0"
).split(" ");
