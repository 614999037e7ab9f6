#!/usr/bin/env node
// Starts the command line: from dist/ in the installed package, and from the sources in a checkout.
import { existsSync } from "node:fs";
import module from "node:module";
import { isClone } from "../platform/require-node.mjs";

const PACKAGED = new URL("../../dist/modules/main.cjs", import.meta.url);

try {
  module.enableCompileCache();
  if (isClone) await startFromSources();
  else if (existsSync(PACKAGED)) await (await import(PACKAGED.href)).finished;
  else
    throw new Error(
      'workbook: this package has no build; install a clone with "npm install --global --install-links=false", or the tarball that "npm pack" makes of a clone or a Git URL',
    );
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
