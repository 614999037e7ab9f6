let hasAsked = false;

/** Asks the browser not to evict the site's data. Call it only when there is something to lose, because Firefox prompts the reader. */
export function requestPersistence(): void {
  if (hasAsked) return;
  hasAsked = true;
  // Insecure origins have no `storage`.
  void navigator.storage?.persist?.().catch(() => false);
}
