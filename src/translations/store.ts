// The files `i18n/LANGUAGE/GROUP.yaml`.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { dump } from "js-yaml";
import { writeAtomically } from "../disk/files.ts";
import { readYaml } from "./data.ts";

export interface Entry {
  /** The hash of the English that `text` translates. */
  readonly source?: string;
  /** The hash of English that readers are to see until it is translated. */
  readonly stale?: string;
  /** The hash of the English and the translation when they last passed the slow rules. */
  readonly linted?: string;
  /** Whether the language's conventions are waived. */
  readonly exempt?: boolean;
  readonly text?: string;
}

export interface Store {
  readonly path: string;
  readonly exists: boolean;
  readonly entries: ReadonlyMap<string, Entry>;
  /** The translation of the English with this hash: the one under `key`, or else any other. */
  readonly find: (key: string, hash: string) => Entry | undefined;
  readonly lineOf: (key: string) => number;
}

const TYPES = { source: "string", stale: "string", linted: "string", exempt: "boolean", text: "string" };

export function readStore(root: string, language: string, group: string): Store {
  const path = `i18n/${language}/${group}.yaml`;
  const exists = existsSync(join(root, path));
  const text = exists ? readFileSync(join(root, path), "utf8") : "";
  const lineOf = (key: string): number =>
    text.split("\n").findIndex((line) => line.replace(/^["']|["'](?=:)/g, "").startsWith(`${key}:`)) + 1 || 1;
  const entries = new Map(Object.entries((readYaml(text, path) ?? {}) as Record<string, Entry>));
  for (const [key, entry] of entries) {
    const problem = problemOf(entry);
    if (problem !== undefined) throw new Error(`${path}:${lineOf(key)}: ${key}: ${problem}`);
  }
  const byHash = new Map([...entries.values()].toReversed().map((entry) => [entry.source, entry]));
  const find: Store["find"] = (key, hash) => (entries.get(key)?.source === hash ? entries.get(key) : byHash.get(hash));
  return { path, exists, entries, find, lineOf };
}

function problemOf(entry: unknown): string | undefined {
  if (typeof entry !== "object" || entry === null) return "expected a mapping with source and text";
  for (const [field, value] of Object.entries(entry)) {
    const type: unknown = Reflect.get(TYPES, field);
    if (typeof type !== "string") return `unknown field "${field}"; the fields are ${Object.keys(TYPES).join(", ")}`;
    if (typeof value !== type) return `${field} must be a ${type}`;
  }
  return "source" in entry === "text" in entry ? undefined : "source and text must be given together";
}

export function writeStore(root: string, path: string, entries: ReadonlyMap<string, Entry>): void {
  const file = join(root, path);
  const order = Object.keys(TYPES);
  const sortKeys = (a: string, b: string): number => order.indexOf(a) - order.indexOf(b);
  const text = [...entries].map(([key, entry]) => dump({ [key]: entry }, { lineWidth: -1, sortKeys })).join("");
  writeAtomically(file, text);
}
