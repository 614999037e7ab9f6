// Joins translated texts. A full-width mark has its own room, so only a narrow one is followed by a space.
import { punctuationText } from "./punctuation.ts";

function spaceAfter(text: string): string {
  return /[\u3001\u3002\uff01-\uff1f]$/.test(text) ? "" : " ";
}

export function separator(name: "colon" | "comma" | "listComma" | "semicolon" | "period"): string {
  return punctuationText[name]() + spaceAfter(punctuationText[name]());
}

/** What separates two sentences. */
export function gap(): string {
  return spaceAfter(punctuationText.period());
}

/** A remark in parentheses, to append to a text. */
export function aside(text: string): string {
  return gap() + punctuationText.parentheses({ text });
}
