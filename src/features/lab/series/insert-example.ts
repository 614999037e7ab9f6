import type { Console } from "../../../runtime/console/console.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { insertText } from "../../../workbench/editor/use-indented-paste.ts";
import { findBeginning, pathOfLevel } from "../model/editing/bindings.ts";
import { commandOf, findSelection, insertSnippet } from "../model/editing/snippets.ts";

/** The terminal and the files of a running level. */
export interface ExampleTarget {
  readonly card: BenchCard;
  readonly files: Readonly<Record<string, string>>;
  readonly offer: Console["offer"];
  readonly write: (path: string, text: string) => void;
}

/** Puts a part of a level's example at the prompt or into the file, and selects its first placeholder. */
export function insertExample({ card, files, offer, write }: ExampleTarget, snippet: string): void {
  const path = pathOfLevel(card);
  if (card.takesCommands || path === undefined) return offer(commandOf(snippet), findSelection(commandOf(snippet)));
  const file = files[path] ?? "";
  const area = document.querySelector<HTMLTextAreaElement>(
    `[data-bench="${card.id}"] .wb-text[aria-label="${CSS.escape(path)}"]`,
  );
  const marked = card.level && findBeginning(card.level, file)?.start;
  const cursor = area?.selectionStart ?? file.length;
  const { replaced, text, selected } = insertSnippet(file, { cursor, marked }, snippet);
  // A finale may show another file, or the full editor.
  if (area === null) return write(path, file.slice(0, replaced.start) + text + file.slice(replaced.end));
  area.focus();
  area.setSelectionRange(replaced.start, replaced.end);
  insertText(text);
  area.setSelectionRange(selected.start, selected.end);
}
