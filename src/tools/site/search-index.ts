import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import redirects from "../../../docs/redirects.json" with { type: "json" };
import {
  CELL_BREAK,
  NOTE_MARK,
  PASSAGE_BREAK,
  TERM_END,
  TERM_START,
  toIndexed,
} from "../../features/book/search/search-pairs.ts";
import type { Synonyms } from "../../features/book/search/search-terms.ts";
import { readYaml } from "../../translations/data.ts";
import { languages } from "../../translations/languages.ts";
import { readTerms, synonymsOf } from "../../translations/terms.ts";
import { readPages } from "../site-data/book.ts";
import { readWordings, withWordings } from "./search-wordings.ts";

const EXCLUDED =
  ".table-of-contents, nav, aside, .demo, button, form, .lab-kind, .lab-result, .chapter-facts, .quiz, .error-table a";

/** Indexes the text of one language's pages without their frame. Pagefind reads copies, in which Chinese is split into pairs. */
export function writeSearchIndex({ siteDir, outDir }: Readonly<Record<"siteDir" | "outDir", string>>): void {
  const pages = readPages(siteDir);
  const wordings = readWordings(siteDir, pages);
  const copies = mkdtempSync(join(tmpdir(), "workbook-search-"));
  const output = join(outDir, "pagefind");
  const skipped = new Set(Object.keys(redirects).map((path) => join(".", path, "index.html")));
  try {
    for (const path of pagesOfLanguage(outDir)) {
      if (skipped.has(path)) continue;
      mkdirSync(dirname(join(copies, path)), { recursive: true });
      const html = (wordings.get(path) ?? []).reduce(withWordings, readFileSync(join(outDir, path), "utf8"));
      writeFileSync(join(copies, path), forIndex(html));
    }
    // The program is run, because its module is for `import` only and Docusaurus loads the configuration otherwise.
    const program = join(siteDir, "node_modules/pagefind/lib/runner/bin.cjs");
    const selectors = ["--root-selector", "main", "--exclude-selectors", EXCLUDED];
    const args = [
      program,
      "--site",
      copies,
      "--output-path",
      output,
      ...selectors,
      "--force-language",
      "en",
      "--quiet",
    ];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
    if (status !== 0) throw new Error(`the search index cannot be made: ${stderr}`);
  } finally {
    rmSync(copies, { recursive: true, force: true });
  }
  const [, language = "en"] = /<html[^>]* lang="?([\w-]+)/.exec(readFileSync(join(outDir, "index.html"), "utf8")) ?? [];
  const entries = entriesIn(readFileSync(join(outDir, "glossary/index.html"), "utf8"));
  writeFileSync(
    join(output, "terms.json"),
    JSON.stringify({ synonyms: [...synonymsOf(readTerms(siteDir, language)), ...readSynonyms(siteDir)], entries }),
  );
}

/** The first language's directory contains those of the others, which may have been rendered before it. */
export function pagesOfLanguage(outDir: string): readonly string[] {
  const others = new Set(["en", ...languages()]);
  return globSync("**/*.html", { cwd: outDir }).filter((path) => !others.has(path.split(sep)[0]));
}

function readSynonyms(siteDir: string): Synonyms {
  const path = "docs/search-synonyms.yaml";
  const words = readYaml(readFileSync(join(siteDir, path), "utf8"), path) as Readonly<
    Record<string, readonly string[]>
  >;
  return Object.entries(words).flatMap(([used, others]) => others.map((other) => [other, used] as const));
}

/** The glossary's entries as search results. A meaning ends at its chapter's link, or else with its `div`. */
function entriesIn(html: string): readonly object[] {
  const textOf = (markup: string = ""): string =>
    markup
      .replace(/<[^>]*>/g, "")
      .replaceAll("&#x27;", "'")
      .replaceAll("&lt;", "<")
      .replaceAll("&gt;", ">")
      .replaceAll("&quot;", '"')
      .replaceAll("&amp;", "&")
      .trim();
  const title = textOf(/<h1>(.*?)<\/h1>/.exec(html)?.[1]);
  const matches = html.matchAll(/<dt id="?([^">]+)"?>(.*?)<dd>(.*?)(?:<small><a href="?([^">]+)|<\/div>)/g);
  return Array.from(matches, ([, id, term, meaning, chapter]) => ({
    url: `glossary/#${id}`,
    title,
    section: textOf(term),
    excerpt: [textOf(meaning)],
    chapter,
  }));
}

/** Pagefind links only to headings, so a glossary's term becomes one. The source notes' name for a chapter is no part of its title. */
function forIndex(html: string): string {
  return html
    .replace(/(<span [^>]*data-source-notes[^>]*>[^<]*<\/span>)<\/h1>/, "</h1><p>$1</p>")
    .replace(/<div [^>]*class="?source-note.*?<\/div>/gs, (note) => note.replace(/<(?:p|li)>/g, `$&${NOTE_MARK} `))
    .replace(/<span [^>]*data-source-notes[^>]*>/g, `$& ${NOTE_MARK} `)
    .replace(/<strong><span><span class="?term\b.*?<\/strong>/gs, `${TERM_START}$&${TERM_END}`)
    .replace(/<dt (id=[^>]+)>(.*?)(?:<\/dt>)?(?=<dd)/g, "<h6 $1>$2</h6>")
    // Pagefind skips labels, but the points of an interview answer are the labels of their checkboxes.
    .replace(/<li><label>(.*?)<\/label>/g, "<li>$1")
    // Minified HTML does not close these, so a selector would also exclude what follows them.
    .replace(/<dt>[^<]*|<thead>.*?(?=<tbody)|<p class="?claim-line.*?(?=<(?!\/?(?:a|span)\b|!))/g, "")
    .replace(/<(?:p|li|dd|pre)(?: [^>]*)?>|<tr(?: [^>]*)?><t[dh][^>]*>|<\/h[1-6]>/g, `$& ${PASSAGE_BREAK} `)
    .replace(/(?<!<tr[^>]*>)<t[dh](?: [^>]*)?>/g, `$& ${CELL_BREAK} `)
    .replace(/<div class="?token-line[^>]*>(.*?)<br\/?><\/div>/g, "$1 ")
    .replace(/>[^<]+/g, toIndexed);
}
