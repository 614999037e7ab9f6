// `npm run walk`: the browser tests that are too long for CI, such as every lab's reference and every question of the book, in the page.
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { removePath } from "../../disk/files.mjs";
import { runBrowserTests } from "./browser-tests.mjs";
import { ensureInstalled } from "../install/install.mjs";
import { main } from "../run.mjs";
import { summarize } from "./test-counts.mjs";

const reports = mkdtempSync(join(tmpdir(), "workbook-walk-"));

await main(async () => {
  await ensureInstalled();
  process.env["WALK"] = "whole";
  const counts = await runBrowserTests(reports, ["--grep", "@walk", ...process.argv.slice(2)]);
  removePath(reports);
  process.exitCode = counts.failed === 0 ? 0 : 1;
  console.log(summarize(counts));
});
