// The installation runs in a copy of the tools, on a Node.js that does not run TypeScript. Scripts take the place of npm and micromamba.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

function installWith(programs: Record<string, string>) {
  const home = mkdtempSync(join(tmpdir(), "workbook-install-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  for (const file of ["run.mjs", "install/install.mjs", "install/node.mjs"])
    cpSync(join(import.meta.dirname, "..", file), join(home, "src/tools", file));
  writeFileSync(join(home, "package-lock.json"), JSON.stringify({ packages: { "node_modules/any": {} } }));
  for (const [name, text] of Object.entries({ npm: "echo npm ran", ...programs }))
    writeFileSync(join(home, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const script = `import { main } from "./src/tools/run.mjs";
    import { ensureInstalled } from "./src/tools/install/install.mjs";
    await main(ensureInstalled);`;
  const args = ["--no-experimental-strip-types", "--input-type=module", "-e", script];
  return spawnSync(process.execPath, args, { cwd: home, env: { PATH: home }, encoding: "utf8" });
}

const testWithShell = test.skipIf(process.platform === "win32");

test("an old Node.js is refused in one line, before anything is installed", () => {
  const { status, stdout, stderr } = installWith({});
  expect({ status, stdout }).toEqual({ status: 1, stdout: "" });
  expect(stderr).toMatch(/^Node\.js \S+ cannot .* Install Node\.js 22\.18 .*\n$/);
});

testWithShell("micromamba installs a newer Node.js, and then npm runs", () => {
  const { status, stdout, stderr } = installWith({ micromamba: 'echo "$@"' });
  expect(stderr).toContain("nodejs=24");
  expect(stdout).toContain("npm ran");
  expect(status).toBe(0);
});

testWithShell("npm does not run after micromamba has failed", () => {
  const { status, stdout, stderr } = installWith({ micromamba: 'test "$1" = --version' });
  expect({ status, stdout }).toEqual({ status: 1, stdout: "" });
  expect(stderr).toContain("micromamba failed");
});
