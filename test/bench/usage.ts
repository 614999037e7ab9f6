import { spawnSync, type SpawnSyncOptions, type SpawnSyncReturns } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A process that is killed has no exit handler, so each one also records its usage while it runs. */
const RECORD = `import { appendFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
const record = () => appendFileSync(process.env.USAGE + "/" + process.pid, "\\n" + JSON.stringify(process.resourceUsage()));
if (isMainThread) process.on("exit", record), setInterval(record, 50).unref();`;

type Measured = SpawnSyncReturns<string> & { readonly cpuSeconds: number; readonly mebibytes: number };

/** Runs Node.js, and adds up the CPU time and the peak memory of its process and of those that it starts. */
export function runMeasured(args: readonly string[], options: SpawnSyncOptions = {}): Measured {
  const directory = mkdtempSync(join(tmpdir(), "workbook-usage-"));
  const NODE_OPTIONS = `--import data:text/javascript,${encodeURIComponent(RECORD)}`;
  const env = { ...process.env, ...options.env, NODE_OPTIONS, USAGE: directory };
  const result = spawnSync(process.execPath, args, { ...options, env, encoding: "utf8" });
  const usages = readdirSync(directory).map(
    (pid) => JSON.parse(readFileSync(join(directory, pid), "utf8").split("\n").at(-1) ?? "") as NodeJS.ResourceUsage,
  );
  rmSync(directory, { recursive: true, maxRetries: 3 });
  return {
    ...result,
    cpuSeconds: usages.reduce((sum, usage) => sum + usage.userCPUTime + usage.systemCPUTime, 0) / 1e6,
    mebibytes: usages.reduce((sum, usage) => sum + usage.maxRSS, 0) / 1024,
  };
}
