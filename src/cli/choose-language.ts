import { languageNamed, thisHost, userLanguage } from "../platform/platform.ts";
import { languages } from "../translations/languages.ts";
import { InvalidInput } from "./invalid.ts";
import { setTranslation } from "./language.ts";
import type { Terminal } from "./terminal.ts";
import { joinList, cliText } from "./text.ts";
import { loadTranslation } from "./translations.ts";

/**
 * Sets the language from `--lang`, else from WORKBOOK_LANG, else from the locale. Returns the other arguments, and the option's language if it
 * was given.
 */
export function chooseLanguage(
  argv: readonly string[],
  { environment }: Terminal,
): { readonly rest: readonly string[]; readonly langOption?: string } {
  const use = (language: string): void => setTranslation(language === "en" ? undefined : loadTranslation(language));
  const { WORKBOOK_LANG: variable = "" } = environment;
  // An error about the option is in the language that would apply without it.
  use(userLanguage(languages(), thisHost(environment)));
  const { rest, value } = splitOption(argv);
  if (value === undefined) {
    if (variable !== "") requireLanguage("WORKBOOK_LANG", variable);
    return { rest };
  }
  const langOption = requireLanguage("--lang", value);
  use(langOption);
  return { rest, langOption };
}

/** The last `--lang` counts. Words after `--`, and those after the first argument of `kubectl`, belong to another program. */
function splitOption(argv: readonly string[]): { readonly rest: readonly string[]; readonly value?: string } {
  const rest: string[] = [];
  let found = {};
  for (let index = 0; index < argv.length; index++) {
    const word = argv[index] ?? "";
    if (!/^--lang(?:=|$)/.test(word) || rest.includes("--") || (rest[0] === "kubectl" && rest.length > 1))
      rest.push(word);
    else found = { value: word === "--lang" ? (argv[++index] ?? "") : word.slice("--lang=".length) };
  }
  return { rest, ...found };
}

function requireLanguage(name: string, text: string): string {
  const language = languageNamed(text, languages());
  if (language !== undefined) return language;
  throw new InvalidInput(cliText.unknownLanguage({ name, known: joinList(["en", ...languages()]), text }));
}
