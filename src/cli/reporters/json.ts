import { printable } from "../output/printable.ts";

/** The document itself. Paths stay exact, but the invisible characters that JSON allows unescaped are escaped too, because it may be printed. */
export function json(document: object): string {
  const text = JSON.stringify(document, null, 2).replace(/[\u007f-\uffff]/g, (character) =>
    printable(character) === character ? character : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return `${text}\n`;
}
