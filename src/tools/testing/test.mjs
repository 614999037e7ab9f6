// `npm test`: installs what is missing, and starts the tests.
import { join } from "node:path";
import { ensureInstalled } from "../install/install.mjs";
import { becomeNode } from "../install/node.mjs";
import { main, root } from "../run.mjs";

await main(async () => {
  await ensureInstalled();
  becomeNode([join(root, "src/tools/testing/run-tests.mjs"), ...process.argv.slice(2)]);
});
