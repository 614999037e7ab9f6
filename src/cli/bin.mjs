#!/usr/bin/env node
// Starts the command line: from dist/ in the installed package, and from the sources in a checkout.
import { existsSync } from "node:fs";
import { isClone } from "../platform/require-node.mjs";

const BUNDLE = new URL(isClone ? "../../.cache/workbook/" : "../../dist/modules/", import.meta.url);

try {
  if (!isClone && !existsSync(BUNDLE))
    throw new Error(
      'workbook: this package has no build; install a clone with "npm install --global --install-links=false", or the tarball that "npm pack" makes of a clone or a Git URL',
    );
  // Until the compile cache is on, any TypeScript would first have to load the program that strips its types.
  const userCache = new URL("user-cache.cjs", BUNDLE);
  (await import(existsSync(userCache) ? userCache.href : "../disk/user-cache.ts")).enableCompileCache();
  if (isClone) await startFromSources();
  else await (await import(new URL("main.cjs", BUNDLE).href)).finished;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}

/** kubectl is run often, so it has a small bundle of its own. */
async function startFromSources() {
  const { bundled } = await import("./bundle.ts");
  if (process.argv[2] === "kubectl" && (await import(await bundled("kubectl"))).isDone) return;
  const { finished } = await import(await bundled("workbook"));
  await finished;
}
