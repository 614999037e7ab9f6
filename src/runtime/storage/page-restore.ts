/**
 * Calls the listener when Back or Forward restores this page from the browser's cache. Such a page has missed what other
 * pages have stored and sent meanwhile, so what it has in memory may be outdated. Returns the function that stops listening.
 */
export function onPageRestored(listener: () => void): () => void {
  const listening = new AbortController();
  addEventListener("pageshow", ({ persisted }) => (persisted ? listener() : undefined), { signal: listening.signal });
  return () => listening.abort();
}
