// The term base `i18n/LANGUAGE/terms.yaml`, whose first lines describe its fields.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readYaml } from "./data.ts";

export interface Term {
  readonly en: string;
  readonly zh: string;
  readonly also?: readonly string[];
  readonly avoid?: readonly string[];
}

const isText = (value: unknown): boolean => typeof value === "string" && value !== "";
const isList = (value: unknown): boolean => Array.isArray(value) && value.every(isText);

const FIELDS = new Map<string, readonly [isValid: (value: unknown) => boolean, expected: string]>([
  ["en", [isText, "text"]],
  ["zh", [isText, "text"]],
  ["keep", [(value) => value === true, "true"]],
  ["also", [isList, "a list of words"]],
  ["avoid", [isList, "a list of words"]],
  ["note", [isText, "text"]],
]);

/** A language without a term base has no terms. */
export function readTerms(root: string, language: string): readonly Term[] {
  const path = `i18n/${language}/terms.yaml`;
  const text = existsSync(join(root, path)) ? readFileSync(join(root, path), "utf8") : "";
  const terms = readYaml(text, path) ?? [];
  if (!Array.isArray(terms)) throw new Error(`${path}:1: expected a list of terms`);
  const lines = text.split("\n").flatMap((line, index) => (line.startsWith("-") ? [index + 1] : []));
  for (const [index, term] of terms.entries()) {
    const problem = problemOf(term);
    if (problem !== undefined) throw new Error(`${path}:${lines[index] ?? 1}: ${problem}`);
  }
  return terms as readonly Term[];
}

function problemOf(term: unknown): string | undefined {
  if (typeof term !== "object" || term === null || !("en" in term && "zh" in term)) return "a term needs en and zh";
  for (const [field, value] of Object.entries(term)) {
    const [isValid, expected] = FIELDS.get(field) ?? [];
    if (isValid === undefined) return `unknown field "${field}"; quote a text that has a comma`;
    if (!isValid(value)) return `${field} must be ${expected}`;
  }
  return undefined;
}

/**
 * The English of each term and its `also` words, each with the word that the book uses. Messages stay in English, so a
 * term of several words, such as "connection refused", is also found by its translation.
 */
export function synonymsOf(terms: readonly Term[]): readonly (readonly [other: string, used: string])[] {
  return terms.flatMap(({ en, zh, also = [] }) => {
    const english = en.replace(/ \(.*\)$/, "");
    const pairs = [english, ...also].map((other) => [other, zh] as const);
    return [...pairs, ...(english.includes(" ") ? [[zh, english] as const] : [])].filter(
      ([other, used]) => other !== used,
    );
  });
}
