// Sprig's functions that work on the words of a text. After github.com/huandu/xstrings and Masterminds/goutils.
import { templateFunction, type TemplateFunctions } from "../../kubectl/printers/go-template-functions.ts";

export const WORD_FUNCTIONS: TemplateFunctions = {
  snakecase: templateFunction("s", (text: string) => joinWords(text, "_")),
  kebabcase: templateFunction("s", (text: string) => joinWords(text, "-")),
  camelcase: templateFunction("s", (text: string) =>
    text
      .replaceAll(/(?<=(?:^|[-_\s])\p{Lu})\p{Lu}+/gu, (letters) => letters.toLowerCase())
      .replaceAll(/(?<=[^-_\s][-_\s]*)[-_\s]([^-_\s])|(?<=^[-_\s]*)[^-_\s]/gu, (first, next?: string) =>
        (next ?? first).toUpperCase(),
      ),
  ),
  swapcase: templateFunction("s", (text: string) =>
    text.replaceAll(/\p{L}/gu, (letter) =>
      letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase(),
    ),
  ),
  abbrev: templateFunction("is", (width: number, text: string) => abbreviate(text, 0, width)),
  abbrevboth: templateFunction("iis", (offset: number, width: number, text: string) =>
    offset > 0 && width < 7 ? text : abbreviate(text, offset, width),
  ),
  wrap: templateFunction("is", (width: number, text: string) => wrapLines(text, width, "keep").join("\n")),
  wrapWith: templateFunction("iss", (width: number, separator: string, text: string) =>
    wrapLines(text, width, "break").join(separator || "\n"),
  ),
};

/** A capital starts a word, and so does a number that lowercase letters follow, as in `http_2xx`. */
const WORD_BOUNDARY =
  /[-_\s]|(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})|(?<=\p{L})(?<!\d\p{Ll}+)(?=\d+\p{Ll})/gu;

function joinWords(text: string, connector: string): string {
  return text.replaceAll(WORD_BOUNDARY, connector).toLowerCase();
}

function abbreviate(text: string, offset: number, width: number): string {
  if (width < 4 || text.length <= width) return text;
  const start = Math.min(offset, text.length - (width - 3));
  return start <= 4 ? `${text.slice(0, width - 3)}...` : `...${abbreviate(text.slice(start), 0, width - 3)}`;
}

function wrapLines(text: string, limit: number, longWords: "keep" | "break"): readonly string[] {
  const width = Math.max(1, limit);
  const lines: string[] = [];
  let rest = text;
  while (rest.length > width) {
    const before = rest.lastIndexOf(" ", width);
    const space = before < 0 && longWords === "keep" ? rest.indexOf(" ") : before;
    if (rest.startsWith(" ")) rest = rest.slice(1);
    else if (space < 0 && longWords === "keep") break;
    else {
      lines.push(rest.slice(0, space < 0 ? width : space));
      rest = rest.slice(space < 0 ? width : space + 1);
    }
  }
  return [...lines, rest];
}
