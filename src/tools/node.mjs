// Finds a Node.js that runs TypeScript by itself; 22.18 is the first that does.
// `node src/tools/node.mjs PROGRAM ARGS` runs a program with it. Plain JavaScript: it starts on Node.js 20.
import { spawn, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import { main, PlainError, root } from "./run.mjs";

const own = join(root, ".cache/node");

/** @returns {string} this Node.js when it is new enough, else the project's own, which micromamba fetches once */
export function findNode() {
  if (process.features.typescript) return process.execPath;
  const node = join(own, "bin/node");
  if (existsSync(node)) return node;
  console.error(`Node.js ${process.versions.node} is too old. Installing Node.js 24 in .cache/node …`);
  const args = ["create", "-y", "-q", "-p", own, "-c", "conda-forge", "nodejs=24"];
  // Nothing of this may stand in the output of the program that waits for it.
  if (spawnSync("micromamba", args, { stdio: ["ignore", 2, 2] }).status === 0) return node;
  throw new PlainError(
    "That needs micromamba, which is missing or failed. Or install Node.js 22.18 or newer: https://nodejs.org",
  );
}

/**
 * The environment in which `node` means `node`, whatever stands on PATH, and keeps the TypeScript that it has compiled.
 * @param {string} node
 * @returns {Record<string, string>}
 */
export function nodeEnv(node) {
  const folders = [join(node, ".."), join(root, "node_modules/.bin"), process.env["PATH"] ?? ""];
  const cache = process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), "node-compile-cache");
  return { PATH: folders.join(delimiter), NODE_COMPILE_CACHE: cache };
}

/**
 * Runs a program in our place: its input, output, signals and exit code are ours.
 * @param {readonly string[]} program its file, then its arguments
 */
export function becomeNode(program) {
  const node = findNode();
  const env = { ...process.env, ...nodeEnv(node) };
  const child = spawn(node, program, { stdio: "inherit", env });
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
