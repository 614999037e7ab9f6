// A private key that has reached a node is exposed even if its file is deleted again, so the trace records its arrival.
import { base64Bytes } from "../../../foundations/formats/encoding/base64.ts";
import { textOfBytes } from "../../../foundations/formats/encoding/utf8.ts";
import { gunzipFile } from "../../../foundations/formats/gzip.ts";
import { GZIP_MAGIC } from "../../../foundations/formats/tar.ts";
import type { Effect } from "../../../foundations/kernel/process.ts";

const PRIVATE_KEY = /PRIVATE KEY-----(?:\s|\\n)*[A-Za-z\d+/]{16}/;
const BASE64 = /(?:[A-Za-z\d+/]{60,}\s?)+[A-Za-z\d+/]*={0,2}/g;
const QUOTED_TEXT = /^[^']*(?:'\\''[^']*)*/;

/** A kubeconfig holds its key in base64, and may be compressed and encoded once more for the transfer. */
const ENCODINGS_MAX = 3;
const UNPACKED_BYTES_MAX = 4 * 1024 * 1024;

export function receivedKeyNotes(data: string): readonly Effect[] {
  return hasKey(data, ENCODINGS_MAX) ? [{ kind: "note", note: { reason: "PrivateKeyReceived" } }] : [];
}

function hasKey(data: string, encodings: number): boolean {
  if (PRIVATE_KEY.test(data)) return true;
  if (encodings === 0) return false;
  if (unpackedFrom(data).some((text) => hasKey(text, encodings - 1))) return true;
  return (data.match(BASE64) ?? []).some((lines) => {
    const digits = lines.replaceAll(/\s/g, "");
    return hasKey(
      textOfBytes(Uint8Array.from(base64Bytes(digits.slice(0, digits.length - (digits.length % 4))))),
      encodings - 1,
    );
  });
}

/** The content of a gzip file that is all of the data, or a quoted word in a command line. */
function unpackedFrom(data: string): readonly string[] {
  if (!data.includes(GZIP_MAGIC)) return [];
  const rest = data.slice(data.indexOf(GZIP_MAGIC));
  const word = QUOTED_TEXT.exec(rest)?.[0].replaceAll("'\\''", "'") ?? "";
  const unpacked = gunzipFile(rest === data ? data : word, UNPACKED_BYTES_MAX);
  return typeof unpacked === "string" ? [] : [textOfBytes(unpacked)];
}
