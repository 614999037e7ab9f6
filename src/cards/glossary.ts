import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type BookPage, chapterName } from "../ui/contents/book.ts";
import type { Term } from "../ui/contents/glossary.ts";

/** docs/glossary.json, in the order of the alphabet. */
export interface GlossaryFile {
  readonly terms: readonly {
    readonly term: string;
    /** The term in the language of a translation, unless it stays in English. */
    readonly name?: string;
    readonly chinese: string;
    /** The id of the chapter that explains it, if one does. */
    readonly chapter?: string;
    readonly meaning: string;
  }[];
}

export function readGlossary(siteDir: string): GlossaryFile {
  return JSON.parse(readFileSync(join(siteDir, "docs/glossary.json"), "utf8")) as GlossaryFile;
}

/** The terms, each with the chapter that explains it. */
export function makeGlossary({ terms }: GlossaryFile, chapters: readonly BookPage[]): readonly Term[] {
  return terms.map(({ chapter, ...term }) => {
    if (chapter === undefined) return term;
    const found = chapters.find(({ id }) => id === chapter);
    if (found === undefined) throw new Error(`docs/glossary.json: "${term.term}" has the unknown chapter "${chapter}"`);
    return { ...term, place: { name: chapterName(found), path: found.path } };
  });
}

/** Looks a term up in any case, in the singular or the plural. An entry such as "network namespace (netns)" is found by either name, and by its translation. */
export function definitionsIn(
  glossary: GlossaryFile,
  field: "meaning" | "name" = "meaning",
): (term: string) => string | undefined {
  const terms = glossary.terms.map((entry) => ({ ...entry, meaning: entry[field] }));
  const aliases = terms.flatMap(({ term, meaning }) => term.split(/ \(|\)$/).map((name) => ({ term: name, meaning })));
  // A translation that several terms share cannot tell which is meant.
  const names = [...Map.groupBy(terms, ({ name = "" }) => name)].flatMap(([term, [first, second]]) =>
    first === undefined || second !== undefined ? [] : [{ term, meaning: first.meaning }],
  );
  const entries = [...names, ...aliases, ...terms].filter(({ term }) => term !== "");
  const exact = new Map(entries.map(({ term, meaning }) => [term, meaning]));
  const folded = new Map(entries.map(({ term, meaning }) => [term.toLowerCase(), meaning]));
  return (term) =>
    [term, term.replace(/s$/, ""), term.replace(/es$/, ""), term.replace(/ies$/, "y")]
      .map((form) => exact.get(form) ?? folded.get(form.toLowerCase()))
      .find((meaning) => meaning !== undefined);
}

interface Node {
  readonly type: string;
  readonly value?: string;
  children?: Node[];
  readonly [key: string]: unknown;
}

/** A translation gives the English after a term, in full-width parentheses. */
const ORIGINAL = /^（([^，）]+)/;

/** A remark plugin: bold text that is a glossary term becomes a `<Term>` with its definition, so a page carries only the ones it uses. */
export function defineTerms({ siteDir }: { readonly siteDir: string }): (tree: Node, file?: { path: string }) => void {
  const glossary = readGlossary(siteDir);
  const anywhere = definitionsIn(glossary);
  return (tree, file) => {
    const here = definitionsIn(termsOf(glossary, basename(file?.path ?? "", ".mdx")));
    markTerms(tree, (term) => here(term) ?? anywhere(term));
  };
}

/** A word such as "revision" has several entries, and a chapter means the one that it explains. */
function termsOf({ terms }: GlossaryFile, chapter: string): GlossaryFile {
  const own = terms.filter((entry) => entry.chapter === chapter);
  return { terms: own.map((entry) => ({ ...entry, term: entry.term.replace(/ \(.*/, "") })) };
}

function markTerms(tree: Node, definitionOf: (term: string) => string | undefined): void {
  const textOf = (node: Node): string => node.value ?? (node.children ?? []).map(textOf).join("");
  const meaningOf = (term: string, following: string): string | undefined =>
    definitionOf(ORIGINAL.exec(following)?.[1] ?? "") ?? definitionOf(term.replace(/\s+/g, " "));
  const visit = (node: Node, index: number = 0, siblings: readonly Node[] = []): void => {
    if (node.type === "link" || node.type === "heading") return;
    const value = node.type === "strong" ? meaningOf(textOf(node), siblings[index + 1]?.value ?? "") : undefined;
    if (value === undefined) return node.children?.forEach(visit);
    const attributes = [{ type: "mdxJsxAttribute", name: "meaning", value }];
    node.children = [{ type: "mdxJsxTextElement", name: "Term", attributes, children: node.children ?? [] }];
  };
  visit(tree);
}
