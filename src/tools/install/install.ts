// Installs what the lock file names and node_modules lacks, so that `workbook`, `npm start` and `npm test` work on a fresh clone.
import { existsSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { main, PlainError, root, run } from "../run.ts";
import { exclusively } from "./exclusive.ts";
import { nodeEnv } from "./node-settings.ts";
import { type Audience, COMMAND_WORKSPACE, findMissing, includingInstalled } from "./packages.ts";

/** No tool needs its install script, because binaries come as optional packages. */
const NPM_FLAGS = ["--ignore-scripts", "--include=optional", "--no-audit", "--no-fund", "--loglevel=error"];

const SCOPES: Readonly<Record<Audience, readonly string[]>> = {
  command: ["--omit=dev", `--workspace=${COMMAND_WORKSPACE}`],
  reader: ["--omit=dev"],
  contributor: ["--include=dev"],
};

/** Does nothing, quickly, when everything is there. */
export async function ensureInstalled(audience: Audience = "contributor"): Promise<void> {
  if (findMissing(audience).length > 0) await exclusively(() => install(audience));
}

async function install(audience: Audience): Promise<void> {
  // Another process may have installed them meanwhile.
  const missing = findMissing(audience);
  if (missing.length === 0) return;
  const fresh = !existsSync(join(root, "node_modules"));
  // The standard output of `workbook` or of a tool may be a report.
  process.stderr.write(
    fresh ? "Installing dependencies …\n" : `Installing ${missing.length} missing or changed dependencies …\n`,
  );
  // `npm ci` on a fresh clone; otherwise only the difference, without touching package.json or the lock file.
  const args = fresh ? ["ci"] : ["install", "--no-save"];
  const scope = SCOPES[includingInstalled(audience)];
  // The npm beside this Node.js comes first, because PATH may lead to an older pair.
  const env = nodeEnv();
  env["PATH"] = [dirname(process.execPath), env["PATH"]].join(delimiter);
  const code = await run("npm", [...args, ...scope, ...NPM_FLAGS], env, process.stderr.fd);
  if (code !== 0) throw new PlainError(`npm ${args[0]} failed with exit code ${code}: see its lines above.`);
  // npm also ignores an optional package whose download fails. This command may not need it, so it goes on.
  const leftOut = findMissing(audience);
  if (leftOut.length > 0) console.error(`npm left out ${leftOut.join(", ")}. The next run tries again.`);
}

if (import.meta.main) await main(() => ensureInstalled(process.argv[2] === "--reader" ? "reader" : "contributor"));
