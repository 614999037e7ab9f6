import { afterEach, expect, test, vi } from "vitest";
import { currentSearch } from "./current-index.ts";
import { findPages, openIndex, type SearchIndex } from "./find-pages.ts";

vi.mock(import("./find-pages.ts"), () => ({
  openIndex: vi.fn<typeof openIndex>(),
  findPages: vi.fn<typeof findPages>(),
}));

afterEach(() => void vi.unstubAllGlobals());

/** Without a version, the server cannot be reached. */
async function indexOn(version?: string): Promise<SearchIndex | undefined> {
  vi.stubGlobal("fetch", async () => new Response(version ?? (await Promise.reject(new Error("offline")))));
  const search = await currentSearch("/pagefind/");
  await search("conntrack");
  return vi.mocked(findPages).mock.lastCall?.[0];
}

test("the index is opened again after a deployment or a failure, and is otherwise kept", async () => {
  vi.mocked(openIndex).mockImplementation(() => Promise.resolve({} as SearchIndex));
  const first = await indexOn("one");
  expect(await indexOn("one")).toBe(first);
  expect(await indexOn()).toBe(first);
  expect(await indexOn("two")).not.toBe(first);

  vi.mocked(openIndex).mockRejectedValueOnce(new Error("not loaded"));
  await expect(indexOn("three")).rejects.toThrow("not loaded");
  await indexOn("three");
  expect(openIndex).toHaveBeenLastCalledWith("/pagefind/", 1);
});
