let answer: Promise<boolean> | undefined;

/** Asks the browser not to evict the site's data. Call it only when there is something to lose, because Firefox prompts the reader. */
export function requestPersistence(): void {
  // Insecure origins have no `storage`.
  answer ??= navigator.storage?.persist?.().catch(() => false);
}

/** Makes that request, and resolves to whether the browser has granted it. */
export async function isPersistent(): Promise<boolean> {
  requestPersistence();
  return (await answer) === true;
}
