// What a translation into any language must have in common with its English.
import { CLAIMS } from "../../translations/markdown.ts";
import { CODE, PLACEHOLDER, type Unit } from "../../translations/unit.ts";

const URL_OR_TARGET = /(?<=\]\()[^)\s]+(?=\))|https?:\/\/[!-(*-~]*[\w/]/g;
const TARGET = /(?<=\]\()[^)\s]+(?=\))/g;

type Extractor = (prose: string, whole: string, unit: Unit) => readonly string[];

const matchesOf = (text: string, pattern: RegExp): readonly string[] => text.match(pattern) ?? [];

/** These may be reordered and repeated. */
const SETS: Readonly<Record<string, Extractor>> = {
  placeholder: (_, whole) => matchesOf(whole, PLACEHOLDER),
  code: (_, whole) => matchesOf(whole, CODE).map((code) => code.replace(/\s*\n\s*/g, " ")),
  link: (prose, _, { format }) => matchesOf(prose, format === "mdx" ? URL_OR_TARGET : TARGET),
  "claim reference": (prose) => matchesOf(matchesOf(prose, CLAIMS).join(), /\d+-\d+/g),
  component: (prose, _, { format }) => (format === "mdx" ? matchesOf(prose, /(?<!\\)<\/?[A-Za-z][^<>]*>/g) : []),
};

/** These must be the same, in the same order. */
const SEQUENCES: Readonly<Record<string, Extractor>> = {
  "block placeholders, each alone on its line,": (prose) => matchesOf(prose, /^.*\[\[\d+\]\].*$/gm),
  headings: (prose) => matchesOf(prose, /^#{1,6}(?= )/gm),
  admonitions: (prose) => matchesOf(prose, /^:::.*/gm).map((line) => line.replace(/\[.+\]$/, "[…]")),
  "cells in each table row": (prose) =>
    matchesOf(prose, /^\|.*/gm).map((row) => `${matchesOf(row, /(?<!\\)\|/g).length - 1}`),
  "table rules": (prose) => matchesOf(prose, /^\|[-:| ]+$/gm).map((row) => row.replace(/ /g, "").replace(/-+/g, "-")),
  "list items": (prose) => matchesOf(prose, /^ *(?:[-*]|\d+\.)(?= )/gm),
  "line breaks": (_, whole, { format }) => (format === "plain" ? matchesOf(whole, /\n/g).map(() => "\\n") : []),
};

export function structureProblems(unit: Unit, text: string): readonly string[] {
  const englishProse = withoutCode(unit.english);
  const prose = withoutCode(text);
  const extractFromBoth = (parts: Extractor): readonly [readonly string[], readonly string[]] => [
    parts(englishProse, unit.english, unit),
    parts(prose, text, unit),
  ];
  const sets = Object.entries(SETS).flatMap(([name, parts]) => {
    const [expected, found] = extractFromBoth(parts);
    return [
      ...expected.filter((part) => !found.includes(part)).map((part) => `lacks the ${name} ${part}`),
      ...found.filter((part) => !expected.includes(part)).map((part) => `has the ${name} ${part}, unlike the English`),
    ];
  });
  const sequences = Object.entries(SEQUENCES).flatMap(([name, parts]) => {
    const [expected, found] = extractFromBoth(parts).map((list) => list.join(" ") || "none");
    return expected === found ? [] : [`the ${name} must be ${expected}, but are ${found}`];
  });
  const start = unit.english.startsWith("#") && !text.startsWith("#") ? ["must begin with its heading"] : [];
  return [...new Set(sets), ...sequences, ...start, ...emphasisProblems(unit, englishProse, prose)];
}

export function withoutCode(text: string): string {
  return text.replace(CODE, "␣");
}

/** MDX is parsed instead, in `mdx.ts`. Other texts follow `src/ui/prose.tsx`, or are shown with no markup at all. */
function emphasisProblems({ format }: Unit, english: string, prose: string): readonly string[] {
  if (format === "mdx" || !prose.includes("**")) return [];
  const mayHaveMarkup = /\*\S.*\*|(?<!\w)_\S.*_|^# /.test(english);
  if (!mayHaveMarkup) return ["has **, but the English has no emphasis, so it may be shown as it is"];
  return prose.replace(/\*\*[^*]+\*\*/g, "").includes("**") ? ["has a ** that does not render as bold"] : [];
}

const FUNCTION_WORD = /\b(?:the|an?|is|are|was|of|to|and|that|it|in|you|not|with)\b/i;

/** An English sentence outside code, quotation marks, parentheses and links. */
export function englishLeftIn(text: string): string | undefined {
  const prose = withoutCode(text).replace(/“[^”]*”|"[^"]*"|（[^）]*）|《[^》]*》|\[[^\]]*\]\([^)]*\)/g, "␣");
  const long = matchesOf(prose, /[A-Za-z][a-z'’]*(?:,? [A-Za-z][a-z'’]*){5,}/g).find((run) => FUNCTION_WORD.test(run));
  return long ?? /^[A-Z][a-z'’]*(?:,? [A-Za-z'’]+){2,}[.?!]$/m.exec(prose)?.[0];
}
