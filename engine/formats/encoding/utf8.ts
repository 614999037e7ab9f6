/** What a byte that is no UTF-8 stands as in a text: a lone surrogate, which carries it. */
const STRAY_BYTES = 0xdc00;

/** The bytes of a text in UTF-8. */
export function utf8(text: string): number[] {
  const bytes: number[] = [];
  for (const character of text) pushUtf8(bytes, character.codePointAt(0) ?? 0);
  return bytes;
}

function pushUtf8(bytes: number[], code: number): void {
  if (code < 0x80) bytes.push(code);
  else if (code > STRAY_BYTES + 0x7f && code <= STRAY_BYTES + 0xff) bytes.push(code - STRAY_BYTES);
  else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
  else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
  else bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
}

/** The character that carries the lowest byte of a number. */
export function byteCharacter(code: number): string {
  const byte = code & 0xff;
  return String.fromCharCode(byte < 0x80 ? byte : STRAY_BYTES + byte);
}

const SEQUENCE = /[\uDCC2-\uDCDF][\uDC80-\uDCBF]|[\uDCE0-\uDCEF][\uDC80-\uDCBF]{2}|[\uDCF0-\uDCF4][\uDC80-\uDCBF]{3}/gu;

/** Turns each sequence of carried bytes that is valid UTF-8 into its character. */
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
