import { spawn } from "node:child_process";
import { main } from "../run.ts";
import { ensureInstalled } from "./install.ts";
import { NODE_FLAGS, nodeEnv } from "./node-settings.ts";

/**
 * Installs what is missing, and then runs a program as `exec` would, forwarding its input, output, signals and exit code.
 * @param program its file, then its arguments
 */
export function runTool(program: readonly string[]): Promise<void> {
  return main(async () => {
    await ensureInstalled();
    const env = { ...process.env, ...nodeEnv() };
    const child = spawn(process.execPath, [...NODE_FLAGS, ...program], { stdio: "inherit", env });
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => child.kill(signal));
    child.on("exit", (code, signal) => {
      process.exitCode = signal === null ? (code ?? 2) : 128 + (signal === "SIGINT" ? 2 : 15);
    });
  });
}
