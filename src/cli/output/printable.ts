import { quoteWord, thisHost } from "../../platform/platform.ts";

/**
 * Makes untrusted text safe to print on one line of a terminal or a CI log. C0 and C1 controls, DEL, and bidirectional
 * or invisible Unicode marks become `\u{…}`.
 */
export function printable(text: string): string {
  return text.replace(
    // eslint-disable-next-line no-control-regex
    /[\u0000-\u001f\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g,
    (character) => (character === "\n" || character === "\t" ? " " : escapeCharacter(character)),
  );
}

/** Quotes a path for a suggested shell command. */
export function shellWord(path: string): string {
  return quoteWord(printable(path), thisHost());
}

function escapeCharacter(character: string): string {
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}
