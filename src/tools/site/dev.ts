// `npm run dev`: the site with hot reload, for authors, in the first of SITE_LANGUAGES. Search and offline use need a build (`npm start`).
import { join } from "node:path";
import { ensureInstalled } from "../install/install.ts";
import { nodeEnv } from "../install/node-settings.ts";
import { main, root, run } from "../run.ts";
import { chosenHost, chosenPort } from "./serve-site.ts";

await main(async () => {
  await ensureInstalled("reader");
  const docusaurus = join(root, "node_modules/@docusaurus/core/bin/docusaurus.mjs");
  const env = { ...nodeEnv(), SITE_LANGUAGES: process.env["SITE_LANGUAGES"]?.split(",")[0] || "en" };
  const address = ["--host", chosenHost() ?? "localhost", "--port", String(chosenPort())];
  process.exitCode = await run(process.execPath, [docusaurus, "start", ...address, "--no-open"], env);
});
