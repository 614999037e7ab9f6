// Finds a Node.js that runs TypeScript by itself; 22.18 is the first that does.
// `node src/tools/install/node.mjs PROGRAM ARGS` runs a program with it. Plain JavaScript: it starts on Node.js 20.
import { spawn, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import { main, PlainError, root } from "../run.mjs";

/** The root package.json cannot have a `type`, so Node.js would warn about every module below it. */
export const NODE_FLAGS = ["--disable-warning=MODULE_TYPELESS_PACKAGE_JSON"];

const localNodeDirectory = join(root, ".cache/node");
const localNode = join(localNodeDirectory, process.platform === "win32" ? "node.exe" : "bin/node");

const PROBLEM = `Node.js ${process.versions.node} cannot run this project's TypeScript.`;
const ADVICE = "Install Node.js 22.18 or newer: https://nodejs.org";

/** @returns {string} this Node.js when it is new enough, else the project's own, which micromamba fetches once */
export function findNode() {
  if (process.features.typescript) return process.execPath;
  if (existsSync(localNode)) return localNode;
  checkNode();
  console.error(`${PROBLEM} Installing Node.js 24 in .cache/node …`);
  const args = ["create", "-y", "-q", "-p", localNodeDirectory, "-c", "conda-forge", "nodejs=24"];
  // Sends the installer's output to stderr, so that it does not mix with the program's.
  if (spawnSync("micromamba", args, { stdio: ["ignore", 2, 2] }).status === 0) return localNode;
  throw new PlainError(`micromamba failed. ${ADVICE}`);
}

/** Throws if this Node.js is too old, and no other can be installed. */
export function checkNode() {
  if (process.features.typescript || existsSync(localNode)) return;
  if (spawnSync("micromamba", ["--version"]).status !== 0) throw new PlainError(`${PROBLEM} ${ADVICE}`);
}

/**
 * Returns environment variables that put this Node.js first on PATH and enable its compile cache.
 * @param {string} node
 * @returns {Record<string, string>}
 */
export function nodeEnv(node) {
  const directories = [join(node, ".."), join(root, "node_modules/.bin"), process.env["PATH"] ?? ""];
  const cache = process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), "node-compile-cache");
  return { PATH: directories.join(delimiter), NODE_COMPILE_CACHE: cache };
}

/**
 * Runs a program as `exec` would, forwarding its input, output, signals and exit code.
 * @param {readonly string[]} program its file, then its arguments
 */
export function becomeNode(program) {
  const node = findNode();
  const env = { ...process.env, ...nodeEnv(node) };
  const child = spawn(node, [...NODE_FLAGS, ...program], { stdio: "inherit", env });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal));
  child.on("error", (error) => {
    console.error(`${node} does not start: ${error.message}`);
    process.exitCode = 2;
  });
  child.on("exit", (code, signal) => {
    process.exitCode = signal === null ? (code ?? 2) : 128 + (signal === "SIGINT" ? 2 : 15);
  });
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href)
  await main(async () => becomeNode(process.argv.slice(2)));
