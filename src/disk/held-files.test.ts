// On Windows, a rename fails while another program, such as a virus scanner, holds the file.
import { readdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { directoryWith } from "../../test/drill/directory.ts";
import { writeAtomically } from "./files.ts";

vi.mock(import("node:fs"), async (original) => {
  const fs = await original();
  return { ...fs, renameSync: vi.fn<typeof fs.renameSync>(fs.renameSync) };
});

function refuse(): never {
  throw Object.assign(new Error("operation not permitted"), { code: "EPERM" });
}

beforeEach(() => {
  vi.spyOn(process, "platform", "get").mockReturnValue("win32");
  vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
});
afterEach(() => {
  vi.mocked(renameSync).mockReset();
  vi.restoreAllMocks();
});

test("a file that is held for a moment is written", () => {
  const home = directoryWith({ data: "old" });
  vi.mocked(renameSync).mockImplementationOnce(refuse).mockImplementationOnce(refuse);
  writeAtomically(join(home, "data"), "new");
  expect([readdirSync(home), readFileSync(join(home, "data"), "utf8")]).toEqual([["data"], "new"]);
});

test("a file that stays held is an error, and leaves no temporary file", () => {
  const home = directoryWith({ data: "old" });
  vi.mocked(renameSync).mockImplementation(refuse);
  expect(() => writeAtomically(join(home, "data"), "new")).toThrow("not permitted");
  expect([readdirSync(home), readFileSync(join(home, "data"), "utf8")]).toEqual([["data"], "old"]);
});
