// The escapes of mawk 1.3.4. Where BusyBox or GNU awk would read a regular expression differently, it is refused.
// cspell:ignore abfnrtv abfnrtvx mawk
import { joinBytes } from "../../formats/encoding/utf8.ts";
import { characterOf, HEX, OCTAL, replaceEscapes, unknownEscape } from "../escapes.ts";

const CHARACTERS = `[abfnrtv]|${OCTAL}|${HEX}`;

/** The text of a string literal, and of `-v NAME=VALUE`. */
export function expandAwkEscapes(text: string): string {
  return replaceEscapes(text, `${CHARACTERS}|["\\\\]`);
}

/** A regular expression with characters in place of their escapes. None of them becomes an operator. */
export function expandRegexEscapes(source: string): string {
  const escapes = new RegExp(String.raw`\\(?:(${CHARACTERS})|[^])`, "g");
  return joinBytes(
    source.replace(escapes, (match, escape?: string) =>
      escape === undefined ? match : characterOf(escape).replace(/[-$()*+.?[\\\]^{|}]/, "\\$&"),
    ),
  );
}

/** The first escape of a string or a regular expression that BusyBox reads differently from mawk. */
export function busyBoxEscape(token: string): string | undefined {
  // BusyBox ends the text at a NUL character.
  if (/\\0(?![0-7])/.test(token)) return "\\0";
  return token.startsWith('"') ? differenceInString(token) : differenceInRegex(token);
}

/** BusyBox drops the backslash of an incomplete or unknown escape, such as `\q`, while mawk keeps it. */
function differenceInString(token: string): string | undefined {
  const hexWithoutDigits = /\\x(?![\dA-Fa-f])/.exec(token)?.[0];
  return hexWithoutDigits ?? unknownEscape(token, /[abfnrtvx0-7"\\]/);
}

/** In BusyBox, `\x2e` becomes the operator `.`, and `[\.]` also matches a backslash. In mawk, both match only a dot. */
function differenceInRegex(token: string): string | undefined {
  const hexEscape = unknownEscape(token, /[^x]/);
  const brackets = token.match(/\\.|\[[^\]]*\]/g)?.filter((part) => part.startsWith("[")) ?? [];
  return hexEscape ?? unknownEscape(brackets.join(""), /[abfnrtv0-7\\/]/);
}
