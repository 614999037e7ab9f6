import { afterEach, expect, test, vi } from "vitest";
import { cacheWholeBook } from "./offline-cache.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function stubWorker(ready: Promise<unknown>): void {
  vi.stubGlobal("document", { documentElement: { lang: "en" } });
  vi.stubGlobal("navigator", { serviceWorker: { ready } });
}

test.each(["downloaded", "failed"])("the page asks for batches until the reply is %s", async (kind) => {
  const replies = [{ kind: "unfinished", share: 0.25 }, { kind: "unfinished", share: 0.5 }, { kind }];
  stubWorker(Promise.resolve({ active: { postMessage: (_, [port]) => port.postMessage(replies.shift()) } }));
  const shares: number[] = [];
  expect(await cacheWholeBook((share) => shares.push(share))).toBe(kind === "downloaded");
  expect(shares).toEqual([0.25, 0.5]);
});

test.each([
  ["never starts", new Promise(() => {})],
  ["is stopped by the browser", Promise.resolve({ active: { postMessage: (_, [port]) => port.close() } })],
])("the download fails if the service worker %s", async (_, ready) => {
  vi.useFakeTimers();
  stubWorker(ready);
  const result = cacheWholeBook(() => {});
  await vi.runAllTimersAsync();
  expect(await result).toBe(false);
});
