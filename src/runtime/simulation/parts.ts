// How the worker's code reaches `loader.ts`. Node.js has no loader, because it imports every module at the start.

export type Exports = Record<string, unknown>;

export interface Loader {
  readonly load: (part: string) => Exports;
  /** Set before the error is thrown, so that no `catch` in the engine can hide it. Nothing is fetched until it is cleared. */
  failure: Error | undefined;
}

const loader = (globalThis as { workbookLoader?: Loader }).workbookLoader;

/** The exports of a part, or undefined in Node.js. */
export function loadPart(part: string): Exports | undefined {
  return loader?.load(part);
}

/** While this is true, any result may be wrong. */
export function hasLoadFailed(): boolean {
  return loader?.failure !== undefined;
}

/** Runs `action`, and returns the error if it needed a part that could not be loaded. The caller must then discard what it computed. */
export function catchLoadFailure(action: () => void): Error | undefined {
  // An earlier failure belongs to an enclosing call.
  if (hasLoadFailed()) throw loader?.failure;
  try {
    action();
  } catch (error) {
    if (!hasLoadFailed()) throw error;
  }
  const failure = loader?.failure;
  if (loader !== undefined) loader.failure = undefined;
  return failure;
}
