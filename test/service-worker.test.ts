import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";

const SITE = "https://book.example/";
const source = readFileSync(new URL("../static/sw.js", import.meta.url), "utf8");

/** Runs static/sw.js with a cache that holds `urls`. Returns a function that sends it an event and awaits the result. */
function worker(urls: Set<string>, fetch: (url: unknown) => Promise<unknown>, isBlocked = false) {
  const match = ({ url }: { url: string }) => Promise.resolve(urls.has(url) ? "cached" : undefined);
  const cache = {
    match,
    keys: () => Promise.resolve([...urls].map((url) => ({ url }))),
    delete: ({ url }: { url: string }) => Promise.resolve(urls.delete(url)),
    addAll: async (all: string[]) => {
      await Promise.all(all.map(fetch));
      for (const url of all) urls.add(url);
    },
  };
  const blocked = () => Promise.reject(new Error("blocked"));
  const caches = isBlocked ? { open: blocked, match: blocked } : { open: () => Promise.resolve(cache), match };
  const listeners = new Map<string, (event: object) => void>();
  const self = { location: new URL("sw.js", SITE), addEventListener: listeners.set.bind(listeners) };
  runInNewContext(source, { self, caches, fetch, URL, Response });
  return (name: string, event: object) =>
    new Promise((resolve) => listeners.get(name)?.({ ...event, respondWith: resolve, waitUntil: resolve }));
}

const navigation = { request: { method: "GET", mode: "navigate", url: `${SITE}start/` } };
const offline = () => Promise.reject(new TypeError("Failed to fetch"));

test("offline, a page that was not downloaded says what is needed", async () => {
  const response = (await worker(new Set(), offline)("fetch", navigation)) as Response;
  expect(response.status).toBe(503);
  expect(await response.text()).toContain("You are offline");
});

test("a blocked cache does not stop a page from loading", async () => {
  const page = { ok: true, type: "basic", clone: () => page };
  expect(await worker(new Set(), () => Promise.resolve(page), true)("fetch", navigation)).toBe(page);
});

test.each([
  ["fails", offline, "old.js"],
  ["succeeds", () => Promise.resolve(), "new.js"],
])("after a download that %s, one whole build is in the cache", async (_, fetchFile, kept) => {
  const urls = new Set([`${SITE}old.js`]);
  const list = () => Promise.resolve(Response.json({ urls: ["new.js"] }));
  const send = worker(urls, (url) => (String(url).endsWith("offline.json") ? list() : fetchFile()));
  await send("message", { data: "download", ports: [] });
  expect([...urls]).toEqual([SITE + kept]);
});
