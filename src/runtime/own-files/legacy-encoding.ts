export interface GuessedText {
  readonly text: string;
  readonly encoding: string;
}

/** Text in UTF-8, or in one of the two code pages that Windows most often writes. Undefined unless exactly one of them gives plausible text. */
export function decodeByGuessing(bytes: Uint8Array): GuessedText | undefined {
  const unicode = tryDecode(bytes, "utf-8");
  if (unicode !== undefined) return { text: unicode, encoding: "utf-8" };
  const [only, other] = [
    { encoding: "gbk", isPlausible: isChinese },
    { encoding: "windows-1252", isPlausible: isWestern },
  ].flatMap(({ encoding, isPlausible }) => {
    const text = tryDecode(bytes, encoding);
    return text !== undefined && isPlausible(latin1(bytes), text) ? [{ text, encoding }] : [];
  });
  return other === undefined ? only : undefined;
}

/** Undefined if the bytes are not valid in this encoding. */
export function tryDecode(bytes: Uint8Array, encoding: string): string | undefined {
  const decoder = new TextDecoder(encoding, { fatal: true });
  try {
    // Without `stream`, some versions of Node.js decode windows-1252 as Latin-1.
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch {
    return undefined;
  }
}

/** One character for each byte. */
export function latin1(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
}

/** Most characters are among the 3,755 common ones of GB 2312, and are not in the middle of a Latin word. */
function isChinese(raw: string, text: string): boolean {
  const pairs = raw.match(/[\x81-\xfe]./gs) ?? [];
  const common = pairs.filter((pair) => /[\xa1\xa3\xb0-\xd7][\xa1-\xfe]/.test(pair));
  // Korean in EUC-KR has the same byte patterns, but uses only the first 25 of the 40 rows.
  const mayBeKorean = new Set(pairs).size >= 12 && pairs.every((pair) => pair < "\xc9");
  return common.length >= 0.6 * pairs.length && !mayBeKorean && !/[a-z]\P{ASCII}[a-z]/u.test(text);
}

/** Whether accented letters occur only within Latin words, and the text has no symbols that are unlikely in names. */
function isWestern(_: string, text: string): boolean {
  const implausible = /[^\p{ASCII}\p{L}\u00a0‘’“”–—´°·€£§]|ƒ|\p{L}[‘“]|\p{Ll}(?!\p{ASCII})\p{Lu}/u;
  const words = text.match(/\p{L}{2,}/gu) ?? [];
  return !implausible.test(text) && words.every((word) => /[a-z]/i.test(word) && !/\P{ASCII}{4}/u.test(word));
}
