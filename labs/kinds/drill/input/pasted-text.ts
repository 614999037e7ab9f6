// Names what a web page or a chat leaves in copied YAML, and what the parser's errors do not explain.
import { parseYaml } from "@workbook/engine";
import { isFields } from "../manifest.ts";
import type { DrillProblem } from "../report.ts";
import { sentence } from "../text/catalog.ts";

const ODD = "[\\u00A0\\u2000-\\u200B\\u202F\\u205F\\u3000]";
const ODD_SPACES = new RegExp(ODD, "g");

/** In the indentation, after a dash, after a key, after a plain word that ends the line, or between the fields of a `{…}`. */
const IN_SYNTAX = new RegExp(
  `^[ -]*(?:["']?[\\w./-]+["']?:(?: *| +[\\w./-]+(?=${ODD}+ *(?:#.*)?$)| +[[{].*?[:,{[] *))?${ODD}`,
);
const FENCE = /^ {0,3}(?:```|~~~)/;
const BLOCK_SCALAR = /(?:^|[:-]) +[|>][\d+-]* *(?:#.*)?$/;

/** A special space that only changes the text of a value is the author's business. */
export function pasteProblemIn(file: string, text: string): DrillProblem | undefined {
  const mark = pasteMarkIn(file, text);
  if (mark === undefined) return undefined;
  const written = parseYaml(text);
  if (mark.message.id === "markdownFence") return written.kind === "error" ? mark : undefined;
  const meant = parseYaml(text.replaceAll(ODD_SPACES, " "));
  if (meant.kind === "error")
    return written.kind === "error" && written.error.line !== meant.error.line ? mark : undefined;
  const isSame = written.kind !== "error" && shapeOf(written.documents) === shapeOf(meant.documents);
  return isSame ? undefined : mark;
}

/** The first fence or misplaced space. It does not parse the text, which may be a template. */
export function pasteMarkIn(file: string, text: string): DrillProblem | undefined {
  if (text.search(ODD_SPACES) === -1 && !/```|~~~/.test(text)) return undefined;
  let blockIndent = Infinity;
  for (const [index, content] of text.split("\n").entries()) {
    const indent = content.search(/[^ ]/);
    if (indent === -1 || indent > blockIndent) continue;
    blockIndent = BLOCK_SCALAR.test(content) ? Math.max(indent, content.search(/[^ |>-]/)) : Infinity;
    const line = index + 1;
    if (FENCE.test(content)) return { file, line, column: indent + 1, message: sentence("markdownFence") };
    const column = IN_SYNTAX.exec(content)?.[0].length;
    if (column === undefined) continue;
    const hex = (content.codePointAt(column - 1) ?? 0).toString(16).toUpperCase();
    return { file, line, column, message: sentence("oddSpace", { code: `U+${hex.padStart(4, "0")}` }) };
  }
  return undefined;
}

/** The keys and the types of a value, and the values that identify an object. */
function shapeOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(shapeOf).join()}]`;
  if (!isFields(value)) return typeof value;
  const members = Object.entries(value).map(([name, member]) =>
    name === "kind" || name === "apiVersion" ? JSON.stringify(member) : `${name}:${shapeOf(member)}`,
  );
  return `{${members.join()}}`;
}
