// After Go's text/template/funcs.go: the functions that every template has, apart from comparisons and printf.
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { byteLength } from "../../../foundations/kernel/byte-length.ts";
import { commandError } from "../../library/failure.ts";
import { isFields } from "../../library/json.ts";
import { goTypeOf, goValue, isStruct, typeName } from "./go-value.ts";

/** A function or method with the types of its parameters: `s` string, `i` int, `b` bool, `m` map and `a` anything. A final `*` repeats the last. */
export interface TemplateFunction {
  (...args: never[]): unknown;
  readonly parameters: string;
}

export type TemplateFunctions = Readonly<Record<string, TemplateFunction>>;

export function templateFunction(parameters: string, call: (...args: never[]) => unknown): TemplateFunction {
  return Object.assign((...args: never[]) => call(...args), { parameters });
}

export function isTrue(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0;
  if (isFields(value)) return isStruct(value) || Object.keys(value).length > 0;
  return Boolean(value);
}

/** Like fmt.Sprint: adds a space between two operands if neither is a string. */
function sprint(args: readonly unknown[]): string {
  return args
    .map((arg, index) => {
      const needsSpace = index > 0 && typeof arg !== "string" && typeof args[index - 1] !== "string";
      return (needsSpace ? " " : "") + goValue(arg);
    })
    .join("");
}

/** Source: text/template funcs.go HTMLEscape, JSEscape, URLQueryEscaper. */
const ESCAPERS: Readonly<Record<string, (text: string) => string>> = {
  html: (text) => text.replaceAll(/[&<>"']/g, (character) => `&${HTML_NAMES[character] ?? ""};`),
  js: (text) =>
    text
      .replaceAll(/[\\"']/g, String.raw`\$&`)
      .replaceAll(
        /[<>&=\p{Cc}]/gu,
        (character) => `\\u${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`,
      ),
  urlquery: (text) =>
    text
      .replaceAll(/[^\w.~-]/gu, (character) =>
        utf8(character)
          .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, "0")}`)
          .join(""),
      )
      .replaceAll("%20", "+"),
};

const HTML_NAMES: Readonly<Record<string, string>> = { "&": "amp", "<": "lt", ">": "gt", '"': "#34", "'": "#39" };

export const BUILT_IN: TemplateFunctions = {
  not: templateFunction("a", (value: unknown) => !isTrue(value)),
  len: templateFunction("a", lengthOf),
  index: templateFunction("aa*", (value: unknown, ...keys: unknown[]) => {
    if (value === null || value === undefined) throw commandError("index of untyped nil");
    return keys.reduce(indexValue, value);
  }),
  slice: templateFunction("aa*", sliceValue),
  print: templateFunction("a*", (...args: unknown[]) => sprint(args)),
  println: templateFunction("a*", (...args: unknown[]) => `${args.map(goValue).join(" ")}\n`),
  ...Object.fromEntries(
    Object.entries(ESCAPERS).map(([name, escape]) => [
      name,
      templateFunction("a*", (...args: unknown[]) => escape(sprint(args))),
    ]),
  ),
};

function sliceValue(value: string | readonly unknown[] | null | undefined, ...bounds: unknown[]): unknown {
  if (value === null || value === undefined) throw commandError("slice of untyped nil");
  if (typeof value.slice !== "function") throw commandError(`can't slice item of type ${typeName(value)}`);
  const ends = bounds.map(Number);
  const outOfRange = ends.find((end) => end < 0 || end > value.length);
  if (outOfRange !== undefined) throw commandError(`index out of range: ${outOfRange}`);
  return value.slice(...ends);
}

function lengthOf(value: unknown): number {
  if (typeof value === "string") return byteLength(value);
  if (Array.isArray(value)) return value.length;
  if (isFields(value)) return Object.keys(value).length;
  if (value === undefined) throw commandError("reflect: call of reflect.Value.Type on zero Value");
  throw commandError(value === null ? "len of nil pointer" : `len of type ${typeName(value)}`);
}

function indexValue(value: unknown, key: unknown): unknown {
  if (value === null || value === undefined) throw commandError("index of nil pointer");
  const isNil = key === null || key === undefined;
  if (Array.isArray(value)) {
    if (isNil) throw commandError("cannot index slice/array with nil");
    if (typeof key !== "number") throw commandError(`cannot index slice/array with type ${typeName(key)}`);
    if (key < 0 || key >= value.length) throw commandError(`index out of range: ${key}`);
    return value[key];
  }
  if (typeof value === "string") return indexValue(utf8(value), key);
  if (!isFields(value)) throw commandError(`can't index item of type ${typeName(value)}`);
  if (isNil) throw commandError("value is nil; should be of type string");
  if (typeof key !== "string")
    throw commandError(`value has type ${typeName(key).replace("int64", "int")}; should be string`);
  return Object.hasOwn(value, key) ? value[key] : zeroMember(value);
}

/** What a map gives for a key that it lacks, if that is not nil. */
export function zeroMember(map: unknown): "" | undefined {
  return goTypeOf(map) === "map[string]string" ? "" : undefined;
}
