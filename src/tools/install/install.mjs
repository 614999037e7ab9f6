// Installs what the lock file names and node_modules lacks, so that `workbook`, `npm start` and `npm test` work on a fresh clone.
import { existsSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { main, PlainError, root, run } from "../run.mjs";
import { exclusively } from "./exclusive.mjs";
import { nodeEnv } from "./node.mjs";
import { COMMAND_WORKSPACE, findMissing, includingInstalled } from "./packages.mjs";

/** @typedef {import("./packages.mjs").Audience} Audience */

/** No tool needs its install script, because binaries come as optional packages. */
const NPM_FLAGS = ["--ignore-scripts", "--include=optional", "--no-audit", "--no-fund", "--loglevel=error"];

/** @type {Readonly<Record<Audience, readonly string[]>>} */
const SCOPES = {
  command: ["--omit=dev", `--workspace=${COMMAND_WORKSPACE}`],
  reader: ["--omit=dev"],
  contributor: ["--include=dev"],
};

/**
 * Does nothing, quickly, when everything is there.
 * @param {Audience} [audience]
 */
export async function ensureInstalled(audience = "contributor") {
  if (findMissing(audience).length > 0) await exclusively(() => install(audience));
}

/** @param {Audience} audience */
async function install(audience) {
  // Another process may have installed them meanwhile.
  const missing = findMissing(audience);
  if (missing.length === 0) return;
  // The standard output of `workbook` may be a report.
  const output = audience === "command" ? process.stderr : process.stdout;
  const fresh = !existsSync(join(root, "node_modules"));
  output.write(
    fresh ? "Installing dependencies …\n" : `Installing ${missing.length} missing or changed dependencies …\n`,
  );
  // `npm ci` on a fresh clone; otherwise only the difference, without touching package.json or the lock file.
  const args = fresh ? ["ci"] : ["install", "--no-save"];
  const scope = SCOPES[includingInstalled(audience)];
  // The npm beside this Node.js comes first, because PATH may lead to an older pair.
  const env = nodeEnv();
  env["PATH"] = [dirname(process.execPath), env["PATH"]].join(delimiter);
  const code = await run("npm", [...args, ...scope, ...NPM_FLAGS], env, output.fd);
  if (code !== 0) throw new PlainError(`npm ${args[0]} failed with exit code ${code}: see its lines above.`);
  // npm also ignores an optional package whose download fails. This command may not need it, so it goes on.
  const leftOut = findMissing(audience);
  if (leftOut.length > 0) console.error(`npm left out ${leftOut.join(", ")}. The next run tries again.`);
}

if (import.meta.main) await main(() => ensureInstalled(process.argv[2] === "--reader" ? "reader" : "contributor"));
