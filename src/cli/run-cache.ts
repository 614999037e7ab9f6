// Where the bundled command keeps what makes its next run faster. Nothing there is needed, so it may be deleted at any time.
import Module, { createRequire } from "node:module";
import { join } from "node:path";
import { writeAtomically } from "../disk/files.ts";

export interface RunCache {
  readonly directory: string;
  /** The file of each part of the bundle. Each name has a hash of the part's content. */
  readonly parts: { readonly core: string };
}

/** Undefined when the command runs from its sources, or Node.js has no compile cache. */
export function findRunCache(): RunCache | undefined {
  const directory = Module.getCompileCacheDir();
  if (directory === undefined || import.meta.url.endsWith(".ts")) return undefined;
  const parts = createRequire(import.meta.url)(join(import.meta.dirname, "parts.json")) as RunCache["parts"];
  return { directory, parts };
}

/** Only the user can read the file, because a cluster can have a teacher's set-up. */
export function storeInCache(file: string, content: () => Uint8Array): void {
  try {
    writeAtomically(file, content(), { mode: 0o600 });
  } catch {
    // On a full or read-only disk, the next start is only slower.
  }
}
