import { join } from "node:path";
import { writeAtomically } from "../../disk/files.ts";
import type { FetchedFile } from "../site-data/fetched-files.ts";
import type { JobQueue } from "../site-data/job-queue.ts";
import type { Simulation } from "../site-data/simulation-cache.ts";
import { uncached } from "../site-data/simulation-threads.ts";

export interface DataWriter {
  /** Queues the files' simulations, and writes each file as soon as its own have run. Languages that share a file add it twice. */
  readonly add: (files: readonly FetchedFile[]) => Promise<void>;
  /** Moves a file's simulations to the front. Resolves when it is written, or at once if the site has no such file. */
  readonly request: (path: string) => Promise<void>;
}

const FILES_PER_REPORT = 200;

/** Writes the files that pages fetch into a site that may be served at the same time. */
export function makeDataWriter(directory: string, queue: JobQueue<Simulation>): DataWriter {
  const known = new Map<string, { readonly missing: readonly Simulation[]; readonly written: Promise<void> }>();
  let total = 0;
  let done = 0;
  const write = async ({ path, compute }: FetchedFile, missing: readonly Simulation[]): Promise<void> => {
    await queue.add(missing, "normal");
    writeAtomically(join(directory, path), JSON.stringify(compute()));
    if (missing.length === 0) return;
    done += 1;
    if (done % FILES_PER_REPORT === 0) console.log(`Simulating labs, chapters and figures: ${done} of ${total} files`);
  };
  return {
    async add(files) {
      for (const file of files.filter(({ path }) => !known.has(path))) {
        const missing = uncached(file.simulations);
        if (missing.length > 0) total += 1;
        known.set(file.path, { missing, written: write(file, missing) });
      }
      await Promise.all(Array.from(known.values(), ({ written }) => written));
    },
    async request(path) {
      const file = known.get(path);
      if (file !== undefined) await Promise.all([queue.add(file.missing, "urgent"), file.written]);
    },
  };
}
