// `node src/tools/install/node.mjs PROGRAM ARGS` runs a contributor's program, after installing the packages if need be.
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { main, PlainError, root, run } from "../run.mjs";

/** The root package.json cannot have a `type`, so Node.js would warn about every module below it. */
export const NODE_FLAGS = ["--disable-warning=MODULE_TYPELESS_PACKAGE_JSON"];

/** @returns {Record<string, string>} variables that add the packages' programs and this Node.js to PATH, and enable the compile cache */
export function nodeEnv() {
  // Node.js may share its directory with other programs, which must not hide those that PATH chooses.
  const directories = [join(root, "node_modules/.bin"), process.env["PATH"] ?? "", dirname(process.execPath)];
  const cache = process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), "node-compile-cache");
  return { PATH: directories.join(delimiter), NODE_COMPILE_CACHE: cache };
}

/**
 * Runs a program as `exec` would, forwarding its input, output, signals and exit code.
 * @param {readonly string[]} program its file, then its arguments
 * @returns {void}
 */
export function becomeNode(program) {
  const env = { ...process.env, ...nodeEnv() };
  const child = spawn(process.execPath, [...NODE_FLAGS, ...program], { stdio: "inherit", env });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal));
  child.on("exit", (code, signal) => {
    process.exitCode = signal === null ? (code ?? 2) : 128 + (signal === "SIGINT" ? 2 : 15);
  });
}

if (import.meta.main)
  await main(async () => {
    // `npm start` leaves out the contributors' tools, of which Vitest is one.
    if (!existsSync(join(root, "node_modules/vitest")))
      if ((await run(process.execPath, ["src/tools/install/install.mjs"], {}, process.stderr.fd)) !== 0)
        throw new PlainError("The installation failed.");
    becomeNode(process.argv.slice(2));
  });
