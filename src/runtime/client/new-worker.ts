import address from "@generated/workbook/default/worker-address.json";
import { fileOf, filesOfParts, type PackedChunks, unpackChunks } from "../protocol/worker-chunks.ts";
import { createEngineWorker, type EngineWorker } from "./engine-worker.ts";

const { directory, loader, packed } = address as {
  readonly directory: string;
  readonly loader: string;
  readonly packed: PackedChunks;
};
const chunks = unpackChunks(packed);

/** Workers that have the engine loaded, and no user. The first is taken next. */
const spares: EngineWorker[] = [];

/** One for a cluster, and one for its checks. */
const SPARES_MAX = 2;

/** Returns an engine worker: a spare one if there is one, or else a new one. */
export function newWorker(): EngineWorker {
  return spares.shift() ?? makeWorker();
}

/** Takes back a worker, so that its next user finds the engine loaded and compiled. */
export function returnWorker(worker: EngineWorker): void {
  if (spares.unshift(worker) > SPARES_MAX) spares.pop()?.close();
}

/** Ends what a worker is doing, and takes it back unless it is stuck. */
export function recycleWorker(worker: EngineWorker): void {
  if (worker.release()) returnWorker(worker);
  else worker.close();
}

/** Starts loading the engine in a spare worker, for example when the pointer nears a Start button. */
export function warmWorker(): void {
  spares[0] ??= makeWorker();
}

/** Lets the next worker set up a lab's cluster before its session starts. */
export function bootCluster(lab: string): void {
  warmWorker();
  void spares[0]?.call("boot", lab);
}

const preloaded = new Set<string>();

/** Fetches parts into the browser's cache, all at once. The worker would ask for one after another, and only once its own script has run. */
export function preloadParts(parts: readonly string[] = []): void {
  preload(filesOfParts(parts, chunks));
}

/** Fetches what every worker needs, without starting one. */
export function preloadEngine(): void {
  const { hash = "", imports = [] } = chunks["core"] ?? {};
  preload([loader, fileOf("core", hash), ...filesOfParts(imports, chunks)]);
}

function preload(files: readonly string[]): void {
  for (const file of files.filter((name) => !preloaded.has(name))) {
    preloaded.add(file);
    // If the part is really needed, the worker tries again and reports a failure.
    fetch(directory + file, { priority: "low" })
      .then((response) => response.blob())
      .catch(() => preloaded.delete(file));
  }
}

/** A worker apart from the spare one. */
export function makeWorker(): EngineWorker {
  const name = `engine ${globalThis.document?.documentElement.lang}`;
  return createEngineWorker(() => new Worker(directory + loader, { name }));
}
