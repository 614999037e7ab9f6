// The HTML with which the server sends each island (`data-place`). An island shows it until its own code and data have loaded.

/** By the island's name. */
export const servedHtml: Map<string, string> = new Map();

/** The pages whose islands are known, or on their way. */
const pages = new Map<string, Promise<void>>();

/** A link waits this long for them. The page then opens without them. */
const WAIT_MILLIS_MAX = 3000;

/** Fetches the islands of a page that a link inside the site is about to open, so that it looks as if it had been served. */
export function fetchIslands(path: string): Promise<void> {
  const fetching =
    pages.get(path) ??
    fetch(path, { signal: AbortSignal.timeout(WAIT_MILLIS_MAX) })
      .then(async (response) => readIslands(new DOMParser().parseFromString(await response.text(), "text/html")))
      .catch(() => undefined);
  pages.set(path, fetching);
  return fetching;
}

function readIslands(page: Document): void {
  for (const island of page.querySelectorAll<HTMLElement>("[data-place]"))
    servedHtml.set(island.dataset["place"] ?? "", island.innerHTML);
}

// The first page is read before React hydrates it.
if (typeof document !== "undefined") {
  readIslands(document);
  pages.set(location.pathname.replace(/\/?$/, "/"), Promise.resolve());
}
