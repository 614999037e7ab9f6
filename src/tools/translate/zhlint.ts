// Runs zhlint on the Chinese of a text, and hides everything else from it, because it would also "correct" the
// punctuation of code and English. Take the text: 运行`ls`,得到Error: not found
//
// 1. `lintChinese` replaces each piece of code with a mask, so that splitting the text into lines and cells cannot cut it.
// 2. `lintPart` replaces each stretch of masks and Latin text with one letter: 运行Q,得到Q
// 3. zhlint makes that 运行 Q，得到 Q, and the letters are replaced with their originals in order.
import { createRequire } from "node:module";
import type * as Zhlint from "zhlint";
import { CODE, PLACEHOLDER } from "../../translations/unit.ts";

const require = createRequire(import.meta.url);
let zhlint: typeof Zhlint | undefined;

/** The conventions of the Kubernetes documentation: full-width parentheses, and no spaces next to punctuation. */
const RULES = {
  preset: "default",
  halfwidthPunctuation: "",
  fullwidthPunctuation: "，。：；？！“”（）",
  adjustedFullwidthPunctuation: "",
  unifiedPunctuation: undefined,
  skipZhUnits: "",
  skipAbbrs: [],
};

export interface LintResult {
  readonly fixed: string;
  /** What zhlint cannot fix, such as a parenthesis that is not closed. */
  readonly problems: readonly string[];
}

/** Code, link targets, escapes and placeholders. Their masks are the characters for private use, counted from U+E000. */
const HIDDEN = new RegExp(`${CODE.source}|(?<=\\]\\()[^)\\s]+(?=\\))|\\\\.|${PLACEHOLDER.source}`, "g");
const FIRST_HIDDEN = 0xe0_00;

const LAYOUT_PIECES = [
  /\n/,
  /^workbook(?: \w+)?: /, // The program's name before a message.
  /^:::\w*\[?|(?<=^:::.*)\]$/, // The markers around an admonition's title.
  /^ *(?:#+|[-*>]|\d+\.) +/, // The marker of a heading, a list item or a quotation.
  / *\| */, // The border of a cell.
  / {2,}/, // Spaces that align columns.
];
const LAYOUT = new RegExp(`(${LAYOUT_PIECES.map(({ source }) => source).join("|")})`, "m");

/** A stretch without Chinese, and without the punctuation of the sentence around it. */
const STRETCH = /(?<!\])[\w"([{](?:[ -{}~−×…\uE000-\uF8FF]*[\w")\]}\uE000-\uF8FF])?/g;

/** Quotation marks, brackets or braces, as in `cpu: "2"` or `f((a) => a)`. A remark in parentheses, bold text and links are prose. */
function isSyntax(stretch: string): boolean {
  const isProse = /^[\w ]*(?<!\w)\([\w ,.\uE000-\uF8FF-]*\)$|\*\*|\]\(/.test(stretch);
  return !isProse && /".+"|\(.*\)|\[.+\]|\{.+\}/.test(stretch);
}

/** Syntax that the text has copied from its English is left as it is. */
export function lintChinese(text: string, english: string): LintResult {
  const hidden: string[] = [];
  const hide = (found: string): string => String.fromCodePoint(FIRST_HIDDEN + hidden.push(found) - 1);
  const reveal = (part: string): string =>
    part.replace(/[\uE000-\uF8FF]/g, (mask) => hidden[mask.charCodeAt(0) - FIRST_HIDDEN] ?? mask);
  const original = english.replace(/\s+/g, " ");
  const masked = text
    .replace(HIDDEN, hide)
    .replace(STRETCH, (found) => (isSyntax(found) && original.includes(reveal(found)) ? hide(reveal(found)) : found));
  const parts = masked
    .split(LAYOUT)
    .map((part) => (/\p{sc=Han}/u.test(part) ? lintPart(part, reveal) : { fixed: reveal(part), problems: [] }));
  return { fixed: parts.map(({ fixed }) => fixed).join(""), problems: parts.flatMap(({ problems }) => problems) };
}

/** The start of `.yaml`, `*.json`, `--all` or `/etc`. */
const PREFIX = /(?:(?<![^\s（“])\*?\.+|['/~@#$+<-]+)?/.source;
const LETTER_OR_MASK = /[\w\uE000-\uF8FF]/.source;
/** ASCII apart from double quotes, asterisks and brackets, or else the arguments of a call. */
const INNER = /[ !#-'+-Z\\^-~\uE000-\uF8FF]|(?<=\w)\([ -'*-~]*\)/.source;
/** The end of `f(x)`, `50%` or a list's `1.`. */
const SUFFIX = /(?:(?<=\w)\([\w ]*\)|(?<=^\**\d+)\.(?= ))?['%/+>]*/.source;
/** A stretch of Latin text with its own punctuation, such as `Error: not found`. */
const LATIN = `${PREFIX}${LETTER_OR_MASK}(?:(?:${INNER})*${LETTER_OR_MASK})?${SUFFIX}`;

/** zhlint sees each Latin stretch as one letter. A placeholder may be filled in either script, so it keeps the spaces that it has. */
const WORD = "Q";
const NEUTRAL = "㐀";
const EDGE_PLACEHOLDER = new RegExp(`^(?:${PLACEHOLDER.source})|(?:${PLACEHOLDER.source})$`);

function lintPart(part: string, reveal: (part: string) => string): LintResult {
  const originals: string[] = [];
  const masked = part.replace(new RegExp(`\\]\\(.\\)|( ?)(${LATIN})( ?)`, "g"), (whole, before, latin, after) => {
    const isNeutral = latin !== undefined && EDGE_PLACEHOLDER.test(reveal(latin));
    originals.push(reveal(isNeutral ? whole : (latin ?? whole)));
    if (latin === undefined) return `](${WORD})`;
    return isNeutral ? NEUTRAL : before + WORD + after;
  });
  const block = { value: masked, marks: findMarkup(masked), start: 0, end: masked.length };
  zhlint ??= require("zhlint") as typeof Zhlint;
  const options = { rules: RULES, hyperParse: (status: object) => ({ ...status, blocks: [block] }) };
  const { result, __debug__: details } = zhlint.run(masked, options as unknown as Zhlint.Options);
  let index = 0;
  const fixed = result
    .replace(new RegExp(`\\]\\(${WORD}\\)|${WORD}| ?${NEUTRAL} ?`, "g"), () => originals[index++] ?? "")
    .replace(/ (?=[，。：；？！、）”])|(?<=[，。：；？！、（“]) /g, "");
  const problems = (details?.parserErrors ?? []).map(({ message }) => `zhlint: ${message}: ${reveal(part)}`);
  return problems.length > 0 ? { fixed: reveal(part), problems } : { fixed, problems };
}

/** Bold text and links, in zhlint's form. Its own Markdown parser misses bold text that ends in Chinese punctuation. */
function findMarkup(text: string): readonly object[] {
  return [/(\*\*)(.+?)(\*\*)/g, /(\[)([^[\]]+)(\]\(.\))/g].flatMap((pattern) =>
    Array.from(text.matchAll(pattern), ({ index, 1: startValue = "", 2: inner = "", 3: endValue }) => ({
      type: "hyper",
      startIndex: index,
      startValue,
      endIndex: index + startValue.length + inner.length,
      endValue,
    })),
  );
}
