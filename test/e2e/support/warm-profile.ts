// A new context has empty caches, so each test would compile the site's scripts again. Most tests share their worker's profile instead.
import { type BrowserContext, type BrowserContextOptions, test as base } from "@playwright/test";

/** For a test that needs the empty caches of a first visit. */
export const FIRST_VISIT = { tag: "@first-visit" };

/** For a test that uses `page.clock`. That belongs to the context and cannot be reset, so it would affect later tests. */
export const OWN_CLOCK = { tag: "@own-clock" };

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
      // The browser's first page stays on a small file without scripts. It keeps the site's process alive, and can write to its storage.
      await profile.pages()[0]?.goto("/custom-labs.json");
      await use(profile);
      await profile.close();
    },
    { scope: "worker" },
  ],
  context: async ({ browser, profile, hasTouch, timezoneId, serviceWorkers, storageState }, use, { tags }) => {
    // Only a new context can have these options.
    const asksForOwn = tags.includes(FIRST_VISIT.tag) || tags.includes(OWN_CLOCK.tag);
    if (asksForOwn || hasTouch || timezoneId !== undefined || serviceWorkers === "allow") {
      const context = await browser.newContext();
      await use(context);
      return context.close();
    }
    await resetStorage(profile, storageState);
    await use(profile);
    for (const page of profile.pages().slice(1)) await page.close();
    await profile.unrouteAll({ behavior: "ignoreErrors" });
    await profile.setOffline(false);
  },
  page: async ({ context, profile, viewport, reducedMotion }, use) => {
    const page = await context.newPage();
    if (context === profile) Object.defineProperty(page, "clock", { enumerable: false, get: refuseClock });
    if (viewport !== null) await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion });
    await use(page);
  },
});

function refuseClock(): never {
  throw new Error("A test that uses `page.clock` needs the tag OWN_CLOCK.");
}

/** Playwright's `setStorageState` would empty the caches too. Other origins need no reset, because each test's own server has a new port. */
async function resetStorage(profile: BrowserContext, state: BrowserContextOptions["storageState"]): Promise<void> {
  const [page] = profile.pages();
  if (page === undefined || typeof state === "string") throw new Error("The shared profile cannot be reset.");
  const { origin } = new URL(page.url());
  const session = await profile.newCDPSession(page);
  const storageTypes = "cookies,local_storage,indexeddb,cache_storage,service_workers";
  await session.send("Storage.clearDataForOrigin", { origin, storageTypes });
  await session.detach();
  const items = state?.origins.find((entry) => entry.origin === origin)?.localStorage ?? [];
  await page.evaluate((all) => all.forEach(({ name, value }) => localStorage.setItem(name, value)), items);
}
