import { DEFAULT_ASSUMPTIONS } from "@workbook/labs";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createProgressStore } from "../../runtime/storage/progress-store.ts";
import type * as DrillStore from "./drill-store.ts";

const assumptions = { ...DEFAULT_ASSUMPTIONS, startSeconds: 45 };
const workWith = (text: string) => ({
  application: { files: { "a.yaml": text }, skipped: [], values: [] },
  assumptions,
});

function storageOf(lengthMax = Infinity): Pick<Storage, "getItem" | "setItem" | "removeItem"> {
  const items = new Map<string, string>();
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, text) => {
      if (text.length > lengthMax) throw new Error("QuotaExceededError");
      items.set(key, text);
    },
    removeItem: (key) => void items.delete(key),
  };
}

let loadCount = 0;

/** The store of a newly loaded page in the same tab. */
function loadPage(): Promise<typeof DrillStore> {
  const path = `./drill-store.ts?load=${++loadCount}`;
  return import(/* @vite-ignore */ path);
}

beforeEach(() => {
  vi.stubGlobal("sessionStorage", storageOf());
  vi.stubGlobal("localStorage", storageOf());
});
afterEach(() => void vi.unstubAllGlobals());

test("a page that Back restores finds what a later page has kept", async () => {
  const first = await loadPage();
  first.keepDrill(workWith("one"));
  const second = await loadPage();
  expect(second.keptDrill().work).toEqual(workWith("one"));
  second.keepDrill(workWith("two"));
  expect(first.keptDrill().work).toEqual(workWith("two"));
});

test.each([
  ["beyond our limit", Infinity, 2_000_001],
  ["beyond the browser's", 1000, 1000],
])("files %s stay in memory, and a reload says that they are gone", async (_, lengthMax, length) => {
  vi.stubGlobal("sessionStorage", storageOf(lengthMax));
  const page = await loadPage();
  page.keepDrill(workWith("earlier"));
  const large = { ...workWith("x".repeat(length)), draft: "typed" };
  page.keepDrill(large);
  expect(page.keptDrill()).toMatchObject({ work: large, isAtRisk: true });
  expect((await loadPage()).keptDrill().work).toEqual({ assumptions, draft: "typed", isPartial: true });
});

test("without storage, the work lasts until it is forgotten", async () => {
  vi.stubGlobal("sessionStorage", undefined);
  const page = await loadPage();
  page.keepDrill(workWith("one"));
  expect(page.keptDrill()).toMatchObject({ work: workWith("one"), isAtRisk: true });
  page.forgetDrill();
  expect(page.keptDrill().work).toEqual({});
});

test("Delete all in another tab removes the work", async () => {
  const page = await loadPage();
  page.keepDrill(workWith("secret"));
  createProgressStore(localStorage).clear();
  expect(page.keptDrill().work).toEqual({});
  expect(sessionStorage.getItem("workbook.drill")).toBeNull();
});
