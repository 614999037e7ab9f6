// The script that the page starts as a worker: a CommonJS `require` for the chunks that `src/tools/worker/bundle.ts` builds.
// Loading blocks, so a world's history cannot depend on when a part arrived. A failed fetch is recorded, so that no
// `catch` can hide it.
import type { CallEvent } from "../runtime/protocol/calls.ts";
import { PART_NOT_LOADED } from "../runtime/protocol/load-failure.ts";
import { fileOf } from "../runtime/protocol/worker-chunks.ts";
import type { Exports, Loader } from "../runtime/simulation/parts.ts";

declare const CHUNK_HASHES: Readonly<Record<string, string>>;
declare function importScripts(url: string): void;

type Factory = (require: (path: string) => Exports, exports: Exports) => void;

const loaded = new Map<string, Exports>();
const defined: Factory[] = [];
const loader: Loader = { load, failure: undefined };

/** Blocks until the chunk has run. A chunk that failed is fetched again by the next call. */
function load(chunk: string): Exports {
  const known = loaded.get(chunk);
  if (known !== undefined) return known;
  const factory = fetchChunk(chunk);
  const exported: Exports = {};
  factory((path) => load(path.replace("./", "")), exported);
  loaded.set(chunk, exported);
  return exported;
}

function fetchChunk(chunk: string): Factory {
  if (loader.failure !== undefined) throw loader.failure;
  self.postMessage({ kind: "loading", isLoading: true } satisfies CallEvent);
  try {
    importScripts(fileOf(chunk, CHUNK_HASHES[chunk] ?? ""));
    const factory = defined.pop();
    if (factory === undefined) throw new Error("the file is not a chunk");
    return factory;
  } catch (cause) {
    loader.failure = new Error(`${PART_NOT_LOADED}: ${chunk} (${String(cause)})`, { cause });
    throw loader.failure;
  } finally {
    self.postMessage({ kind: "loading", isLoading: false } satisfies CallEvent);
  }
}

Object.assign(globalThis, { workbookLoader: loader, defineChunk: (factory: Factory) => defined.push(factory) });
load("core");
