import address from "@generated/workbook/default/worker-address.json";
import { type Chunks, fileOf, filesOfParts } from "../protocol/worker-chunks.ts";
import { createEngineWorker, type EngineWorker } from "./engine-worker.ts";

const { directory, loader, chunks } = address as {
  readonly directory: string;
  readonly loader: string;
  readonly chunks: Chunks;
};

let spare: EngineWorker | undefined;
let isSpareBooted = false;
/** It becomes the spare one when that is taken. */
let waiting: EngineWorker | undefined;

/** Returns an engine worker: the prewarmed one if there is one, or else a new one. */
export function newWorker(): EngineWorker {
  const worker = spare ?? makeWorker();
  spare = waiting;
  waiting = undefined;
  isSpareBooted = false;
  return worker;
}

/** Takes back a worker that has started no cluster, so that its next user finds the engine loaded. A cluster that is already set up goes first. */
export function returnWorker(worker: EngineWorker): void {
  (isSpareBooted ? waiting : spare)?.close();
  if (isSpareBooted) waiting = worker;
  else spare = worker;
}

/** Starts loading the engine in a spare worker, for example when the pointer nears a Start button. */
export function warmWorker(): void {
  spare ??= makeWorker();
}

/** Lets the next worker set up a lab's cluster before its session starts. */
export function bootCluster(lab: string): void {
  warmWorker();
  isSpareBooted = true;
  void spare?.call("boot", lab);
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
