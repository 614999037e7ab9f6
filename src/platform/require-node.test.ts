import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";

const ROOT = join(import.meta.dirname, "../..");
const { engines, files, scripts } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
const major = Number(engines.node.replace(">=", ""));
const CURE = `Install Node.js ${major} or later`;

const preload = (code: string): string => `--import=data:text/javascript,${encodeURIComponent(code)}`;
const TOO_OLD = preload(`Object.defineProperty(process.versions, "node", { value: "${major - 1}.9.0" })`);
const NO_AMARO = preload('Object.defineProperty(process, "config", { value: { variables: {} } })');

/** The invalid port keeps `npm start` from building the site if the check fails to stop it. */
function runNode(args: readonly string[], cwd = ROOT): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, args, { cwd, env: { ...process.env, PORT: "none" }, encoding: "utf8" });
}

describe.each([
  ["npm start", scripts.start],
  ["npm test", `${scripts.test} --list`],
  ["npm run translate", scripts.translate],
  ["workbook", "node src/cli/bin.mjs version"],
])("%s in a clone names the cure in one line", (_, line: string) => {
  test.each([
    ["is too old", [TOO_OLD], `too old.*${CURE}`],
    ["was built without TypeScript", ["--no-strip-types", NO_AMARO], `built without TypeScript.*${CURE}`],
    ["has TypeScript turned off", ["--no-strip-types"], "Remove --no-strip-types"],
  ])("if Node.js %s", (_cause, flags, words) => {
    const stderr = expect.stringMatching(`^.*${words}.*\n$`);
    expect(runNode([...flags, ...line.split(" ").slice(1)])).toMatchObject({ status: 2, stdout: "", stderr });
  });
});

test("the installed command needs the version, but no TypeScript", () => {
  const home = mkdtempSync(join(tmpdir(), "workbook-node-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  for (const file of ["/src/cli/bin.mjs", ...files.filter((name: string) => name.endsWith(".mjs"))])
    cpSync(join(ROOT, file), join(home, file));
  mkdirSync(join(home, "dist/modules"), { recursive: true });
  writeFileSync(join(home, "dist/modules/main.cjs"), 'console.log("started");');
  writeFileSync(join(home, "dist/modules/user-cache.cjs"), "exports.enableCompileCache = () => {};");
  expect(runNode(["--no-strip-types", "src/cli/bin.mjs"], home)).toMatchObject({ status: 0, stdout: "started\n" });
  expect(runNode([TOO_OLD, "src/cli/bin.mjs"], home)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(CURE),
  });
});

test.each(["README.md", "docs/guide/install.md", "docs/guide/teach-a-class.md"])("%s names the version", (file) => {
  expect(readFileSync(join(ROOT, file), "utf8")).toContain(`Node.js ${major} or later`);
});
