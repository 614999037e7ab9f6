// A clone that has never run, and that belongs to another user.
import { expect, test, vi } from "vitest";
import { bundled } from "./bundle.ts";

vi.mock(import("node:fs"), async (original) => {
  const fs = await original();
  const deny = (): never => {
    throw Object.assign(new Error("EACCES: permission denied"), { code: "EACCES" });
  };
  const isInstalled = (path: unknown): boolean => /node_modules|\.cache/.test(String(path));
  const readFileSync = (path: string, encoding: "utf8") =>
    isInstalled(path) ? deny() : fs.readFileSync(path, encoding);
  return {
    ...fs,
    mkdirSync: deny,
    existsSync: (path) => !isInstalled(path) && fs.existsSync(path),
    readFileSync: readFileSync as typeof fs.readFileSync,
  };
});

test("it says that its owner must run it once", async () => {
  await expect(bundled("workbook")).rejects.toThrow('owner must run "workbook version" once');
});
