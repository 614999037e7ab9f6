// A new context has empty caches, so each test would compile the site's scripts again. Most tests share one profile for each worker instead.
import { type BrowserContext, type BrowserContextOptions, type Page, test as base } from "@playwright/test";

/** The fixture `page`, in a profile that has kept nothing from earlier tests but the caches of files and compiled code. */
export const test = base.extend<{ page: Page; context: BrowserContext; isCold: boolean }, { profile: Profile }>({
  /** Set this for a test that needs empty caches. */
  isCold: [false, { option: true }],
  profile: [
    async ({ playwright, launchOptions }, use, { project }) => {
      const { baseURL, viewport, permissions, serviceWorkers } = project.use;
      const options = { ...launchOptions, baseURL, viewport, permissions, serviceWorkers };
      const context = await playwright.chromium.launchPersistentContext("", options);
      await use(context);
      await context.close();
    },
    { scope: "worker" },
  ],
});
