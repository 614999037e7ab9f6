// Turns the bytes of a user's file into text. Each caller decides whether a guess or damaged text is good enough for it.
// The detectors chardet and jschardet need running text: both garble some rosters in GBK that this reads correctly.

export interface Decoded {
  readonly text: string;
  readonly encoding: string;
  /** Damaged text has U+FFFD for the bytes that are not valid in its encoding. */
  readonly quality: "exact" | "guessed" | "damaged";
}

/** Decodes in the given encoding. Without one, it tries a byte-order mark or UTF-8, and guesses if that fails. */
export function decodeText(bytes: Uint8Array, given?: string): Decoded {
  const known = given ?? markedEncoding(bytes);
  const mayGuess = given === undefined && known === "utf-8";
  const unmarked = mayGuess ? unmarkedUtf16(bytes) : undefined;
  const encoding = unmarked ?? known;
  const text = tryDecode(bytes, encoding);
  if (text !== undefined) return { text, encoding, quality: unmarked === undefined ? "exact" : "guessed" };
  const guess = mayGuess && unmarked === undefined ? guessCodePage(bytes) : undefined;
  return guess ?? { text: new TextDecoder(encoding).decode(bytes), encoding, quality: "damaged" };
}

/** Source: Unicode Standard, 3.10: the first two bytes of UTF-16 with a mark. */
export function markedEncoding([first, second]: Uint8Array): "utf-16le" | "utf-16be" | "utf-8" {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

/** The zero bytes of ASCII characters show UTF-16 and its byte order, if the text begins with one or has many. */
function unmarkedUtf16(bytes: Uint8Array): string | undefined {
  const head = bytes.subarray(0, 64);
  const zero = head.indexOf(0);
  const hasMany = head.filter((byte) => byte === 0).length > head.length / 4;
  if (zero < 0 || (zero > 1 && !hasMany)) return undefined;
  return zero % 2 === 0 ? "utf-16be" : "utf-16le";
}

/** One of the two code pages that Windows most often writes. Undefined unless exactly one of them gives plausible text. */
function guessCodePage(bytes: Uint8Array): Decoded | undefined {
  const [only, other] = [
    { encoding: "gbk", isPlausible: isChinese },
    { encoding: "windows-1252", isPlausible: isWestern },
  ].flatMap(({ encoding, isPlausible }): readonly Decoded[] => {
    const text = tryDecode(bytes, encoding);
    return text !== undefined && isPlausible(latin1(bytes), text) ? [{ text, encoding, quality: "guessed" }] : [];
  });
  return other === undefined ? only : undefined;
}

/** Undefined if the bytes are not valid in this encoding. */
function tryDecode(bytes: Uint8Array, encoding: string): string | undefined {
  const decoder = new TextDecoder(encoding, { fatal: true });
  try {
    return decoder.decode(bytes);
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
