// The API server's keys, and the Secrets in etcd with the key that each one needs.
import { encryptionKeys, storedSecrets } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import type { Color, Link, Part, Sketch } from "../sketch/model.ts";
import { goodOf, MISSING, type Reading, say, sketchReader, spread, toneOf } from "../sketch/reading.ts";

export const encryptionReader: Reader<"encryption", Sketch> = sketchReader(read);

const COLORS: readonly Color[] = ["blue", "teal", "violet", "pink"];
const KEYS_MAX = 4;

function read({ world, moment }: PictureRun, { secrets, leaked }: PictureOptions["encryption"]): Reading {
  const loaded = encryptionKeys(world);
  const stored = storedSecrets(world);
  const shown = secrets.map((name) => ({
    name,
    secret: stored.find((one) => one.name === name || one.name === `default/${name}`),
  }));
  const needed = shown.flatMap(({ secret }) => secret?.key ?? []);
  // Unless a key is being replaced, why Secrets are in plain text is for the learner to find.
  const hidesOrder = moment === "live" && leaked === undefined && loaded[0] === "identity";
  const listed = loaded.filter((key, index) => key !== "identity" || (index === 0 && !hidesOrder));
  const keys = [...new Set([...listed, ...needed, leaked])].filter((key) => key !== undefined).slice(0, KEYS_MAX);
  const colorOf = (key: string | undefined): Color =>
    key !== undefined && key === leaked
      ? "orange"
      : (COLORS[keys.filter((one) => one !== leaked).indexOf(key ?? "")] ?? "gray");
  const rows = Math.max(keys.length, shown.length);
  const keyState = (key: string): Partial<Part> => {
    if (!loaded.includes(key) && !needed.includes(key)) return { look: "dashed", note: say("retired"), tone: "good" };
    if (!loaded.includes(key)) return { look: "dashed", note: say("notLoaded") };
    if (key === leaked) return { note: say("leakedInUse"), tone: "bad" };
    if (key === "identity") return { shape: "file", note: say("writesPlain"), tone: "bad" };
    return hidesOrder ? {} : { note: say(key === loaded[0] ? "writesAndReads" : "onlyReads") };
  };
  const keyParts = keys.map((key, index): Part => ({
    id: `key ${key}`,
    shape: "key",
    at: [0, spread(index, keys.length, rows)],
    name: key,
    color: colorOf(key),
    ...keyState(key),
  }));
  const secretParts = shown.map(({ name, secret }, index): Part => ({
    id: name,
    shape: "lock",
    at: [1, spread(index, shown.length, rows)],
    name,
    color: colorOf(secret?.key),
    ...secretState(secret, leaked),
  }));
  const links = shown.map(({ name, secret }): Link => ({
    from: `key ${secret?.key}`,
    to: name,
    ...(secret?.isReadable === false && { kind: "broken", tone: "bad" }),
  }));
  const frames = [
    { shape: "area", title: say("serverKeys"), columns: [0, 0] },
    { shape: "area", title: say("storedSecrets"), columns: [1, 1] },
  ] as const;
  return {
    diagram: { columns: [1, 1], rows, parts: [...keyParts, ...secretParts], links, frames },
    measures: [goodOf("secrets", secretParts)],
  };
}

function secretState(secret: ReturnType<typeof storedSecrets>[number] | undefined, leaked?: string): Partial<Part> {
  if (secret === undefined) return MISSING;
  const { key, isReadable } = secret;
  if (key === undefined) return { shape: "file", note: say("plainText"), tone: "bad" };
  if (!isReadable) return { note: say("unreadable", { key }), tone: "bad" };
  return { note: say("lockedWith", { key }), tone: toneOf(key !== leaked) };
}
