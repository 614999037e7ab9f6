// After Go 1.26 encoding/base64, StdEncoding.DecodeString; RFC 4648, section 4.
import { memoizeByText } from "../../kernel/memoize.ts";
import { textOfBytes, utf8 } from "./utf8.ts";

const alphabet = /^[A-Za-z0-9+/]$/;

/** Returns the byte offset that Go reports for invalid base64, or undefined if the text is valid. Skips line breaks. */
export function base64ErrorOffset(text: string): number | undefined {
  if (WELL_FORMED.test(text)) return undefined;
  let at = 0;
  while (at < text.length) {
    const quantum = readQuantum(text, at);
    if (quantum.problem !== undefined) return quantum.problem;
    if (quantum.isLast) return undefined;
    at = quantum.next;
  }
  return undefined;
}

const WELL_FORMED = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

interface Quantum {
  readonly next: number;
  readonly isLast: boolean;
  readonly problem?: number;
}

function readQuantum(text: string, start: number): Quantum {
  let at = start;
  let count = 0;
  while (count < 4) {
    const character = text[at];
    if (character === undefined) return endOf(at, count);
    at++;
    if (isBreak(character)) continue;
    if (!alphabet.test(character)) return character === "=" ? readPadding(text, at, count) : invalidAt(at - 1);
    count++;
  }
  return { next: at, isLast: at >= text.length };
}

function endOf(at: number, count: number): Quantum {
  return count === 0 ? { next: at, isLast: true } : invalidAt(at - count);
}

/** Reads the padding. `after` is the index after the first `=`, which follows `count` characters of the quantum. */
function readPadding(text: string, after: number, count: number): Quantum {
  if (count < 2) return invalidAt(after - 1);
  let at = after;
  if (count === 2) {
    at = skipBreaks(text, at);
    if (at === text.length) return invalidAt(text.length);
    if (text[at] !== "=") return invalidAt(at - 1);
    at++;
  }
  at = skipBreaks(text, at);
  return at < text.length ? invalidAt(at) : { next: at, isLast: true };
}

function skipBreaks(text: string, from: number): number {
  let at = from;
  while (at < text.length && isBreak(text.charAt(at))) at++;
  return at;
}

function isBreak(character: string): boolean {
  return character === "\n" || character === "\r";
}

function invalidAt(problem: number): Quantum {
  return { next: problem, isLast: true, problem };
}

const VALUES = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** Returns the decoded length in bytes. */
export function base64Length(text: string): number {
  let count = 0;
  for (const character of text) if (alphabet.test(character)) count++;
  return Math.floor((count * 3) / 4);
}

/** The bytes as text, one character per byte. */
export function decodeBase64(text: string): string {
  let bits = 0;
  let bitCount = 0;
  let bytes = "";
  for (const character of text) {
    const value = VALUES.indexOf(character);
    if (value < 0) continue;
    bits = (bits << 6) | value;
    bitCount += 6;
    if (bitCount < 8) continue;
    bitCount -= 8;
    bytes += String.fromCharCode((bits >> bitCount) & 0xff);
  }
  return bytes;
}

export function base64Bytes(text: string): readonly number[] {
  return Array.from(decodeBase64(text), (byte) => byte.charCodeAt(0));
}

/** Base64 of the text in UTF-8. */
export function encodeBase64(text: string): string {
  return encodeBytes(utf8(text));
}

export function encodeBytes(bytes: readonly number[]): string {
  let encoded = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const two = bytes[at + 1];
    const three = bytes[at + 2];
    const bits = ((bytes[at] ?? 0) << 16) | ((two ?? 0) << 8) | (three ?? 0);
    encoded += VALUES.charAt(bits >> 18) + VALUES.charAt((bits >> 12) & 63);
    encoded += two === undefined ? "=" : VALUES.charAt((bits >> 6) & 63);
    encoded += three === undefined ? "=" : VALUES.charAt(bits & 63);
  }
  return encoded;
}

/** Decodes base64 as UTF-8. Invalid bytes are kept, so that `encodeBase64` gives the same data back. */
export const decodeBase64Text: (text: string) => string = memoizeByText((text) =>
  textOfBytes(Uint8Array.from(base64Bytes(text))),
);
