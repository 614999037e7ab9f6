// Types the README's commands, unchanged, into a shell: `node src/tools/testing/try-readme.ts SHELL [WORD]`.
// SHELL is cmd, powershell, pwsh, sh or zsh, and WORD selects the blocks that contain it. It installs `workbook` globally
// and writes into the clone, so it is meant for CI.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { main, PlainError, root } from "../run.ts";

/** Commands that run until the user stops them, each with the output that shows it to work. */
const ENDLESS = [
  { command: /^npm start$/, ready: /kube-workbook is ready/ },
  { command: /^workbook play\b/, ready: /○ / },
];

await main(async () => {
  const [shell = "", word = ""] = process.argv.slice(2);
  const blocks = readFileSync(join(root, "README.md"), "utf8").match(/(?<=^```sh\n)[^]*?(?=\n```)/gm) ?? [];
  const lines = blocks.filter((block) => block.includes(word)).flatMap((block) => block.split("\n"));
  if (lines.length === 0) throw new PlainError(`README.md has no commands with "${word}".`);
  for (const line of lines) await type(line, shell);
  if (lines.some((line) => line.startsWith("workbook "))) await followSuggestion(shell);
});

/** The command that `workbook` suggests must work too, for a path that needs quotes. */
async function followSuggestion(shell: string): Promise<void> {
  const output = await type(`workbook start termination/series "${join(root, ".cache/我的 答案")}"`, shell);
  const [suggested] = /\bworkbook play .*/.exec(output) ?? [];
  if (suggested === undefined) throw new PlainError("The command above suggested no other.");
  await type(suggested, shell);
}

/** @returns its output */
async function type(line: string, shell: string): Promise<string> {
  console.log(`${shell}> ${line}`);
  const { ready } = ENDLESS.find(({ command }) => command.test(line)) ?? {};
  const child = spawn(shell, argumentsOf(line, shell), {
    cwd: root,
    stdio: ["pipe", "pipe", "inherit"],
    detached: process.platform !== "win32",
    windowsVerbatimArguments: shell === "cmd",
  });
  let output = "";
  let isReady = false;
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    process.stdout.write(text);
    output += text;
    if (isReady || !ready?.test(output)) return;
    isReady = true;
    if (child.pid !== undefined) stop(child.pid);
  });
  const [code] = await once(child, "close");
  if (ready === undefined ? code !== 0 : !isReady)
    throw new PlainError(`The command above ended with exit code ${code}.`);
  return output;
}

function argumentsOf(line: string, shell: string): string[] {
  if (shell === "cmd") return ["/d", "/s", "/c", `"${line}"`];
  if (!["powershell", "pwsh"].includes(shell)) return ["-c", line];
  // Windows would change the quotes of a plain argument.
  const script = Buffer.from(`$ErrorActionPreference = "Stop"; ${line}; exit $LASTEXITCODE`, "utf16le");
  return ["-NoProfile", "-InputFormat", "None", "-OutputFormat", "Text", "-EncodedCommand", script.toString("base64")];
}

/** Ends a shell and all that it has started. */
function stop(pid: number): void {
  if (process.platform === "win32") spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
  else process.kill(-pid);
}
