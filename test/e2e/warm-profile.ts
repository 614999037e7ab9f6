// A new context has empty caches, so each test would compile the site's scripts again. Most tests share their worker's profile instead.
import { type BrowserContext, test as base } from "@playwright/test";

/** For a test that needs the empty caches of a first visit. */
export const FIRST_VISIT = { tag: "@first-visit" };

/** A test's context keeps nothing from earlier tests but the caches of files and compiled code. */
export const test = base.extend<object, { profile: BrowserContext }>({
  profile: [
    async ({ playwright, launchOptions }, use, { project }) => {
      const { baseURL, viewport, permissions } = project.use;
      const profile = await playwright.chromium.launchPersistentContext("", {
        ...launchOptions,
        // Playwright would take an omitted option from the worker's first test.
        baseURL,
        viewport,
        permissions,
        serviceWorkers: "block",
        reducedMotion: null,
        hasTouch: false,
        timezoneId: undefined,
      });
      await use(profile);
      await profile.close();
    },
    { scope: "worker" },
  ],
  context: async ({ browser, profile, hasTouch, timezoneId, serviceWorkers, storageState }, use, { tags }) => {
    // Only a new context can have these options.
    if (tags.includes(FIRST_VISIT.tag) || hasTouch || timezoneId !== undefined || serviceWorkers === "allow") {
      const context = await browser.newContext();
      await use(context);
      return context.close();
    }
    await profile.setStorageState(storageState ?? { cookies: [], origins: [] });
    await use(profile);
    // The first page is the blank one with which the browser started.
    for (const page of profile.pages().slice(1)) await page.close();
    await profile.unrouteAll({ behavior: "ignoreErrors" });
    await profile.setOffline(false);
  },
  page: async ({ context, viewport, reducedMotion }, use) => {
    const page = await context.newPage();
    if (viewport !== null) await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion });
    await use(page);
  },
});
