// Pagefind loads its index in parts, and reports a missing part as no results. A deployment replaces all parts, so an
// open tab must notice it.
import { findPages, openIndex, type SearchHit, type SearchIndex } from "./find-pages.ts";

/** A server that is slower than this does not hold up the search. */
const VERSION_MILLIS_MAX = 1500;

let opened: Promise<SearchIndex> | undefined;
let openedVersion: string | undefined;
let failures = 0;

/** Searches the index that the server has now, or without a connection, the one that was opened last. */
export async function currentSearch(directory: string): Promise<(text: string) => Promise<readonly SearchHit[]>> {
  const version = (await fetchVersion(directory).catch(() => undefined)) ?? openedVersion;
  if (version !== openedVersion) opened = undefined;
  openedVersion = version;
  opened ??= openIndex(directory, failures).catch((error: unknown) => {
    opened = undefined;
    failures += 1;
    throw error;
  });
  const index = await opened;
  return (text) => findPages(index, text);
}

/** This small file has the hash of the index. */
async function fetchVersion(directory: string): Promise<string | undefined> {
  const signal = AbortSignal.timeout(VERSION_MILLIS_MAX);
  const response = await fetch(`${directory}pagefind-entry.json`, { cache: "no-cache", signal });
  return response.ok ? response.text() : undefined;
}
