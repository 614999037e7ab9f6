// Records what the real shells do with lines.txt: `node test/parity/shell/record.ts`.
// It needs bash, dash, BusyBox and the GNU tools. The recordings are from Debian 12: bash 5.2.15, dash 0.5.12, BusyBox 1.35, coreutils 9.1.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type RealShell, RECORDINGS, type Result, ROWS, SET_UP, SHELLS } from "./table.ts";

const root = mkdtempSync(join(tmpdir(), "shell-table-"));
const applets = join(root, "bin");
mkdirSync(applets);
execFileSync("busybox", ["--install", "-s", applets]);
// Debian builds BusyBox without printenv, which the official image has.
execFileSync("ln", ["-sf", "/usr/bin/printenv", applets]);
process.umask(0o022);

function recorded(shell: RealShell, line: string): Result {
  const cwd = mkdtempSync(join(root, "line-"));
  const env = { PATH: shell === "ash" ? applets : "/usr/bin:/bin", LC_ALL: "C", HOME: cwd };
  execFileSync("sh", ["-c", SET_UP], { cwd });
  // `cat` makes the outputs pipes, as they are in a container: /dev/stdout cannot be opened on the sockets that Node.js uses.
  const piped = `set -o pipefail; { ${shell} -c "$0" 2>&1 >&3 | cat >&2; } 3>&1 | cat`;
  const { stdout, stderr, status } = spawnSync("/bin/bash", ["-c", piped, line], { cwd, env, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
  return [stdout, status ?? -1, stderr !== ""];
}

const rows = ROWS.map(({ line, skipped }) => {
  const results = SHELLS.filter((shell) => !skipped.includes(shell)).map((shell) => [shell, recorded(shell, line)]);
  return [line, Object.fromEntries(results)];
});
writeFileSync(RECORDINGS, `${JSON.stringify(Object.fromEntries(rows), undefined, 2)}\n`);
rmSync(root, { recursive: true });
