import { textOfBytes } from "@workbook/engine";
import { decodeText, markedEncoding } from "./decode.ts";

/** Only files with such a name are converted from an encoding that has no byte-order mark. */
const SOURCE_NAME = /\.(?:ya?ml|json|tpl|txt|md|sh)$/i;

/** All but the tab, the line ends, the form feed and the escape, which occur in text. */
// oxlint-disable-next-line no-control-regex -- These characters are what tells binary data from text.
const CONTROL_CHARACTER = /[\0-\u0008\v\u000E-\u001A\u001C-\u001F]/;

/**
 * A file as the simulated laptop holds it. Text loses its byte-order mark and gets Unix line ends, whichever way an editor
 * saved it. Anything else keeps every byte.
 */
export function contentOf(path: string, bytes: Uint8Array): string {
  const text = textOf(path, bytes);
  return text === undefined || CONTROL_CHARACTER.test(text) ? textOfBytes(bytes) : text.replaceAll(/\r\n?/g, "\n");
}

function textOf(path: string, bytes: Uint8Array): string | undefined {
  const isSource = SOURCE_NAME.test(path);
  const { text, encoding, quality } = decodeText(bytes, isSource ? undefined : markedEncoding(bytes));
  // Almost any few bytes are valid UTF-16, so text must also have a line end or another ASCII character.
  if (encoding.startsWith("utf-16")) return quality !== "damaged" && /^$|[\n -~]/.test(text) ? text : undefined;
  // Other code pages agree with UTF-8 on ASCII, so a manifest with a comment in one of them stays usable.
  return isSource || quality === "exact" ? text : undefined;
}
