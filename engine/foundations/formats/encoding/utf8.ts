import { pointBytes } from "../../kernel/byte-length.ts";

/** A string represents a byte that is not valid UTF-8 as a lone surrogate: this base plus the byte. */
const RAW_BYTE_BASE = 0xdc00;

/** The bytes of a text in UTF-8. */
export function utf8(text: string): number[] {
  const bytes: number[] = [];
  for (const character of text) pushUtf8(bytes, character.codePointAt(0) ?? 0);
  return bytes;
}

function pushUtf8(bytes: number[], code: number): void {
  if (code < 0x80) bytes.push(code);
  else if (code > RAW_BYTE_BASE + 0x7f && code <= RAW_BYTE_BASE + 0xff) bytes.push(code - RAW_BYTE_BASE);
  else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
  else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
  else bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
}

/** Returns the character that represents a number's lowest byte. */
export function byteCharacter(code: number): string {
  const byte = code & 0xff;
  return String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE_BASE + byte);
}

const SEQUENCE = /[\uDCC2-\uDCDF][\uDC80-\uDCBF]|[\uDCE0-\uDCEF][\uDC80-\uDCBF]{2}|[\uDCF0-\uDCF4][\uDC80-\uDCBF]{3}/gu;

/** Decodes each sequence of raw bytes that is valid UTF-8. */
export function joinBytes(text: string): string {
  return text.replace(SEQUENCE, (bytes) => {
    try {
      return decodeURIComponent(
        utf8(bytes)
          .map((byte) => `%${byte.toString(16)}`)
          .join(""),
      );
    } catch {
      return bytes;
    }
  });
}

const CHUNK_BYTES = 8192;

/** The text whose `utf8` are these bytes. It is how a file system holds a binary file, such as a compressed archive. */
export function textOfBytes(bytes: Uint8Array): string {
  const chunks: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const points: number[] = [];
    for (const end = Math.min(bytes.length, at + CHUNK_BYTES); at < end;) {
      const byte = bytes[at] ?? 0;
      const point = byte < 0x80 ? byte : (sequenceAt(bytes, at) ?? RAW_BYTE_BASE + byte);
      points.push(point);
      at += pointBytes(point);
    }
    chunks.push(String.fromCodePoint(...points));
  }
  return chunks.join("");
}

/** The code point of a valid sequence of two to four bytes. Source: Unicode Standard, table 3-7. */
function sequenceAt(bytes: Uint8Array, at: number): number | undefined {
  const first = bytes[at] ?? 0;
  if (first < 0xc2 || first > 0xf4) return undefined;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  let point = first & (0x7f >> length);
  for (let index = 1; index < length; index++) {
    const byte = bytes[at + index] ?? 0;
    if ((byte & 0xc0) !== 0x80) return undefined;
    point = (point << 6) | (byte & 63);
  }
  const isSurrogate = point >= 0xd800 && point <= 0xdfff;
  return isSurrogate || point > 0x10ffff || pointBytes(point) !== length ? undefined : point;
}
