// Finds and translates the units of JSON and YAML data. In `{ steps: [{ id: "drain", title: "Drain it" }] }`, the
// pattern `steps.*.title` selects the title, and its unit has the key `steps.drain.title`.
import { CORE_SCHEMA, load, mergeTag, YAMLException } from "js-yaml";
import { hasWords, PLACEHOLDER, type Translate } from "./unit.ts";

/** Selects strings by their paths, in which `*` is any key or index and `(a|b)` is either key. */
export interface Fields {
  readonly only?: readonly string[];
  readonly except?: readonly string[];
  readonly matching?: RegExp;
  /** Fields that code looks up. Each keeps its English, and its translation goes into the field named here. */
  readonly into?: Readonly<Record<string, string>>;
  /** A catalog has plurals and fixed line breaks, and even its abbreviations and punctuation are translated. */
  readonly isCatalog?: boolean;
}

/** Separates the singular from the plural in a language that has both. */
const PLURAL_SEPARATOR = " || ";

/** One step from a value to a member of it. */
interface PathStep {
  /** The member's key or index, which the patterns of `Fields` match. */
  readonly field: string | number;
  /** A list item's id. A unit's key has it in place of the index, so that reordering the list keeps the translations. */
  readonly id?: string | undefined;
}

/** A copy of the data, with the translation of each selected string. */
export function translateData(data: unknown, fields: Fields, translate: Translate): unknown {
  const { only, except = [], matching = /./, into = {}, isCatalog = false } = fields;
  const isIncluded = only === undefined ? () => true : pathMatcher(only);
  const isExcluded = pathMatcher(except);
  const format = isCatalog ? "plain" : "prose";
  const isText = (text: string): boolean => matching.test(text) && (isCatalog ? isSentence(text) : hasWords(text));

  const visit = (value: unknown, path: readonly PathStep[]): unknown => {
    if (typeof value === "string") {
      if (!isIncluded(path) || isExcluded(path) || !isText(value)) return value;
      const text = translate({ key: unitKey(path), english: value.trim(), format });
      return text === undefined ? value : value.replace(value.trim(), () => text);
    }
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value))
      return value.map((item, index) => visit(item, [...path, { field: index, id: itemId(item) }]));
    if (isCatalog && isPlural(value)) {
      const text = translate({ key: unitKey(path), english: value.other, singular: value.one, format });
      const [one, other] = text?.split(PLURAL_SEPARATOR) ?? [];
      return other === undefined ? (text ?? value) : { one, other };
    }
    const entries = Object.entries(value).flatMap(([name, part]): (readonly [string, unknown])[] => {
      const translated = visit(part, [...path, { field: name }]);
      if (!Object.hasOwn(into, name) || translated === part) return [[name, translated]];
      return [
        [name, part],
        [into[name] ?? name, translated],
      ];
    });
    return Object.fromEntries(entries);
  };
  return visit(data, []);
}

function unitKey(path: readonly PathStep[]): string {
  return path.map(({ field, id }) => id ?? field).join(".");
}

/** A field's name can contain dots, so the regular expression sees each field on a line of its own. */
function pathMatcher(patterns: readonly string[]): (path: readonly PathStep[]) => boolean {
  const alternatives = patterns.map((pattern) => pattern.replaceAll(".", "\n").replaceAll("*", ".+"));
  const expression = new RegExp(`^\n(?:${alternatives.join("|")})$`);
  return (path) => expression.test(path.map(({ field }) => `\n${field}`).join(""));
}

function isSentence(text: string): boolean {
  return /[A-Za-z,.:;(]/.test(text.replace(PLACEHOLDER, ""));
}

function itemId(item: unknown): string | undefined {
  const { id, term } = (item ?? {}) as { readonly id?: string; readonly term?: string };
  return id ?? term;
}

function isPlural(value: object): value is { readonly one: string; readonly other: string } {
  return Object.keys(value).toSorted().join() === "one,other";
}

const SCHEMA = CORE_SCHEMA.withTags(mergeTag);

/** A mistake throws an error that begins with the path and the line. The text may be a part of its file. */
export function readYaml(text: string, path: string, firstLine: number = 1): unknown {
  try {
    const isEmpty = !/^\s*[^\s#]/m.test(text);
    return isEmpty ? undefined : load(text, { schema: SCHEMA });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    throw new Error(`${path}:${(error.mark?.line ?? 0) + firstLine}: ${error.reason}`, { cause: error });
  }
}

/** A mapping as YAML, with one line for each key. Its values are JSON, which every version of YAML reads alike. */
export function writeYaml(mapping: unknown): string {
  const quoted = (key: string): string => (/^[a-z][\w-]*$/i.test(key) ? key : JSON.stringify(key));
  return Object.entries(mapping ?? {})
    .map(([key, value]) => `${quoted(key)}: ${JSON.stringify(value)}\n`)
    .join("");
}
