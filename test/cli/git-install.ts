// Installs the package from this repository's Git URL, at its last commit, as the manual says,
// and grades the project's last stage with the action's step. Then it runs the package's browser test.
//
//   --npm VERSION   the npm to install with, in place of the current one
//   --global        the manual's global installation, in place of the local one
//
// Building the site takes minutes. WORKBOOK_SITE=none leaves it out, and with it the browser test.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { ensureChromium } from "../../src/tools/install/chromium.ts";
import { ensureInstalled } from "../../src/tools/install/install.ts";
import { nodeEnv } from "../../src/tools/install/node-settings.ts";
import { main, PlainError, root, run } from "../../src/tools/run.ts";

await main(async () => {
  const { values } = parseArgs({ options: { npm: { type: "string" }, global: { type: "boolean" } } });
  await ensureInstalled();
  using home = mkdtempDisposableSync(join(tmpdir(), "workbook-git-install-"));
  await installAndGrade(home.path, values);
  if (process.env["WORKBOOK_SITE"] !== "none") await testInBrowser(home.path);
});

/** Leaves the package in `kube-workbook/node_modules`, below `home`. */
async function installAndGrade(
  home: string,
  { npm, global: isGlobal = false }: { npm?: string; global?: boolean },
): Promise<void> {
  const { gradingStep, installationFromGit } = await import("../book/published-steps.ts");
  const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).trim();
  const directory = join(home, "kube-workbook");
  const bins = ["npm/node_modules/.bin", "global/bin", "kube-workbook/node_modules/.bin"].map((path) =>
    join(home, path),
  );
  const step = gradingStep(
    { lock: "workbook.lock.json", learner: "ada", output: "results.sarif" },
    join(directory, "node_modules/kube-workbook"),
  );
  const env = {
    ...process.env,
    ...step.env,
    PATH: [...bins, dirname(process.execPath), process.env["PATH"]].join(delimiter),
    npm_config_prefix: join(home, "global"),
  };
  const typed = (script: string): void => {
    const { status } = spawnSync("bash", ["-exc", script], { cwd: directory, env, stdio: "inherit" });
    if (status !== 0) throw new PlainError(`The command above failed with exit code ${status}.`);
  };
  mkdirSync(directory);
  writeFileSync(join(directory, "package.json"), "{}\n");
  if (npm !== undefined) typed(`npm install --prefix ../npm --no-audit --no-fund "npm@${npm}"`);
  typed("npm --version");
  typed(installationFromGit("install.md", isGlobal ? "pack" : "install", `git+${pathToFileURL(root).href}#${commit}`));
  if (isGlobal) symlinkSync(join(home, "global/lib/node_modules"), join(directory, "node_modules"));
  typed(`workbook start project shop --solution; cd shop; ${step.script}`);
}

/** The test gets the installed files as a tarball, so that they are built only once. */
async function testInBrowser(home: string): Promise<void> {
  const tarball = join(home, "installed.tgz");
  execFileSync("tar", ["-czf", tarball, "-C", join(home, "kube-workbook/node_modules"), "kube-workbook"]);
  const playwright = join(root, "node_modules/@playwright/test/cli.js");
  const args = [playwright, "test", "--config", "test/e2e", "--retries=0", "package.e2e"];
  process.exitCode = await run(process.execPath, args, {
    ...nodeEnv(),
    CHROMIUM: await ensureChromium(),
    WORKBOOK_PACKAGE: tarball,
  });
}
