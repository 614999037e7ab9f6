import { expect, test, vi } from "vitest";

const GIB = 1024 ** 3;

vi.mock("node:os", () => ({ availableParallelism: () => 16, totalmem: () => 64 * GIB }));
vi.mock("./simulations.ts", () => ({}));
vi.mock("./simulation-cache.ts", () => ({}));

test.each([
  [0, 16],
  [2 ** 34, 16],
  [4, 2],
  [1, 1],
])("on a large machine, a memory limit of %d GiB allows %d threads", async (limit, threads) => {
  vi.spyOn(process, "constrainedMemory").mockReturnValue(limit * GIB);
  vi.resetModules();
  expect((await import("./simulation-threads.ts")).THREADS_MAX).toBe(threads);
});
