// `npm run check`: the static checks, and then all tests. `--static` leaves the tests out.
import { ensureInstalled } from "../install/install.mjs";
import { findNode, nodeEnv } from "../install/node.mjs";
import { main, PlainError, run, timed } from "../run.mjs";

/** Two lists that run side by side, because most of these tools use one core. The linter reads what the type checker emits. */
const statics = [
  ["types", "lint"],
  ["format:check", "markdown", "dead", "spell"],
];

await main(async () => {
  await ensureInstalled();
  const env = nodeEnv(findNode());
  /** @type {string[]} */
  const failed = [];
  /** @param {readonly string[]} scripts */
  const runAll = async (scripts) => {
    for (const script of scripts)
      if ((await timed(script, () => run("npm", ["run", "--silent", script], env))) !== 0) failed.push(script);
  };
  await Promise.all(statics.map(runAll));
  if (!process.argv.includes("--static")) await runAll(["test:all"]);
  if (failed.length > 0) throw new PlainError(`Failed: ${failed.join(", ")}`);
});
