import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

test.each([
  ["git-clone", { status: 1, stderr: expect.stringContaining("npm pack URL") }],
  ["checkout", { status: 0, stdout: "", stderr: "" }],
])("a global installation from a %s builds nothing", { timeout: 60_000 }, (name, ending) => {
  const home = mkdtempSync(join(tmpdir(), name));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  cpSync(import.meta.dirname, join(home, "src/tools"), { recursive: true });
  const options = { env: { npm_config_global: "true" }, encoding: "utf8" } as const;
  expect(spawnSync(process.execPath, [join(home, "src/tools/prepare.mjs")], options)).toMatchObject(ending);
});
