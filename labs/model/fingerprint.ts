/** The state of an incremental 64-bit hash, as two 32-bit words. */
export interface Fingerprint {
  readonly high: number;
  readonly low: number;
}

export const EMPTY: Fingerprint = { high: 0xdeadbeef, low: 0x41c6ce57 };

/** Adds a text to the hash. The mixing step is that of cyrb53 (bryc, public domain), as in the engine's digest. */
export function absorb(fingerprint: Fingerprint, text: string): Fingerprint {
  let { high, low } = fingerprint;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    high = Math.imul(high ^ code, 0x9e3779b1);
    low = Math.imul(low ^ code, 0x5f356495);
  }
  return { high: Math.imul(high ^ 0x1f, 0x9e3779b1), low: Math.imul(low ^ 0x1f, 0x5f356495) };
}

/** Formats the hash as 16 hexadecimal digits. */
export function hexOf(fingerprint: Fingerprint): string {
  return hexWord(mix(fingerprint.high, fingerprint.low)) + hexWord(mix(fingerprint.low, fingerprint.high));
}

/** Hashes a text to 16 hexadecimal digits. */
export function hashText(text: string): string {
  return hexOf(absorb(EMPTY, text));
}

/** Hashes a name to a number in [0, 2^32), which callers use as a reproducible random draw. */
export function seededRandom(name: string): number {
  const { high, low } = absorb(EMPTY, name);
  return mix(high, low);
}

function mix(a: number, b: number): number {
  const first = Math.imul(a ^ (a >>> 16), 0x85ebca6b) ^ Math.imul(b ^ (b >>> 13), 0xc2b2ae35);
  return (Math.imul(first ^ (first >>> 15), 0x27d4eb2f) ^ (first >>> 13)) >>> 0;
}

function hexWord(value: number): string {
  return value.toString(16).padStart(8, "0");
}
