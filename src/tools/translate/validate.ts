// Every rule for the translation of one unit.
import type { Entry } from "../../translations/store.ts";
import { readTerms, type Term } from "../../translations/terms.ts";
import { shortHash, type Unit } from "../../translations/unit.ts";
import { chineseProblems } from "./chinese.ts";
import { mdxProblems } from "./mdx.ts";
import { englishLeftIn, structureProblems, withoutCode } from "./structure.ts";
import { lintChinese } from "./zhlint.ts";

export interface Validator {
  /** The text with its spacing and punctuation corrected. */
  readonly fix: (unit: Unit, text: string) => string;
  /** The slow rules are skipped if the entry's stamp shows that it has passed them. */
  readonly problemsOf: (unit: Unit, entry: Entry) => readonly string[];
}

export function stampOf({ english, format }: Unit, { text, exempt = false }: Entry): string {
  return shortHash(JSON.stringify([english, format, text, exempt]));
}

export function validatorFor(root: string, language: string): Validator {
  const isChinese = language.startsWith("zh");
  const avoidedIn = avoidedBy(readTerms(root, language));
  const conventions = (unit: Unit, text: string): readonly string[] => {
    const english = isChinese ? englishLeftIn(text) : undefined;
    return [
      ...(english === undefined ? [] : [`leaves English untranslated: ${english}`]),
      ...avoidedIn(unit, text),
      ...(isChinese ? chineseProblems(unit, text) : []),
    ];
  };
  return {
    fix: ({ english }, text) => (isChinese ? lintChinese(text, english).fixed : text),
    problemsOf: (unit, entry) => {
      const { exempt = false } = entry;
      const text = entry.text?.trim() ?? "";
      if (text === "") return ["is empty"];
      const isLinted = entry.linted === stampOf(unit, entry);
      return [
        ...structureProblems(unit, text),
        ...(exempt ? [] : conventions(unit, text)),
        ...(isLinted || unit.format !== "mdx" ? [] : mdxProblems(unit.english, text)),
        ...(isLinted || exempt || !isChinese ? [] : typographyProblems(unit, text)),
      ];
    },
  };
}

function typographyProblems({ english }: Unit, text: string): readonly string[] {
  const { fixed, problems } = lintChinese(text, english);
  const lines = text.split("\n");
  const changed = fixed.split("\n").filter((line, index) => line !== lines[index]);
  return [...problems, ...changed.map((line) => `zhlint: the spacing and punctuation should be: ${line}`)];
}

/** A word to avoid is allowed within a longer term, and where the English quotes it. A term's own English is allowed only in parentheses. */
function avoidedBy(terms: readonly Term[]): (unit: Unit, text: string) => readonly string[] {
  const avoided = terms.flatMap(({ en, zh, avoid = [] }) =>
    avoid.map((word) => {
      const within = terms.map((term) => term.zh).filter((longer) => longer !== word && longer.includes(word));
      return {
        word,
        isQuotable: word !== en,
        within: [...within, `（${en}）`],
        cause: `write ${zh} for "${en}", not ${word}`,
      };
    }),
  );
  return ({ english }, text) =>
    avoided
      .filter(({ word, isQuotable }) => text.includes(word) && !(isQuotable && english.includes(word)))
      .filter(({ word, within }) =>
        within.reduce((rest, term) => rest.replaceAll(term, " "), withoutCode(text)).includes(word),
      )
      .map(({ cause }) => cause);
}
