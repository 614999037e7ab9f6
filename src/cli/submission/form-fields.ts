// Divides `answers.yaml` by its lines, without parsing it. A field is the line that names a question, with all lines up to the next one.
import { halfWidth } from "@workbook/labs";
import { closestMatch } from "../closest-match.ts";

export interface Field {
  readonly id: string;
  /** The number of its first line. */
  readonly line: number;
  readonly indent: number;
  /** The first has only what follows the colon. */
  readonly lines: readonly string[];
}

/** The lines with plain spaces as indentation, and without the code fences of a chat or a page. */
export function formLinesOf(text: string): readonly string[] {
  return text.split("\n").map((line) => (/^```\w*\s*$/.test(line) ? "" : line.replace(/^[\s\u200b]*＃?/, halfWidth)));
}

export function fieldsIn(lines: readonly string[], ids: readonly string[]): readonly Field[] {
  const idsBySpelling = new Map(ids.map((id) => [spellingOf(id), id]));
  const entries = lines.map((text) => {
    const [, key, value] = /^([^#:：]{1,200})[:：]\s*(.*)/s.exec(text) ?? [];
    const id = key === undefined ? undefined : idsBySpelling.get(spellingOf(key));
    return { text, id, value, indent: text.search(/\S|$/) };
  });
  const atMargin = new Set(entries.filter(({ indent }) => indent === 0).map(({ id }) => id));
  const fields: (Field & { readonly lines: string[] })[] = [];
  for (const [index, { text, id, value, indent }] of entries.entries()) {
    const open = fields.at(-1);
    if (id !== undefined && value !== undefined && (indent === 0 || !(atMargin.has(id) || isNested(indent, open))))
      fields.push({ id, line: index + 1, indent, lines: [value] });
    else open?.lines.push(text);
  }
  return fields;
}

function spellingOf(key: string): string {
  const bare = halfWidth(key).replaceAll(/["'“”‘’]/g, "");
  return bare.trim().toLowerCase();
}

/** A key inside a manifest or a table may have the name of a question. But a question's id may also be indented by mistake. */
function isNested(indent: number, open: Field | undefined): boolean {
  if (open === undefined || indent <= open.indent || open.lines.at(-1)?.startsWith("#") === true) return false;
  const [value = "", first = ""] = open.lines;
  return (isBlock(open) || !hasContent(value)) && indent >= first.search(/\S/);
}

export function hasContent(line: string): boolean {
  return /^\s*[^\s#]/.test(line) && !/^(?:---|\.\.\.|%YAML.*)\s*(?:#|$)/.test(line);
}

/** Whether the answer follows `|` or `>`, so that all of its lines must be indented. */
export function isBlock({ lines: [value = ""] }: Field): boolean {
  return /^[|>][-+\d]*\s*(?:#|$)/.test(halfWidth(value));
}

export function isAtMargin(line: string, { indent }: Field): boolean {
  return line.slice(0, indent + 1).trim() !== "";
}

/**
 * The index of the first line that cannot belong to the field's answer, or -1. If a question's id is damaged, its answer
 * ends up in the field before it. `missing` has the ids without a field.
 */
export function strayIndexIn(field: Field, missing: readonly string[]): number {
  const { lines } = field;
  const nextQuestion = lines.findIndex((line, at) => at > 1 && line.startsWith("#") && lines[at - 1]?.trim() === "");
  const first = lines.findIndex(hasContent);
  return lines.findIndex((line, at) => {
    if (at === 0 || !hasContent(line)) return false;
    if (nextQuestion !== -1 && at > nextQuestion) return true;
    if (!isAtMargin(line, field)) return false;
    if (!isBlock(field)) return !/^\s*- /.test(line) && (at > first || hasKey(line));
    const isSetApart = at > 2 && /^\s*(?:#|$)/.test(lines[at - 1] ?? "");
    return isSetApart || mistypedIdIn(line, missing) !== undefined;
  });
}

export function hasKey(line: string): boolean {
  return /^\s*[^\s:]+:(?:\s|$)/.test(line);
}

export function mistypedIdIn(line: string, ids: readonly string[]): string | undefined {
  const [word] = /[^\s:：]{4,100}/.exec(line) ?? [];
  return word === undefined ? undefined : closestMatch(spellingOf(word), ids);
}
