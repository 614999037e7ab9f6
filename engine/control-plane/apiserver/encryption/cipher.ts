// Turns objects into stored values and back. Follows kubernetes v1.36 staging/src/k8s.io/apiserver/pkg/storage/value
// (transformer.go, encrypt), as recorded in test/parity/data/api-server-files.
// Not modeled: AES and secretbox themselves. A value has the real prefix, and then the object's JSON under a stream of
// random bytes that depends on the key. That hides it from every tool here, but it is not cryptography.
import type { Cipher, EncryptionKey, EncryptionProvider, EncryptionRule } from "../../../api/server-files.ts";
import { textOfBytes, utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { stream, uint32At } from "../../../foundations/kernel/prng.ts";
import { builtInServed, prefixOfKey } from "../served.ts";

/** `isStale` means that a write would store the object differently. */
export type StoredRead = { readonly value: unknown; readonly isStale: boolean } | { readonly problem: string };

const NONCE_BYTES = 16;

/** Reveals a wrong key. */
const MARKER = "k8s\0";

const WRONG_KEY: Readonly<Record<Cipher, string>> = {
  aescbc: "invalid padding on input",
  aesgcm: "cipher: message authentication failed",
  secretbox: "output array was not large enough for encryption",
};

/** The providers for an etcd key. Those of its resource take precedence over a wildcard's. */
export function providersFor(rules: readonly EncryptionRule[], key: string): readonly EncryptionProvider[] {
  const { group, plural } = resourceOf(prefixOfKey(key));
  const names = [group === "" ? plural : `${plural}.${group}`, `${plural}.${group}`, `*.${group}`, "*.*"];
  const name = names.find((candidate) => rules.some(({ resources }) => resources.includes(candidate))) ?? "";
  return rules.flatMap(({ resources, providers }) => (resources.includes(name) ? providers : []));
}

function resourceOf(prefix: string): { readonly group: string; readonly plural: string } {
  const builtIn = builtInServed.find((served) => served.prefix === prefix)?.strategy;
  const [group, plural = ""] = prefix.split("/");
  return builtIn?.stored ?? builtIn?.resource ?? { group, plural };
}

/** Writes with the first key of the first provider. Equal objects get different values if `nonce` differs. */
export function toStored([provider]: readonly EncryptionProvider[], object: unknown, nonce: string): unknown {
  const key = provider === undefined || provider.kind === "identity" ? undefined : provider.keys[0];
  if (provider === undefined || key === undefined) return object;
  const start = masked(
    Array.from({ length: NONCE_BYTES }, () => 0),
    nonce,
  );
  const body = masked(utf8(MARKER + JSON.stringify(object)), `${key.secret} ${start.join()}`);
  return `k8s:enc:${provider.kind}:v1:${key.name}:${textOfBytes(Uint8Array.from([...start, ...body]))}`;
}

/** Tries every provider and key whose name the value has. */
export function fromStored(providers: readonly EncryptionProvider[], value: unknown): StoredRead {
  if (typeof value !== "string") {
    const position = providers.findIndex(({ kind }) => kind === "identity");
    return position < 0 && providers.length > 0 ? { problem: NO_PROVIDER } : { value, isStale: position > 0 };
  }
  if (providers.length === 0) return { problem: "identity transformer tried to read encrypted data" };
  const problems = new Set<string>();
  for (const [position, provider] of providers.entries()) {
    if (provider.kind === "identity" || !value.startsWith(`k8s:enc:${provider.kind}:v1:`)) continue;
    const read = readWith(provider, value.slice(`k8s:enc:${provider.kind}:v1:`.length));
    if ("value" in read) return { ...read, isStale: read.isStale || position > 0 };
    problems.add(read.problem);
  }
  const [first = NO_PROVIDER] = problems;
  return { problem: problems.size > 1 ? `[${[...problems].join(", ")}]` : first };
}

const NO_PROVIDER = "no matching prefix found";

function readWith({ kind, keys }: Exclude<EncryptionProvider, { kind: "identity" }>, rest: string): StoredRead {
  const named = keys.filter(({ name }) => rest.startsWith(`${name}:`));
  for (const key of named) {
    const value = decrypt(key, utf8(rest.slice(key.name.length + 1)));
    if (value !== undefined) return { value, isStale: key !== keys[0] };
  }
  const family = kind === "secretbox" ? "Secretbox" : "AES";
  return {
    problem: named.length > 0 ? WRONG_KEY[kind] : `no matching key was found for the provided ${family} transformer`,
  };
}

function decrypt({ secret }: EncryptionKey, bytes: readonly number[]): unknown {
  const start = bytes.slice(0, NONCE_BYTES);
  const text = textOfBytes(Uint8Array.from(masked(bytes.slice(NONCE_BYTES), `${secret} ${start.join()}`)));
  try {
    return text.startsWith(MARKER) ? JSON.parse(text.slice(MARKER.length)) : undefined;
  } catch {
    // Somebody has changed the value with etcdctl.
    return undefined;
  }
}

function masked(bytes: readonly number[], seed: string): readonly number[] {
  const { key } = stream(0, seed);
  return bytes.map((byte, at) => byte ^ (uint32At(key, at) & 255));
}
