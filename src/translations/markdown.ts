// The units of a Markdown page: its front matter, its sections, and the texts in its blocks.
//
// Blocks (code fences and components) are masked twice. First each becomes a mark, so that a `##` inside it cannot start
// a section. Then adjacent marks become one placeholder for the translator. Both are undone after translation.
//
//   In the file    With marks    For the translator
//   ## Pods        ## Pods       ## Pods
//   Try it:        Try it:       Try it:
//   <Lab … />      ␟0            [[1]]
//   <Quiz … />     ␟1
import { BLOCK, kindOf, summaryOf, translateBlock } from "./blocks.ts";
import { readYaml } from "./data.ts";
import type { Source } from "./sources.ts";
import { type Format, hasWords, type Translate } from "./unit.ts";

interface Page {
  readonly format: Format;
  readonly blocks: readonly string[];
  readonly translate: Translate;
  readonly notice: string;
  /** Parses a part of the page as YAML. */
  readonly read: (yaml: string) => unknown;
}

const ANCHOR = / \{\/\* #([\w-]+) \*\/\}$/m;

/** While a page is split into sections, each block is one line with its index. */
const MARK = /^␟(\d+)$/gm;
const ADJACENT_MARKS = /^␟\d+(?:\n+␟\d+)*$/gm;

/** Claim ids in parentheses of either width. */
export const CLAIMS: RegExp = /\s?[(（](00[0-4]-\d{2,3}(?:[,，、]\s?00[0-4]-\d{2,3})*)[)）]/g;

/** The page in another language. A section in which English remains has the notice below its heading. */
export function translateMarkdown(text: string, source: Source, translate: Translate, notice: string): string {
  const [front = ""] = /^---\n[^]*?^---\n+/m.exec(text.startsWith("---\n") ? text : "") ?? [];
  const read: Page["read"] = (yaml) =>
    readYaml(yaml, source.path, text.slice(0, text.indexOf(yaml)).split("\n").length);
  const head = translateFrontMatter(front, read, translate);
  const blocks: string[] = [];
  const marked = text.slice(front.length).replace(BLOCK, (block) => `␟${blocks.push(block) - 1}`);
  const [title = ""] = source.titleFrom === undefined ? [] : (/^# .+\n+/.exec(marked) ?? []);
  const heading = title.replace(/(?<=^# ).+/, (english) => {
    return translate({ key: "title", english, format: "prose" }) ?? english;
  });
  const format = source.path.startsWith("docs/") ? "mdx" : "prose";
  const slugs: string[] = [];
  const sections = marked
    .slice(title.length)
    .split(/^(?=#{2,6} )/m)
    .map((section) => translateSection(section.trim(), slugs, { format, blocks, translate, notice, read }));
  return `${head}${heading}${sections.join("\n\n")}\n`;
}

function translateFrontMatter(front: string, read: Page["read"], translate: Translate): string {
  return front.replace(/^(title|description|sidebar_label):.*(?:\n .*)*/gm, (whole, name: string) => {
    const english = (read(whole) as Record<string, string>)[name] ?? "";
    const text = translate({ key: `meta.${name}`, english, format: "prose" });
    return text === undefined ? whole : `${name}: ${JSON.stringify(text)}`;
  });
}

function translateSection(section: string, slugs: string[], page: Page): string {
  const { format, blocks, notice } = page;
  const [, level = "", heading = ""] = /^(#+) (.*)/.exec(section) ?? [];
  const anchor = ANCHOR.exec(heading)?.[1] ?? slugOf(heading, slugs);
  const topKey = format === "mdx" ? "(top)" : "task";
  const key = level.length > 1 ? anchor : topKey;
  let hasFallback = false;
  const translate: Translate = (unit) => {
    const text = page.translate(unit);
    hasFallback ||= text === undefined;
    return text;
  };
  const original = section.replace(ANCHOR, "");
  const translated = translateProse(original, key, { ...page, translate });
  const kinds: string[] = [];
  const body = (translated ?? original).replace(MARK, (_, index) => {
    const block = blocks[index] ?? "";
    const kind = kindOf(block);
    kinds.push(kind);
    const prefix = `${key}/${kind}${kinds.filter((other) => other === kind).length}`;
    return translateBlock(block, (inner) => translate({ ...inner, key: `${prefix}.${inner.key}` }), page.read);
  });
  const id = format === "mdx" && level.length > 1 ? ` {/* #${anchor} */}` : "";
  const note = hasFallback ? `> ${notice}\n\n` : "";
  return level === "" ? note + body : body.replace(/^(.*)\n*/, (_, line) => `${line}${id}\n\n${note}`).trimEnd();
}

/** Adjacent blocks share one placeholder, so that adding one to them needs no new translation. */
function translateProse(section: string, key: string, { format, blocks, translate }: Page): string | undefined {
  const runs: string[] = [];
  const english = compactTables(section.replace(ADJACENT_MARKS, (run) => `[[${runs.push(run)}]]`));
  if (!hasWords(english)) return undefined;
  const summaries = runs.map((run) => run.replace(MARK, (_, index) => summaryOf(blocks[index] ?? "")));
  return translate({ key, english, format, blocks: summaries.map((summary) => summary.replace(/\n+/g, "; ")) })
    ?.replace(CLAIMS, format === "mdx" ? inEnglishForm : (whole: string) => whole)
    .replace(/\n*^\[\[(\d+)\]\]$\n*/gm, (_, number) => `\n\n${runs[number - 1]}\n\n`)
    .trim();
}

/** The anchor that Docusaurus gives a heading without an explicit id. */
function slugOf(heading: string, slugs: string[]): string {
  const slug = heading
    .toLowerCase()
    .replace(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
  const earlier = slugs.filter((other) => other === slug).length;
  slugs.push(slug);
  return earlier === 0 ? slug : `${slug}-${earlier}`;
}

/** The formatter pads every cell to the widest, which a translator need not see. */
function compactTables(text: string): string {
  return text.replace(/^\|.*/gm, (row) => row.replace(/ +\|/g, " |").replace(/\| +/g, "| ").replace(/-{4,}/g, "---"));
}

/** The form that `link-claims.ts` removes from the text. Where that would join a Latin word to a Chinese one, a space remains. */
function inEnglishForm(whole: string, ids: string, at: number, text: string): string {
  const around = text.charAt(at - 1) + text.charAt(at + whole.length);
  const space = /[\w`]\p{sc=Han}|[\p{sc=Han}\w`][\w`]/u.test(around) ? " " : "";
  return ` (${ids.split(/[,，、]\s?/).join(", ")})${space}`;
}
