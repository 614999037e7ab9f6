// Node.js caches a module's bytecode before it runs, so every function is still compiled on its first call, which is a quarter of a
// short grade. This caches the bundle's core after a task instead. Source: Node.js, vm.Script#createCachedData.
import { existsSync, readFileSync } from "node:fs";
import Module, { createRequire } from "node:module";
import { join } from "node:path";
import { Script } from "node:vm";
import { findRunCache, storeInCache } from "../run-cache.ts";

/** Loads the core for later imports. Returns a function that stores its bytecode, unless that is cached already or cannot be. */
export function loadWarmCore(): (() => void) | undefined {
  const cache = findRunCache();
  if (cache === undefined) return undefined;
  const load = createRequire(import.meta.url);
  // The name has a hash of the content, and V8 rejects the bytecode of another version.
  const name = cache.parts.core;
  const filename = join(import.meta.dirname, name);
  const cacheFile = join(cache.directory, `workbook-${name}.bin`);
  const cachedData = existsSync(cacheFile) ? readFileSync(cacheFile) : undefined;
  const script = new Script(Module.wrap(readFileSync(filename, "utf8")), { filename, cachedData });
  const core = Object.assign(new Module(filename), { loaded: true });
  load.cache[filename] = core;
  const run = script.runInThisContext() as (...scope: readonly unknown[]) => void;
  run(core.exports, load, core, filename, import.meta.dirname);
  return script.cachedDataRejected === false
    ? undefined
    : () => storeInCache(cacheFile, () => script.createCachedData());
}
