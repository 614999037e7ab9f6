// Finds a Node.js that runs TypeScript by itself, or installs one in .cache/node.
// `node src/tools/install/node.mjs PROGRAM ARGS` runs a program with it. Plain JavaScript: it starts on Node.js 20.
import { spawn, spawnSync } from "node:child_process";
import { accessSync, constants, existsSync, lstatSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { isUnwritable, removePath } from "../../disk/files.mjs";
import { main, PlainError, readOnlyCloneError, root, run } from "../run.mjs";
import { withoutPassword } from "./download.mjs";
import { findLibc } from "./libc.mjs";
import { installRelease, isCurrent, nodeIn, releaseUrl, VERSION, versionIn } from "./official-node.mjs";

/** The root package.json cannot have a `type`, so Node.js would warn about every module below it. */
export const NODE_FLAGS = ["--disable-warning=MODULE_TYPELESS_PACKAGE_JSON"];

const localNodeDirectory = join(root, ".cache/node");
const [MAJOR] = VERSION.split(".");

/** This file's age says when the pinned version was last asked for, so that a failed update does not delay every command. */
const attemptFile = join(localNodeDirectory, `tried-${VERSION}`);
const UPDATE_PAUSE_MILLIS = 7 * 24 * 60 * 60 * 1000;

/** @returns {string} this Node.js if it runs TypeScript, or else the one that `ensureNode` has installed */
export function findNode() {
  return process.features.typescript ? process.execPath : nodeIn(localNodeDirectory);
}

/**
 * Prints only to stderr, so that nothing mixes with the output of the program that follows.
 * @returns {Promise<void>}
 */
export async function ensureNode() {
  if (process.features.typescript) return;
  // Any other Node.js would inherit this option.
  const [option] = /--no-(?:experimental-)?strip-types/.exec(process.env["NODE_OPTIONS"] ?? "") ?? [];
  if (option !== undefined)
    throw new PlainError(`This project runs TypeScript, so remove ${option} from NODE_OPTIONS.`);
  const exists = existsSync(localNodeDirectory);
  const version = exists ? versionIn(localNodeDirectory) : undefined;
  if (version !== undefined) return updateNode(version);
  try {
    // This fails before anything is downloaded.
    mkdirSync(dirname(localNodeDirectory), { recursive: true });
    accessSync(dirname(localNodeDirectory), constants.W_OK);
    if (exists) removePath(localNodeDirectory);
    if (hasMicromamba()) await installWithMicromamba();
    else await installByDownload(describeProblem());
  } catch (error) {
    if (isUnwritable(error)) throw readOnlyCloneError();
    const source = findLibc() === "musl" ? "your system's packages" : "https://nodejs.org";
    throw new PlainError(
      `Could not fetch Node.js: ${causeOf(error)}. Install Node.js ${MAJOR} from ${source}, and try again.`,
    );
  }
}

/**
 * Replaces a cached Node.js that is older than the pinned one, or else keeps it. A link leads to an installation that is not ours.
 * @param {string} version
 * @returns {Promise<void>}
 */
async function updateNode(version) {
  if (isCurrent(version) || lstatSync(localNodeDirectory).isSymbolicLink()) return;
  const triedAt = statSync(attemptFile, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (Date.now() - triedAt < UPDATE_PAUSE_MILLIS) return;
  const reason = `Node.js ${version} in .cache/node is outdated.`;
  try {
    writeFileSync(attemptFile, "");
    if (!existsSync(join(localNodeDirectory, "conda-meta")) || !hasMicromamba()) return await installByDownload(reason);
    console.error(`${reason} Updating it with micromamba …`);
    if (!(await runMicromamba("install", `nodejs>=${VERSION},<${Number(MAJOR) + 1}`)))
      throw new Error("micromamba failed");
  } catch (error) {
    console.error(
      `Could not fetch Node.js: ${causeOf(error)}. ${version} stays in use. The next attempt is in a week.`,
    );
  }
}

/**
 * @param {unknown} error
 * @returns {string}
 */
function causeOf(error) {
  return /** @type {Error} */ (error).message.split(/\.?\r?\n/)[0];
}

/** @returns {string} why this Node.js does not run TypeScript */
function describeProblem() {
  const name = `Node.js ${process.versions.node}`;
  const [major, minor] = process.versions.node.split(".").map(Number);
  if (major < 22 || (major === 22 && minor < 18) || (major === 23 && minor < 6))
    return `${name} is too old to run this project's TypeScript.`;
  // Amaro is the part that strips the types, which some distributions leave out.
  return process.config.variables.node_use_amaro
    ? `${name} has its TypeScript support turned off.`
    : `${name} was built without TypeScript support.`;
}

/** @returns {Promise<void>} */
async function installWithMicromamba() {
  console.error(`${describeProblem()} Installing Node.js ${MAJOR} in .cache/node with micromamba …`);
  // conda-forge's newest may be older than the pinned version.
  if (await runMicromamba("create", `nodejs=${MAJOR}`)) return writeFileSync(attemptFile, "");
  removePath(localNodeDirectory);
  await installByDownload("micromamba failed.");
}

/** @returns {boolean} */
function hasMicromamba() {
  return spawnSync("micromamba", ["--version"]).status === 0;
}

/**
 * @param {"create" | "install"} command
 * @param {string} wanted
 * @returns {Promise<boolean>} whether it succeeded, and left a Node.js that starts
 */
async function runMicromamba(command, wanted) {
  const args = [command, "-y", "-q", "-p", localNodeDirectory, "-c", "conda-forge", wanted];
  return (await run("micromamba", args, {}, process.stderr.fd)) === 0 && versionIn(localNodeDirectory) !== undefined;
}

/**
 * @param {string} reason
 * @returns {Promise<void>}
 */
async function installByDownload(reason) {
  const release = releaseUrl();
  console.error(`${reason} Downloading Node.js ${VERSION} from ${withoutPassword(release)} into .cache/node …`);
  await installRelease(release, localNodeDirectory);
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
 * @returns {Promise<void>}
 */
export async function becomeNode(program) {
  await ensureNode();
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
  await main(async () => {
    // `npm start` leaves out the contributors' tools, of which Vitest is one.
    if (!existsSync(join(root, "node_modules/vitest")))
      if ((await run(process.execPath, ["src/tools/install/install.mjs"], {}, process.stderr.fd)) !== 0)
        throw new PlainError("The installation failed.");
    await becomeNode(process.argv.slice(2));
  });
