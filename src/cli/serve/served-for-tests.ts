import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A `workbook serve` child process. */
export interface TestServerProcess {
  readonly port: number;
  readonly kubeconfig: string;
  readonly stop: () => Promise<void>;
}

export async function startTestServer(port: number, ...flags: readonly string[]): Promise<TestServerProcess> {
  const directory = mkdtempSync(join(tmpdir(), "workbook-serve-"));
  const kubeconfig = join(directory, "kubeconfig");
  const args = [join(import.meta.dirname, "../bin.mjs"), "serve", "--port", String(port), "--kubeconfig", kubeconfig];
  const server: ChildProcess = spawn(process.execPath, [...args, ...flags], { stdio: ["ignore", "pipe", "inherit"] });
  if (server.stdout !== null) await once(server.stdout, "data");
  const stop = async (): Promise<void> => {
    const { exitCode } = server;
    server.kill("SIGINT");
    if (exitCode === null) await once(server, "exit");
    rmSync(directory, { recursive: true, force: true });
  };
  return { port, kubeconfig, stop };
}
