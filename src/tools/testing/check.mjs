// `npm run check`: the static checks, and then CI's tests. `--static` leaves the tests out.
import { ensureInstalled } from "../install/install.mjs";
import { nodeEnv } from "../install/node.mjs";
import { main, PlainError, run, timed } from "../run.mjs";

/** Two lists that run side by side, because most of these tools use one core. The linter reads what the type checker emits. */
const STATIC_CHECKS = [
  ["run types", "exec --no -- oxlint --type-aware --deny-warnings"],
  [
    "exec --no -- oxfmt --check",
    "exec --no -- markdownlint-cli2",
    "exec --no -- knip",
    "exec --no -- cspell --no-progress --no-summary --quiet .",
  ],
];

await main(async () => {
  await ensureInstalled();
  const env = nodeEnv();
  /** @type {string[]} */
  const failed = [];
  /** @param {readonly string[]} commands arguments for npm */
  const runAll = async (commands) => {
    for (const command of commands) {
      const code = await timed(`npm ${command}`, () => run("npm", ["--silent", ...command.split(" ")], env));
      if (code !== 0) failed.push(`Failed: npm ${command}`);
    }
  };
  await Promise.all(STATIC_CHECKS.map(runAll));
  if (!process.argv.includes("--static")) await runAll(["test -- --ci"]);
  if (failed.length > 0) throw new PlainError(failed.join("\n"));
});
