import { printable } from "./printable.ts";

/** A teacher's title is plain text, and may have line breaks. */
export function markdownTitle(title: string): string {
  return escapeMarkdown(printable(title.trim().replaceAll(/\s+/g, " ")));
}

export function escapeMarkdown(line: string): string {
  return line.replace(/[\\`*_[\]<>|~&$@!]|:(?=\/\/)/g, "\\$&");
}
