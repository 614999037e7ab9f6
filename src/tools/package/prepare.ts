// Builds everything that the package contains, for `npm pack` and for an installation from a Git URL.
// npm runs no `prepack` for a Git URL, and warns of `prepare` when it installs a tarball. It does run `npm install` in its clone, and so `postprepare`.
// WORKBOOK_SITE=none leaves out the site, which takes most of the time and which grading does not need.
import { basename } from "node:path";
import { ensureBuilt } from "../site/build.ts";
import { ensureInstalled } from "../install/install.ts";
import { NODE_FLAGS, nodeEnv } from "../install/node-settings.ts";
import { main, PlainError, root, run } from "../run.ts";

await main(async () => {
  // npm names its temporary clones so.
  if (process.argv.includes("--if-git-url") && !basename(root).startsWith("git-clone")) return;
  await ensureInstalled();
  if (process.env["WORKBOOK_SITE"] !== "none") {
    // `workbook read` serves the site at the root of its address, in every language.
    delete process.env["BASE_URL"];
    delete process.env["SITE_LANGUAGES"];
    await ensureBuilt();
  }
  const code = await run(process.execPath, [...NODE_FLAGS, "src/tools/package/pack.ts"], nodeEnv());
  if (code !== 0) throw new PlainError(`Bundling the package failed with exit code ${code}: see the lines above.`);
});
