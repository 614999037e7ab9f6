// Reads and writes one field of a YAML or JSON file, and leaves the rest of its text as it is.
import { type Document, isNode, parseAllDocuments } from "yaml";

/** Offsets in a text. */
export interface TextSpan {
  readonly start: number;
  readonly end: number;
}

/** A longer file is not searched, because parsing runs on the page's thread after every keystroke. */
const TEXT_LENGTH_MAX = 20_000;

/** One render looks up several fields of the same text, so the last text stays parsed. */
let lastParsed: { readonly text: string; readonly documents: readonly Document[] } | undefined;

function parse(text: string): readonly Document[] {
  if (text.length > TEXT_LENGTH_MAX) return [];
  if (lastParsed?.text !== text) lastParsed = { text, documents: [...parseAllDocuments(text)] };
  return lastParsed.documents;
}

/**
 * Locates the value of a field, such as `spec.replicas`, in the first document that has it. Undefined while the file is
 * not valid.
 */
export function findValue(text: string, field: string): TextSpan | undefined {
  const documents = parse(text);
  if (documents.some(({ errors }) => errors.length > 0)) return undefined;
  const keepsNode = true;
  const range = documents.map((document) => document.getIn(field.split("."), keepsNode)).find(isNode)?.range;
  if (!range) return undefined;
  const [start, end] = range;
  return { start, end: start + text.slice(start, end).trimEnd().length };
}

/** Locates the last number in a field's value, such as the 5 of `sleep 5`. */
export function findNumber(text: string, field: string): TextSpan | undefined {
  const value = findValue(text, field);
  const last = value && [...text.slice(value.start, value.end).matchAll(/\d+(?:\.\d+)?/g)].at(-1);
  if (value === undefined || last === undefined) return undefined;
  const start = value.start + last.index;
  return { start, end: start + last[0].length };
}

/** Returns the text with a new value. An empty value directly after its colon also gets the space that YAML needs. */
export function replaceSpan(text: string, { start, end }: TextSpan, value: string): string {
  const space = start === end && text[start - 1] === ":" ? " " : "";
  return text.slice(0, start) + space + value + text.slice(end);
}

/** The number of the line on which a span begins, counted from 1. */
export function lineOf(text: string, { start }: TextSpan): number {
  return text.slice(0, start).split("\n").length;
}
