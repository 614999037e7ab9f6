// `node test/parity/rendering/record.ts` records what the real helm and kubectl on the PATH print for the commands of this directory.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { commands, files } from "./cases.ts";

const home = mkdtempSync(join(tmpdir(), "rendering-"));
const env = { PATH: process.env["PATH"], HOME: home, TZ: "UTC", LC_ALL: "C" };

for (const [path, text] of files) {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
}

const blocks = commands.map((command) => {
  const { stdout, status } = spawnSync("bash", ["-c", `exec 2>&1; ${command}`], { cwd: home, env, encoding: "utf8" });
  return `$ ${command}\n${stdout.replaceAll(home, "/home/learner")}[exit ${status}]\n`;
});
writeFileSync(new URL("recording.txt", import.meta.url), blocks.join(""));
rmSync(home, { recursive: true });
