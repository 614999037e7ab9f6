// The password formats of htpasswd files. Source: httpd.apache.org, "Password Formats", and nginx.org, auth_basic_user_file.
// cspell:ignore htpasswd SSHA
import { md5, sha1 } from "@noble/hashes/legacy.js";
import { encodeBytes } from "./base64.ts";
import { utf8 } from "./utf8.ts";

/** Undefined if the format is not simulated, such as bcrypt. */
export function matchesPassword(stored: string, password: string): boolean | undefined {
  if (stored.startsWith("{PLAIN}")) return stored === `{PLAIN}${password}`;
  if (stored.startsWith("{SHA}")) return stored === `{SHA}${encodeBytes(sha1Digest(password))}`;
  const [, prefix, salt = "", hash] = /^(\$(?:apr)?1\$)([^$]{0,8})\$(.*)$/.exec(stored) ?? [];
  if (prefix !== undefined) return hash === cryptText(md5Crypt(utf8(password), utf8(prefix), utf8(salt)));
  return /^(?:\$|\{SSHA\}|[./\dA-Za-z]{13}$)/.test(stored) ? undefined : false;
}

type Bytes = readonly number[];

export function sha1Digest(text: string): Bytes {
  return [...sha1(Uint8Array.from(utf8(text)))];
}

const ROUNDS = 1000;

function md5Crypt(password: Bytes, prefix: Bytes, salt: Bytes): Bytes {
  const digestOf = (...parts: readonly Bytes[]): Bytes => [...md5(Uint8Array.from(parts.flat()))];
  const alternate = digestOf(password, salt, password);
  const padding = password.map((_, index) => alternate[index % alternate.length] ?? 0);
  for (let bits = password.length; bits > 0; bits >>= 1) padding.push(bits % 2 === 1 ? 0 : (password[0] ?? 0));
  let digest = digestOf(password, prefix, salt, padding);
  for (let round = 0; round < ROUNDS; round++) {
    const middle = [...(round % 3 === 0 ? [] : salt), ...(round % 7 === 0 ? [] : password)];
    digest = round % 2 === 1 ? digestOf(password, middle, digest) : digestOf(digest, middle, password);
  }
  return digest;
}

const ALPHABET = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const BYTE_GROUPS = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];

function cryptText(digest: Bytes): string {
  return BYTE_GROUPS.flatMap((group) => {
    const value = group.reduce((sum, index) => sum * 256 + (digest[index] ?? 0), 0);
    return Array.from({ length: group.length + 1 }, (_, place) => ALPHABET.charAt((value >> (6 * place)) & 63));
  }).join("");
}
