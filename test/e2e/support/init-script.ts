import type { Page } from "@playwright/test";

/**
 * Runs a function before each document's own scripts, except in the Browser view's sandboxed frame. That frame has no storage,
 * and the browser reports each callback that it blocks there as an error, which would fail the test.
 */
export async function addInitScript(page: Page, script: (text: string) => unknown, text = ""): Promise<void> {
  await page.addInitScript(`if (window.origin !== "null") (${String(script)})(${JSON.stringify(text)});`);
}
