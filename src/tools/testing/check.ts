// `npm run check`: the static checks, and then CI's tests. `--static` leaves the tests out.
import { nodeEnv } from "../install/node-settings.ts";
import { main, PlainError, run, timed } from "../run.ts";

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
  const env = nodeEnv();
  const failed: string[] = [];
  /** Each command is the arguments for npm. */
  const runAll = async (commands: readonly string[]): Promise<void> => {
    for (const command of commands) {
      const code = await timed(`npm ${command}`, () => run("npm", ["--silent", ...command.split(" ")], env));
      if (code !== 0) failed.push(`Failed: npm ${command}`);
    }
  };
  await Promise.all(STATIC_CHECKS.map(runAll));
  if (!process.argv.includes("--static")) await runAll(["test -- --ci"]);
  if (failed.length > 0) throw new PlainError(failed.join("\n"));
});
