import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { SearchIndex } from "../../src/features/book/search/find-pages.ts";
import { top } from "../structure/tree.ts";

const read = (path: string) => readFileSync(join(top, "build", path));

/** Must replace the global `fetch` while an index is in use. */
export async function fetchBuilt(url: string): Promise<Response> {
  return new Response(read(url.split("?")[0]));
}

/** The search index of the built site's language at `base`. */
export async function indexAt(base: string): Promise<SearchIndex> {
  const source = read(`${base}pagefind/pagefind.js`).toString("base64");
  const { createInstance } = await import(`data:text/javascript;base64,${source}`);
  const pagefind = createInstance({ basePath: `${base}pagefind/`, baseUrl: base });
  return { ...JSON.parse(read(`${base}pagefind/terms.json`).toString()), pagefind };
}
