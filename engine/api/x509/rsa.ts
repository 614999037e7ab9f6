// Follows RFC 8017 (PKCS #1 v2.2), section 8.2: signatures in the form of PKCS #1 v1.5, with SHA-256.
import { sha256 } from "../../foundations/formats/encoding/sha256.ts";
import { type Bytes, bytesOf, identifier, NULL, numberOf, octets, sequence } from "./der.ts";

export interface PrivateKey {
  readonly modulus: bigint;
  readonly privateExponent: bigint;
}

/** The algorithm of the signatures that `sign` makes. Source: RFC 4055, sha256WithRSAEncryption. */
export const SHA256_WITH_RSA: Bytes = sequence(identifier("1.2.840.113549.1.1.11"), NULL);

const SHA256: Bytes = sequence(identifier("2.16.840.1.101.3.4.2.1"), NULL);

export function sign(message: Bytes, key: PrivateKey): Bytes {
  const size = bytesOf(key.modulus).length;
  const digest = bytesOf(BigInt(`0x1${sha256(message)}`)).slice(1);
  const digestInfo = sequence(SHA256, octets(digest));
  const padding = Array.from({ length: size - digestInfo.length - 3 }, () => 0xff);
  const signature = bytesOf(
    modularPower(numberOf([0, 1, ...padding, 0, ...digestInfo]), key.privateExponent, key.modulus),
  );
  return [...Array.from({ length: size - signature.length }, () => 0), ...signature];
}

/** `base` to the power of `exponent`, modulo `modulus`. */
export function modularPower(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  for (const bit of exponent.toString(2)) {
    result = (result * result) % modulus;
    if (bit === "1") result = (result * base) % modulus;
  }
  return result;
}
