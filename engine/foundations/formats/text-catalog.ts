import { interpolate } from "./wide-text.ts";

/** A sentence with `{name}` placeholders. One that depends on the fact `count` may have a singular and a plural. */
type Entry = string | { readonly one: string; readonly other: string };

/** The values of a sentence's placeholders. A list is joined with commas. */
export type TextFacts = Readonly<Record<string, string | number | readonly (string | number)[]>>;

/** One function for each entry. `test/translations/catalogs.test.ts` checks that each call gives the facts that its entry names. */
export type TextCatalog<Entries> = { readonly [Id in keyof Entries]: (facts?: TextFacts) => string };

/** An entry is read on every call, so `entries` may change with the current language. */
export function textCatalog<Entries extends Readonly<Record<string, Entry>>>(entries: Entries): TextCatalog<Entries> {
  const functions = Object.keys(entries).map((id) => [id, (facts: TextFacts = {}) => format(entries[id] ?? id, facts)]);
  return Object.fromEntries(functions) as TextCatalog<Entries>;
}

function format(entry: Entry, facts: TextFacts): string {
  const sentence = typeof entry === "string" ? entry : facts["count"] === 1 ? entry.one : entry.other;
  return interpolate(sentence, (name) => [facts[name] ?? `{${name}}`].flat().join(", "));
}
