/** By then a page has its own scripts, even on a slow link, and the reader has begun to read. */
const DELAY_MILLIS = 2500;

/** Calls `act` when the page has been open for a moment and is idle, unless the reader saves data. Returns a function that cancels it. */
export function whenIdle(act: () => void): () => void {
  const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } };
  let isCancelled = connection?.saveData === true;
  const run = (): void => (isCancelled ? undefined : act());
  // Safari has no idle callbacks.
  setTimeout(
    () => ("requestIdleCallback" in globalThis ? requestIdleCallback(run, { timeout: DELAY_MILLIS }) : run()),
    DELAY_MILLIS,
  );
  return () => {
    isCancelled = true;
  };
}
