import { textOfBytes } from "@workbook/engine";
import { decodeByGuessing, tryDecode } from "./legacy-encoding.ts";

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
  const text = decode(path, bytes);
  return text === undefined || CONTROL_CHARACTER.test(text) ? textOfBytes(bytes) : text.replaceAll(/\r\n?/g, "\n");
}

function decode(path: string, bytes: Uint8Array): string | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return decodeUtf16(bytes, "utf-16le");
  if (first === 0xfe && second === 0xff) return decodeUtf16(bytes, "utf-16be");
  if (!SOURCE_NAME.test(path)) return tryDecode(bytes, "utf-8");
  if (first === 0 || second === 0) return decodeUtf16(bytes, first === 0 ? "utf-16be" : "utf-16le");
  // Other code pages agree with UTF-8 on ASCII, so a manifest with a comment in one of them stays usable.
  return decodeByGuessing(bytes)?.text ?? new TextDecoder().decode(bytes);
}

/** Almost any few bytes are valid UTF-16, so text must also have a line end or another ASCII character. */
function decodeUtf16(bytes: Uint8Array, encoding: "utf-16le" | "utf-16be"): string | undefined {
  const text = tryDecode(bytes, encoding);
  return text !== undefined && /^$|[\n -~]/.test(text) ? text : undefined;
}
