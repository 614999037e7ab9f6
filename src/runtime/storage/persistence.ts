let answer: Promise<boolean> | undefined;

/**
 * Asks the browser not to evict the site's data, and resolves to whether it has agreed. Call it only when there is something
 * to lose, because Firefox prompts the reader. Insecure origins cannot ask.
 */
export function requestPersistence(): Promise<boolean> | undefined {
  return (answer ??= navigator.storage?.persist?.().catch(() => false));
}
