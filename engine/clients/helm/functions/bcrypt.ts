// The password hash bcrypt, for Sprig's `bcrypt` and `htpasswd`. Source: Provos and Mazières, "A Future-Adaptable
// Password Scheme" (1999).
// cspell:ignore Mazières Provos Machin
import { encodeBytes } from "../../../foundations/formats/encoding/base64.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";

type Bytes = readonly number[];

/** Go's default. */
const COST = 10;
/** Blowfish's state has 18 round keys, and then four tables of 256 words. */
const ROUND_KEYS = 18;
const STATE_WORDS = ROUND_KEYS + 1024;

export function bcrypt(password: string, salt: Bytes): string {
  const key = [...utf8(password), 0];
  const state = wordsOfPi();
  expandKey(state, key, salt);
  for (let round = 0; round < 2 ** COST; round++) {
    expandKey(state, key);
    expandKey(state, salt);
  }
  const magic = utf8("OrpheanBeholderScryDoubt"); // cspell:disable-line
  const digest = [0, 2, 4].flatMap((index) => {
    const block = Int32Array.of(wordAt(magic, index), wordAt(magic, index + 1));
    for (let round = 0; round < 64; round++) encrypt(state, block);
    return [...block].flatMap((word) => [24, 16, 8, 0].map((shift) => (word >>> shift) & 0xff));
  });
  return `$2a$${COST}$${encode(salt)}${encode(digest.slice(0, 23))}`;
}

/** The initial state is the fraction of π in binary, here from Machin's formula. */
function wordsOfPi(): Int32Array {
  const precision = BigInt(32 * (STATE_WORDS + 1));
  const arctangent = (inverse: bigint): bigint => {
    let sum = 0n;
    let power = (1n << precision) / inverse;
    for (let odd = 1n; power !== 0n; odd += 2n) {
      sum += power / odd;
      power /= -inverse * inverse;
    }
    return sum;
  };
  const digits = (16n * arctangent(5n) - 4n * arctangent(239n)).toString(16);
  return Int32Array.from({ length: STATE_WORDS }, (_, index) =>
    Number.parseInt(digits.slice(1 + 8 * index, 9 + 8 * index), 16),
  );
}

/** Reads the bytes as an endless cycle of words. */
function wordAt(bytes: Bytes, index: number): number {
  return [0, 1, 2, 3].reduce((word, offset) => (word << 8) | (bytes[(4 * index + offset) % bytes.length] ?? 0), 0);
}

function expandKey(state: Int32Array, key: Bytes, salt?: Bytes): void {
  for (let index = 0; index < ROUND_KEYS; index++) state[index] = (state[index] ?? 0) ^ wordAt(key, index);
  const block = new Int32Array(2);
  for (let index = 0; index < STATE_WORDS; index += 2) {
    if (salt !== undefined) block.set(block.map((word, half) => word ^ wordAt(salt, index + half)));
    encrypt(state, block);
    state.set(block, index);
  }
}

function encrypt(state: Int32Array, block: Int32Array): void {
  let left = block[0] ?? 0;
  let right = block[1] ?? 0;
  for (let round = 0; round < 16; round++) {
    const word = left ^ (state[round] ?? 0);
    left = right ^ mix(state, word);
    right = word;
  }
  block[0] = right ^ (state[17] ?? 0);
  block[1] = left ^ (state[16] ?? 0);
}

function mix(state: Int32Array, word: number): number {
  const sum = (state[ROUND_KEYS + (word >>> 24)] ?? 0) + (state[ROUND_KEYS + 256 + ((word >>> 16) & 0xff)] ?? 0);
  return (
    (sum ^ (state[ROUND_KEYS + 512 + ((word >>> 8) & 0xff)] ?? 0)) + (state[ROUND_KEYS + 768 + (word & 0xff)] ?? 0)
  );
}

const BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** Base64 with an alphabet of its own, and without padding. */
function encode(bytes: Bytes): string {
  return encodeBytes(bytes)
    .replaceAll("=", "")
    .replaceAll(/./g, (digit) => `./${BASE64}`.charAt(BASE64.indexOf(digit)));
}
