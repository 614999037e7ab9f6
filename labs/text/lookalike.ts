import { halfWidth } from "../model/plain-text.ts";
import { findLookalike, type Lookalike } from "./lookalikes.ts";
import { phrase } from "../model/phrase.ts";
import shared from "./en.json" with { type: "json" };
import { type CommonText, formatFact, type LabWords } from "./words.ts";

/** The first typographic character of a text, with its name and its replacement in words. */
export function lookalikeIn(
  text: string,
  starter = "",
  phrases: LabWords["phrases"] = shared.phrases,
): Lookalike<string> | undefined {
  const found = findLookalike(text, starter);
  return found && { ...found, name: formatFact(found.name, phrases), plain: formatFact(found.plain, phrases) };
}

/** Chinese text with its own punctuation, as in `echo 你好，世界`. */
const PROSE = /[“‘（《]*[一-鿿]+[，。、：；！？（）《》“”‘’—…]*/g;

/** A line for a terminal about the first typographic character of a command, or nothing. The command itself runs as it was typed. */
export function lookalikeHint(command: string, { phrases }: CommonText = shared): string {
  const found = findLookalike(command.replace(PROSE, "x"));
  if (found === undefined) return "";
  const { name, character } = found;
  const plain = /[！-～【】]/.test(character) ? halfWidth(character) : found.plain;
  return `${formatFact(phrase("typed-lookalike", { name, character, plain }), phrases)}\n`;
}
