// A temporary workspace for running kubectl: a home directory, a kubectl wrapper on the PATH, and its own served
// cluster.
import { spawn, spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { type SheetStep, stepsIn } from "./cheat-sheet.ts";

const ROOT = join(import.meta.dirname, "../../..");
const LINE_MILLIS_MAX = 60_000;

/** Tenths of a second that a cluster has to come up on a busy machine. */
const START_TRIES_MAX = 600;

/** Virtual milliseconds of a served cluster for one of the wall clock. */
export const SPEED = 4;

export interface KubectlWorkspace {
  readonly name: "kubectl" | "workbook";
  readonly home: string;
  readonly environment: NodeJS.ProcessEnv;
  readonly stop: () => void;
}

export interface WorkspaceOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

/** Finds a kubectl of the simulated version. Returns its path, because the workspace's wrapper has the same name. */
export function findKubectl(preferred: string | undefined): string | undefined {
  const onPath = (process.env["PATH"] ?? "").split(delimiter).map((directory) => join(directory, "kubectl"));
  const candidates = [preferred, join(ROOT, ".cache/kubectl/usr/bin/kubectl"), ...onPath];
  return candidates.find((candidate) => {
    if (candidate === undefined) return false;
    const result = spawnSync(candidate, ["version", "--client"], { encoding: "utf8" });
    return /^Client Version: v1\.36\./m.test(result.stdout ?? "");
  });
}

/** Opens a workspace for an existing cluster, which `close` leaves running. */
export function openWorkspaceAt(kubeconfig: string, kubectl: string): KubectlWorkspace {
  const workspace = createWorkspace("kubectl", kubectl);
  copyFileSync(kubeconfig, join(workspace.home, "kubeconfig"));
  return workspace;
}

/** Creates the directories and the wrapper, but no cluster. */
function createWorkspace(name: KubectlWorkspace["name"], kubectl: string): KubectlWorkspace {
  const home = mkdtempSync(join(tmpdir(), `side-${name}-`));
  const bin = join(home, "bin");
  mkdirSync(join(home, "work"));
  mkdirSync(bin);
  const command =
    name === "kubectl"
      ? `exec ${kubectl} "$@"`
      : `exec ${process.execPath} ${join(ROOT, "src/cli/bin.mjs")} kubectl -- "$@"`;
  writeFileSync(join(bin, "kubectl"), `#!/usr/bin/env bash\n${command}\n`, { mode: 0o755 });
  const environment = {
    ...process.env,
    HOME: home,
    KUBECONFIG: join(home, "kubeconfig"),
    LC_ALL: "C.UTF-8",
    COLUMNS: "80",
    PATH: `${bin}:${process.env["PATH"] ?? ""}`,
  };
  return { name, home, environment, stop: () => undefined };
}

export async function openWorkspace(
  name: KubectlWorkspace["name"],
  kubectl: string,
  port: number,
): Promise<KubectlWorkspace> {
  const workspace = createWorkspace(name, kubectl);
  const kubeconfig = join(workspace.home, "kubeconfig");
  const cli = join(ROOT, "src/cli/bin.mjs");
  const args = [
    cli,
    "serve",
    "--port",
    String(port),
    "--kubeconfig",
    kubeconfig,
    "--nodes",
    "3",
    "--speed",
    String(SPEED),
  ];
  const child = spawn(process.execPath, args, { stdio: "ignore", detached: true });
  for (let tries = 0; tries < START_TRIES_MAX && !existsSync(kubeconfig); tries++) await pause(100);
  if (!existsSync(kubeconfig)) throw new Error(`no cluster came up on port ${port}: is another one there?`);
  return { ...workspace, stop: () => child.kill("SIGTERM") };
}

function pause(millis: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, millis);
  });
}

export function run(workspace: KubectlWorkspace, line: string): Promise<WorkspaceOutput> {
  return new Promise((resolve) => {
    const child = spawn("bash", ["-c", line], {
      cwd: join(workspace.home, "work"),
      env: workspace.environment,
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    // Kills the whole process group, because a child such as an editor would keep the output open.
    const timer = setTimeout(() => process.kill(-(child.pid ?? 0), "SIGTERM"), LINE_MILLIS_MAX);
    let stdout = "";
    let stderr = "";
    child.stdout.on("data", (chunk: Buffer) => (stdout += chunk.toString("utf8")));
    child.stderr.on("data", (chunk: Buffer) => (stderr += chunk.toString("utf8")));
    child.on("close", (code) => {
      clearTimeout(timer);
      resolve({ stdout, stderr, code: code ?? 124 });
    });
  });
}

export function writeTo(workspace: KubectlWorkspace, path: string, text: string): void {
  const file = join(workspace.home, "work", path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

export function close(workspace: KubectlWorkspace): void {
  workspace.stop();
  rmSync(workspace.home, { recursive: true, force: true });
}

/** The files of lines, in order. */
export function readSheets(
  only = "",
  directory: string = join(import.meta.dirname, "../cheat-sheet"),
): readonly { readonly id: string; readonly steps: readonly SheetStep[] }[] {
  return readdirSync(directory)
    .filter((name) => name.endsWith(".txt") && name.includes(only))
    .toSorted()
    .map((name) => ({ id: name.replace(/\.txt$/, ""), steps: stepsIn(readFileSync(join(directory, name), "utf8")) }));
}
