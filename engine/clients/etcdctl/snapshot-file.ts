// A snapshot file. Instead of the bbolt pages of a real one, it has three parts:
//   1. a line of JSON with the backup, from which etcdutl restores it;
//   2. a line with a checksum, which detects changes, as a real file's does;
//   3. the stored bytes of the Secrets and ConfigMaps that are not encrypted, so that a search finds them.
import { digestOf } from "../../foundations/kernel/digest.ts";
import type { Backup } from "../../control-plane/etcd/messages.ts";
import { hasProtobuf, protobufOf } from "./protobuf.ts";

export function snapshotText(backup: Backup): string {
  const body = JSON.stringify(backup);
  return `${body}\n${digestOf(body)}\n${storedBytesOf(backup)}`;
}

function storedBytesOf({ entries }: Backup): string {
  return entries.map(({ value }) => (hasProtobuf(value) ? `${protobufOf(value)}\n` : "")).join("");
}

/** Also refuses a file that was cut short or appended to. A real etcdutl tells that from its length: v3_snapshot.go, hasChecksum. */
export function readWholeSnapshot(text: string): ReturnType<typeof readSnapshot> {
  const missingHash = "snapshot missing hash but --skip-hash-check=false";
  const [head] = /^[^\n]*\n\w+\n/.exec(text) ?? [];
  if (head === undefined) return missingHash;
  const snapshot = readSnapshot(head);
  if (typeof snapshot === "string") return snapshot;
  const expected = storedBytesOf(snapshot.backup);
  const found = text.slice(head.length);
  if (found.length !== expected.length) return missingHash;
  return found === expected ? snapshot : `expected sha256 ${digestOf(expected)}, got ${digestOf(found)}`;
}

/** Parses and verifies a snapshot file, or returns an error message. */
export function readSnapshot(text: string): { readonly backup: Backup; readonly hash: string } | string {
  const [body, sum = ""] = text.split("\n");
  if (!body.startsWith("{")) return "snapshot file integrity check failed. not a snapshot file";
  if (digestOf(body) !== sum) return "expected sha256 " + digestOf(body) + ", got " + sum;
  return { backup: JSON.parse(body) as Backup, hash: sum.slice(0, 8) };
}
