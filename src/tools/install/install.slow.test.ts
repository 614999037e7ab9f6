// The installation runs in a copy of the tools. A script takes the place of npm.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";

let home = "";

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "workbook 安装-"));
  for (const path of ["package.json", "disk", "platform", "tools/run.ts", "tools/install"])
    cpSync(join(import.meta.dirname, "../..", path), join(home, "src", path), { recursive: true });
  write("package-lock.json", JSON.stringify({ packages: { "node_modules/any": {} } }));
  writeProgram("bin/npm", 'echo "npm $1 ran"');
  return () => rmSync(home, { recursive: true });
});

function write(name: string, content: string): void {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), content, { mode: 0o755 });
}

function writeProgram(name: string, script: string): void {
  write(name, `#!/bin/sh\n${script}\n`);
}

/** The installation looks for npm beside its Node.js, so the real npm must not be there. */
const MOVE_NODE = 'process.execPath = process.cwd() + "/bin/node";';
const ENSURE_INSTALLED = '(await import("./src/tools/install/install.ts")).ensureInstalled';

function runNode(args: readonly string[], env = {}): { status: number | null; stdout: string; stderr: string } {
  const options = { cwd: home, env: { PATH: join(home, "bin"), ...env }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { status, stdout, stderr };
}

function install({ before = "", env = {}, body = ENSURE_INSTALLED } = {}): ReturnType<typeof runNode> {
  const script = `import { main } from "./src/tools/run.ts";
    Object.defineProperties(process, { platform: { value: "linux" }, arch: { value: "x64" } });
    process.report.getReport = () => ({ header: { glibcVersionRuntime: "2.36" } });
    ${MOVE_NODE}
    ${before}
    await main(${body});`;
  return runNode(["--input-type=module", "-e", script], env);
}

describe("an existing installation", () => {
  const binary = { optional: true, os: ["linux"], cpu: ["x64"], libc: ["glibc"] };
  const lockOf = (entry?: object) => JSON.stringify({ packages: { "node_modules/any": entry } });

  test.each([
    ["lacks this system's binary", binary, undefined, true],
    ["lists a package that is gone", binary, binary, true],
    ["lacks another system's binary", { ...binary, os: ["darwin"] }, undefined, false],
    ["lacks another CPU's binary", { optional: true, cpu: ["wasm32"] }, undefined, false],
    ["lacks another C library's binary", { ...binary, libc: ["musl"] }, undefined, false],
    ["lacks what only such a binary needs", { optional: true }, undefined, false],
  ])("%s", (_, wanted, listed, isRepaired) => {
    write("package-lock.json", lockOf(wanted));
    write("node_modules/.package-lock.json", lockOf(listed));
    const { stderr } = install();
    expect(stderr.includes("npm install ran")).toBe(isRepaired);
    // The script that stands in for npm installs nothing.
    expect(stderr.includes("npm left out any")).toBe(isRepaired);
  });

  const tool = { dev: true };
  test.each([
    ["reader", {}, "--omit=dev"],
    ["reader", { book: {} }, undefined],
    ["reader", { tool }, "--include=dev"],
    ["contributor", { book: {} }, "--include=dev"],
  ])("of a %s that has %j is completed with %s", (audience, present, scope) => {
    const listOf = (packages: object) =>
      JSON.stringify({
        packages: Object.fromEntries(Object.entries(packages).map(([name, entry]) => [`node_modules/${name}`, entry])),
      });
    writeProgram("bin/npm", 'echo "$@"');
    write("package-lock.json", listOf({ book: {}, tool }));
    write("node_modules/.package-lock.json", listOf(present));
    for (const name of Object.keys(present)) write(`node_modules/${name}/package.json`, "{}");
    const { stderr } = install({ body: `${ENSURE_INSTALLED}.bind(null, "${audience}")` });
    expect(/--\w+=dev/.exec(stderr)?.[0]).toBe(scope);
  });

  const commandLock = {
    "src/tools/install/command": { dependencies: { own: "*" } },
    "node_modules/own": { link: true, resolved: "own" },
    own: { dependencies: { bundler: "*" } },
    "node_modules/bundler": { dependencies: { nested: "*" }, optionalDependencies: { absent: "*" } },
    "node_modules/bundler/node_modules/nested": {},
    "node_modules/nested": {},
    "node_modules/@workbook/reader": { link: true, resolved: "src/tools/install/reader" },
    "node_modules/tool": tool,
  };
  function haveInstalled(names: readonly string[]): void {
    const packages = Object.entries(commandLock).filter(([path]) => names.includes(path.replace("node_modules/", "")));
    writeProgram("bin/npm", 'echo "$@"');
    write("package-lock.json", JSON.stringify({ packages: commandLock }));
    write("node_modules/.package-lock.json", JSON.stringify({ packages: Object.fromEntries(packages) }));
    for (const name of names) write(`node_modules/${name}/package.json`, "{}");
  }
  const FOR_COMMAND = `${ENSURE_INSTALLED}.bind(null, "command")`;

  test.each([
    [["own", "bundler", "bundler/node_modules/nested"], undefined],
    [["own", "bundler", "nested"], "--omit=dev --workspace=src/tools/install/command"],
    [["@workbook/reader"], "--omit=dev"],
    [["tool"], "--include=dev"],
  ])("that has %j is completed for the command with %s, on stderr", (present, scope) => {
    haveInstalled(present);
    const { stdout, stderr } = install({ body: FOR_COMMAND });
    expect([stdout, /--no-save (.*) --ignore-scripts/.exec(stderr)?.[1]]).toEqual(["", scope]);
  });

  test("is changed by one process at a time, unless that one has died", () => {
    haveInstalled([]);
    writeProgram("bin/npm", "echo installs >> log");
    // The holder lets go as soon as the installation says that it waits.
    const before = `const fs = await import("node:fs");
      fs.mkdirSync(".cache");
      const unlock = (await import("./src/disk/process-lock.ts")).tryLock(".cache/install.lock");
      console.error = (line) => line.startsWith("Waiting") && (fs.writeFileSync("log", "waits\\n"), unlock());`;
    install({ before, body: FOR_COMMAND });
    expect(readFileSync(join(home, "log"), "utf8")).toBe("waits\ninstalls\n");
    writeProgram("bin/npm", "kill -9 $PPID");
    expect(install({ body: FOR_COMMAND }).status).toBeNull();
    writeProgram("bin/npm", "true");
    expect(install({ body: FOR_COMMAND }).stderr).toMatch(/^Installing/);
  });

  test("npm does not get the setting allow-scripts as a variable, which it would refuse", () => {
    writeProgram("bin/npm", 'echo "[$npm_config_allow_scripts$NPM_CONFIG_ALLOW_SCRIPTS] $npm_config_cafile"');
    const env = { npm_config_allow_scripts: "esbuild", NPM_CONFIG_ALLOW_SCRIPTS: "esbuild", npm_config_cafile: "kept" };
    expect(install({ env }).stderr).toContain("[] kept");
  });

  test("gets the contributors' tools before one of their scripts runs", () => {
    write("package.json", "{}");
    write("script.ts", "export const name: string = process.argv[2]; console.log(name); process.exitCode = 3;");
    write("src/tools/install/install.ts", 'export const ensureInstalled = () => console.error("installs");');
    const ended = runNode(["src/tools/install/node.mjs", "script.ts", "ada"]);
    expect(ended).toEqual({ status: 3, stdout: "ada\n", stderr: "installs\n" });
  });

  test("is repaired if a workspace lacks a package of its own", () => {
    write("package-lock.json", JSON.stringify({ packages: { "engine/node_modules/any": {} } }));
    write("node_modules/.package-lock.json", JSON.stringify({ packages: {} }));
    expect(install().stderr).toContain("npm install ran");
  });

  test("is left alone if it is whole, and repaired if npm's list is cut off", () => {
    write("node_modules/any/package.json", "{}");
    write("node_modules/.package-lock.json", lockOf({}));
    expect(install()).toEqual({ status: 0, stdout: "", stderr: "" });
    write("node_modules/.package-lock.json", "{");
    expect(install().stderr).toContain("npm install ran");
  });
});
