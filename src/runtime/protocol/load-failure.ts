/** Reported for a worker whose script did not load, because the browser gives that error no message. */
const WORKER_NOT_LOADED = "the simulation's script could not be loaded";

export const PART_NOT_LOADED = "a script could not be loaded";

export const DATA_NOT_LOADED = "a data file could not be loaded";

/** How we, the bundler and the browsers word a file that did not load. */
const LOAD_FAILURE =
  /ChunkLoadError|Loading (?:CSS )?chunk|dynamically imported module|module script failed|importScripts|NetworkError|(?:script|data file) could not be loaded/i;

/** Whether an error means that a file of the site is unavailable: the reader is offline, or the site was redeployed. */
export function isLoadFailure(error: unknown): boolean {
  return LOAD_FAILURE.test(String(error));
}

/** The message of a worker's `error` event. */
export function workerFailure(event: Event): string {
  return event instanceof ErrorEvent && event.message !== "" ? event.message : WORKER_NOT_LOADED;
}
