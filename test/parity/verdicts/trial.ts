// One run of one answer: a namespace on the real nodes, a directory with the answer's files, and a watch of its Pods.
import { execFile, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import type { Api } from "@workbook/engine";
import type { Pair } from "./pairs.ts";

/** Plays a fault, and returns the verdict with the measures that decided it. */
export type Play = (trial: Trial) => Promise<{ readonly survived: boolean; readonly [measure: string]: unknown }>;

export interface Trial {
  readonly pair: Pair;
  readonly namespace: string;
  /** Aborts at the end of the run, which stops its processes and its traffic. */
  readonly signal: AbortSignal;
  readonly shell: (script: string) => Promise<string>;
  readonly write: (files: Readonly<Record<string, string>>) => void;
  readonly pods: () => readonly Pod[];
  /** The last state of each Pod that is gone. */
  readonly deleted: readonly Pod[];
}

export interface Pod {
  readonly metadata: Api.ObjectMeta;
  readonly spec: Api.PodSpec;
  readonly status: Api.PodStatus;
}

/** On a busy machine, a BestEffort Pod can go without any CPU time for many seconds. */
const DEFAULT_REQUEST = `apiVersion: v1
kind: LimitRange
metadata: { name: cpu }
spec: { limits: [{ type: Container, defaultRequest: { cpu: 10m } }] }`;

export async function beginTrial(pair: Pair, signal: AbortSignal): Promise<Trial> {
  const cwd = mkdtempSync(join(homedir(), "run-"));
  const namespace = basename(cwd).toLowerCase();
  const options = { cwd, signal, env: { ...process.env, KUBECONFIG: join(cwd, "kubeconfig") } };
  const shell: Trial["shell"] = async (script) =>
    (await promisify(execFile)("bash", ["-ec", script], options)).stdout.trim();
  const write: Trial["write"] = (files) => {
    for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text);
  };
  const config = readFileSync(join(homedir(), "proxy.conf"), "utf8");
  write({ kubeconfig: config.replace("- context:\n", `$&    namespace: ${namespace}\n`) });
  await shell(`kubectl create namespace ${namespace}
    kubectl create --validate=false -f - <<<'${DEFAULT_REQUEST}'
    kubectl wait --for=create serviceaccount/default`);

  const pods = new Map<string | undefined, Pod>();
  const deleted: Pod[] = [];
  // Without a resource version, the API server ends the watch if its cache does not catch up with etcd in 3 s.
  const watch = spawn(
    "kubectl",
    ["get", "--raw", `/api/v1/namespaces/${namespace}/pods?watch=1&resourceVersion=0`],
    options,
  );
  watch.on("error", (error) => signal.aborted || console.error(error));
  createInterface(watch.stdout).on("line", (line) => {
    if (signal.aborted) return;
    const { type, object } = JSON.parse(line) as { type: string; object: Pod };
    pods.set(object.metadata.uid, object);
    if (type !== "DELETED") return;
    pods.delete(object.metadata.uid);
    deleted.push(object);
  });
  const current = (): readonly Pod[] => {
    if (watch.exitCode !== null) throw new Error("The watch of the Pods has ended.");
    return [...pods.values()];
  };
  return { pair, namespace, signal, shell, write, deleted, pods: current };
}

/** Runs the lab's own set-up, and applies the answer. */
export async function handIn(trial: Trial): Promise<void> {
  const { lab, submission } = trial.pair;
  trial.write(Object.fromEntries(lab?.files.map(({ path, text }) => [path, withoutNodePort(text)]) ?? []));
  await trial.shell(withoutNodePort(setUpOf(trial)));
  await until(() => trial.pods().every(isReady), 120);
  trial.write(submission.files);
  await trial.shell(lab?.handIn.join("\n") ?? "kubectl apply -f web.yaml");
}

export function setUpOf({ pair }: Trial): string {
  return pair.lab?.setUp.filter((line) => !/^(?:sleep|kubectl wait)/.test(line)).join("\n") ?? "";
}

/** Runs in different namespaces cannot share a node port. */
function withoutNodePort(text: string): string {
  return text.replace(", nodePort: 30080", "");
}

/** Waits for this many ready Pods, and then for those without a probe to listen. */
export async function settle(trial: Trial, count: number): Promise<void> {
  if (!(await until(() => areReady(trial, count), 180))) throw new Error(`${count} Pods did not become ready.`);
  await sleep(12);
}

/** Whether the command replaces all Pods in time. */
export async function replacesPods(trial: Trial, command: string, seconds: number): Promise<boolean> {
  const count = trial.pods().length;
  await trial.shell(command);
  return until(() => trial.deleted.length >= count && areReady(trial, count), seconds);
}

export function areReady({ pods }: Trial, count: number): boolean {
  return pods().length === count && pods().every(isReady);
}

export function isReady({ metadata, status }: Pod): boolean {
  return !metadata.deletionTimestamp && status.conditions?.find(({ type }) => type === "Ready")?.status === "True";
}

export function containerOf(pod: Pod | undefined): Api.ContainerStatus | undefined {
  return pod?.status.containerStatuses?.[0];
}

export function restartsIn({ pods }: Trial): number {
  return pods().reduce((sum, pod) => sum + (containerOf(pod)?.restartCount ?? 0), 0);
}

export function urlOf({ shell }: Trial, service: string): Promise<string> {
  return shell(`kubectl get service ${service} -o jsonpath='http://{.spec.clusterIP}:{.spec.ports[0].port}'`);
}

export async function until(holds: () => boolean, seconds: number): Promise<boolean> {
  const elapsed = stopwatch();
  while (!holds() && elapsed() < seconds) await sleep(0.2);
  return holds();
}

export function sleep(seconds: number): Promise<void> {
  return setTimeout(seconds * 1000);
}

/** Its result returns the seconds since this call. */
export function stopwatch(): () => number {
  const start = performance.now();
  return () => Math.round((performance.now() - start) / 100) / 10;
}
