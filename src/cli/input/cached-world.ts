// A set-up gives the same world each time, and reading an incident's takes a fiftieth of the time that simulating it does.
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { gunzipSync, gzipSync } from "node:zlib";
import type { World } from "@workbook/engine";
import { findRunCache, type RunCache, storeInCache } from "../run-cache.ts";

interface Entry {
  readonly key: string;
  readonly world: World;
}

/** Returns what `simulate` returned in an earlier run of this bundle with equal `inputs`, or else calls it. */
export function cachedWorld(
  inputs: readonly unknown[],
  simulate: () => World,
  cache: RunCache | undefined = findRunCache(),
): World {
  if (cache === undefined) return simulate();
  const key = hash("sha256", JSON.stringify([cache.parts, inputs]));
  // Worlds replace each other in 256 files, which limits the cache's size.
  const file = join(cache.directory, `workbook-world-${key.slice(0, 2)}.bin`);
  const stored = readEntry(file);
  if (stored?.key === key) return stored.world;
  const world = simulate();
  storeInCache(file, () => gzipSync(serialize(innermostFirst({ key, world })), { level: 1 }));
  return world;
}

function readEntry(file: string): Entry | undefined {
  try {
    return (deserialize(gunzipSync(readFileSync(file))) as readonly Entry[]).at(-1);
  } catch {
    return undefined; // Absent or damaged.
  }
}

/** A trace is a linked list of thousands of lines. V8 would recurse along it, unless it has already seen the older ones. */
function innermostFirst(entry: Entry): readonly object[] {
  const objects = new Set<object>([entry]);
  for (const object of objects)
    for (const value of Object.values(object)) if (typeof value === "object" && value !== null) objects.add(value);
  return [...objects].toReversed();
}
