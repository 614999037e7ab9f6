// RSA keys for `openssl`. They are derived from a seed so that runs repeat, and must never protect anything real.
import { sha256 } from "../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../foundations/formats/encoding/utf8.ts";
import { decodePem, pem } from "./certificate.ts";
import { bits, type Bytes, identifier, integer, NULL, numberOf, octets, sequence, parseDer } from "./der.ts";
import { modularPower, type PrivateKey } from "./rsa.ts";
import { derChildren } from "./signing-request.ts";

const EXPONENT = 65_537n;
const RSA: Bytes = sequence(identifier("1.2.840.113549.1.1.1"), NULL);

function modularInverse(value: bigint, modulus: bigint): bigint {
  let a = value;
  let b = modulus;
  let x = 1n;
  let y = 0n;
  while (b !== 0n) [a, b, x, y] = [b, a % b, y, x - (a / b) * y];
  return ((x % modulus) + modulus) % modulus;
}

/**
 * Finds the next probable prime after a number derived from the seed. Its two top bits are set, so that the modulus has
 * the full size.
 */
function primeFrom(seed: string, size: number): bigint {
  const digits = Array.from({ length: size / 256 }, (_, index) => sha256(utf8(`${seed} ${index}`))).join("");
  const smallPrimes: number[] = [];
  for (let odd = 3; odd < 10_000; odd += 2) if (smallPrimes.every((prime) => odd % prime !== 0)) smallPrimes.push(odd);
  let candidate = BigInt(`0x${digits}`) | (3n << BigInt(size - 2)) | 1n;
  const isPrime = (number: bigint): boolean =>
    smallPrimes.every((prime) => number % BigInt(prime) !== 0n) &&
    [2n, 3n].every((base) => modularPower(base, number - 1n, number) === 1n);
  while (candidate % EXPONENT === 1n || !isPrime(candidate)) candidate += 2n;
  return candidate;
}

/** A private key in PKCS #8, as PEM. Source: RFC 8017, appendix A.1.2; RFC 5208. */
export function generateKey(seed: string, size: number): string {
  const p = primeFrom(`p ${seed}`, size / 2);
  const q = primeFrom(`q ${seed}`, size / 2);
  const d = modularInverse(EXPONENT, (p - 1n) * (q - 1n));
  const numbers = [0n, p * q, EXPONENT, d, p, q, d % (p - 1n), d % (q - 1n), modularInverse(q, p)];
  return pem("PRIVATE KEY", sequence(integer(0n), RSA, octets(sequence(...numbers.map(integer)))));
}

export interface KeyPair {
  readonly key: PrivateKey;
  /** SubjectPublicKeyInfo in DER. */
  readonly publicKey: Bytes;
}

/** Reads an RSA key in PKCS #1 or PKCS #8. */
export function readKey(text: string): KeyPair | undefined {
  const outer = derChildren(parseDer(decodePem(text))?.[0]);
  const parts = outer[2]?.tag === 0x04 ? derChildren(derChildren(outer[2])[0]) : outer;
  const [, modulus, exponent, privateExponent] = parts.map(({ tag, content }) =>
    tag === 0x02 ? numberOf(content) : undefined,
  );
  if (modulus === undefined || exponent === undefined || privateExponent === undefined || modulus >> 511n === 0n)
    return undefined;
  return {
    key: { modulus, privateExponent },
    publicKey: sequence(RSA, bits(sequence(integer(modulus), integer(exponent)))),
  };
}
