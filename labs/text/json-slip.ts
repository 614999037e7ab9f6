// Finds the slip of the hand behind a JSON syntax error. A parser reports where it gave up, which is often a line later.
import { jsonErrorOffset } from "@workbook/engine";

export interface JsonSlip {
  readonly kind: "trailing-comma" | "missing-comma" | "comment" | "quotes" | "string" | "end" | "character";
  /** It counts from 1. */
  readonly line: number;
  readonly character: string;
}

/** An empty file has no slip, and neither has a stream of values, which jq and kubectl read. */
export function findJsonSlip(file: string): JsonSlip | undefined {
  const text = file.replace(/^\uFEFF/, "");
  const offset = jsonErrorOffset(text);
  if (offset === undefined) return undefined;
  const before = text.slice(0, offset);
  const [character = ""] = text.slice(offset, offset + 2);
  const kind = kindOf(before, character, text.slice(offset));
  const isEarlier = kind === "end" || kind.endsWith("-comma");
  const line = (isEarlier ? before.trimEnd() : before).split("\n").length;
  const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0");
  return { kind, line, character: /^[!-_a-~]$/.test(character) ? character : `U+${code}` };
}

function kindOf(before: string, character: string, rest: string): JsonSlip["kind"] {
  const previous = before.trimEnd().at(-1) ?? "";
  // What precedes an error is valid, so it shows whether a string is open and what the last token was.
  const outline = before.replace(/\\[^]?/g, "").replace(/"[^"]*"/g, "s");
  if (outline.includes('"')) return /^[\r\n]?$/.test(character) ? "string" : "character";
  if (character === "") return "end";
  if (/^(?:\/[/*]|#)/.test(rest)) return "comment";
  if (previous === "," && "}]".includes(character)) return "trailing-comma";
  const isValueDue = "{[,:".includes(previous);
  if (!isValueDue && '"{['.includes(character) && !isAfterKey(outline)) return "missing-comma";
  const isInWord = /[\da-z]$/.test(before) && /[./a-z-]/i.test(character);
  return isInWord || (isValueDue && /['“”‘\w]/.test(character)) ? "quotes" : "character";
}

/** Whether a colon is due. In an outline, each string is an `s`. */
function isAfterKey(outline: string): boolean {
  const open: string[] = [];
  for (const character of outline)
    if ("{[".includes(character)) open.push(character);
    else if ("}]".includes(character)) open.pop();
  return open.at(-1) === "{" && /[{,]s$/.test(outline.replace(/\s+/g, ""));
}
