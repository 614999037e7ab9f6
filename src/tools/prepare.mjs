// Builds everything that the package contains. `npm run package` runs it, and so does npm when it installs from a Git URL.
// WORKBOOK_SITE=none leaves out the site, which takes most of the time and which grading does not need.
import { basename } from "node:path";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled } from "./install.mjs";
import { findNode, nodeEnv } from "./node.mjs";
import { main, PlainError, root, run } from "./run.mjs";

await main(async () => {
  if (process.env["npm_config_global"] === "true") {
    // npm links the directory instead of packing it. That works for a checkout, but npm deletes its own temporary clone.
    if (!basename(root).startsWith("git-clone")) return;
    throw new PlainError(
      'npm cannot install this package globally from a Git URL. Run "npm pack URL", then "npm install --global" on the tarball.',
    );
  }
  await ensureInstalled();
  if (process.env["WORKBOOK_SITE"] !== "none") {
    // `workbook read` serves the site at the root of its address.
    delete process.env["BASE_URL"];
    await ensureBuilt();
  }
  const node = findNode();
  const code = await run(node, ["--disable-warning=MODULE_TYPELESS_PACKAGE_JSON", "src/tools/pack.ts"], nodeEnv(node));
  if (code !== 0) throw new PlainError(`Bundling the package failed with exit code ${code}: see the lines above.`);
});
