// Plays scenarios on a real cluster and writes down where its pods went, why not, and each plugin's score, in the form that `npm run parity -- scheduler DIR` reads.
//   node test/parity/scheduler/record-scheduler.ts SCENARIOS OUT --kubeconfig FILE --log FILE [--kubectl PATH] [--only TEXT]
// SCENARIOS is JSON: `{id, desc, steps}` as in test/parity/data/scheduler without the answers. The cluster has the nodes of scheduler-cluster.ts;
// FILE of --log is what kube-scheduler says with -v=10.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { Pod } from "../../../engine/api/generated/types.ts";
import { RealCluster } from "../real-cluster.ts";
import { shellOf } from "../real-shell.ts";
import type { SchedulerStep } from "./scheduler-cluster.ts";

interface Scenario {
  readonly id: string;
  readonly desc: string;
  readonly steps: readonly SchedulerStep[];
}

interface RealEvent {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly action?: string;
  readonly count?: number;
  readonly series?: { readonly count: number };
  readonly reportingComponent?: string;
  readonly involvedObject: { readonly kind: string; readonly name: string };
}

type Table = Record<string, Record<string, number>>;

/** After this long without a node or a nomination, a Pod counts as unschedulable. */
const UNSCHEDULABLE_MILLIS = 1500;
const TIMEOUT_MILLIS = 15_000;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kubeconfig: { type: "string" },
    log: { type: "string" },
    kubectl: { type: "string", default: "kubectl" },
    only: { type: "string", default: "" },
  },
});
const [scenarios, out] = positionals;
if (scenarios === undefined || out === undefined || values.kubeconfig === undefined || values.log === undefined) {
  console.log(
    "usage: node test/parity/scheduler/record-scheduler.ts SCENARIOS OUT --kubeconfig FILE --log FILE [--kubectl PATH] [--only TEXT]",
  );
  process.exit(2);
}
const { kubeconfig, log } = values;
const cluster = new RealCluster(kubeconfig);
const run = shellOf(kubeconfig, values.kubectl);

async function waitForDecision(name: string, namespace: string): Promise<Partial<SchedulerStep>> {
  const began = Date.now();
  while (true) {
    const { spec, status } = await cluster.get<Pod>(`/api/v1/namespaces/${namespace}/pods/${name}`);
    if ((spec.nodeName ?? "") !== "") return { node: spec.nodeName ?? "" };
    const refusal = status.conditions?.find(({ type, status: is }) => type === "PodScheduled" && is === "False");
    const elapsed = Date.now() - began;
    const isWaiting = refusal === undefined || (status.nominatedNodeName ?? "") !== "";
    if (elapsed > (isWaiting ? TIMEOUT_MILLIS : UNSCHEDULABLE_MILLIS)) {
      return refusal === undefined ? { none: true } : { reason: refusal.reason ?? "", message: refusal.message ?? "" };
    }
    await sleep(50);
  }
}

type PlayedStep = SchedulerStep & { readonly wait?: number };

/** For each kind of step, returns the command to run or performs the step directly. */
const ACTIONS: Readonly<Record<string, (step: PlayedStep, namespace: string) => string | Promise<void>>> = {
  cordon: ({ cordon }) => `kubectl cordon ${cordon}`,
  uncordon: ({ uncordon }) => `kubectl uncordon ${uncordon}`,
  taint: ({ taint, t }) => `kubectl taint node ${taint} '${t?.key}=${t?.value ?? ""}:${t?.effect}'`,
  untaint: ({ untaint }) => `kubectl patch node ${untaint} -p '{"spec":{"taints":null}}'`,
  label: ({ label, l = {} }) =>
    `kubectl label --overwrite node ${label} ${Object.entries(l).map(labelArgument).join(" ")}`,
  images: ({ images, name, size = 0 }) => {
    const nodeImages = name === undefined ? [] : [{ names: [name], sizeBytes: size }];
    return `kubectl patch node ${images} --subresource=status -p '${JSON.stringify({ status: { images: nodeImages } })}'`;
  },
  add: ({ add = "", q }, namespace) => addNode(add, new URLSearchParams(q), namespace),
  remove: ({ remove }) => `kubectl delete node ${remove}`,
  wait: ({ wait }) => sleep(wait),
};

function labelArgument([key, value]: readonly [string, string | null]): string {
  return value === null ? `${key}-` : `${key}=${value}`;
}

async function play(step: PlayedStep, namespace: string): Promise<object> {
  if (step.pod !== undefined) {
    const podNamespace = step.spec?.metadata.namespace ?? namespace;
    const output = await run("kubectl -n $NS create -f -", podNamespace, JSON.stringify(step.spec));
    if (!output.includes("created")) throw new Error(output);
    return { ...step, ...(await waitForDecision(step.pod, podNamespace)) };
  }
  if (step.sh !== undefined) return { ...step, out: await run(step.sh, namespace) };
  if (step.apply !== undefined) return { ...step, out: await run("kubectl -n $NS apply -f -", namespace, step.apply) };
  for (const kind of Object.keys(step)) {
    const command = await ACTIONS[kind]?.(step, namespace);
    if (typeof command === "string") await run(command, namespace);
  }
  await sleep(300);
  return step;
}

async function addNode(name: string, amounts: URLSearchParams, namespace: string): Promise<void> {
  const node = { apiVersion: "v1", kind: "Node", metadata: { name, labels: { "kubernetes.io/hostname": name } } };
  await run("kubectl create -f -", namespace, JSON.stringify(node));
  const overrides = Object.fromEntries([...amounts].map(([key, value]) => [key === "mem" ? "memory" : key, value]));
  const allocatable = { cpu: "4", "ephemeral-storage": "101430960Ki", memory: "8Gi", pods: "110", ...overrides };
  const status = { allocatable, capacity: allocatable, conditions: [{ type: "Ready", status: "True" }] };
  await run(`kubectl patch node ${name} --subresource=status -p '${JSON.stringify({ status })}'`, namespace);
  await sleep(1000);
  await run(`kubectl taint node ${name} node.kubernetes.io/not-ready-`, namespace);
}

const SCORED = /(Plugin scored node|final score).* pod="([^"]+)" (?:plugin="(\w+)" )?node="([^"]+)" score=(\d+)/;

/** Skips the log of earlier runs, because a scenario may be recorded again. */
const logOffset = readFileSync(log, "utf8").length;

/** The last time that each pod's nodes were scored: each plugin's weighted score, and their sum. */
function scoresOf(namespace: string): Record<string, Table> {
  const scores: Record<string, Table> = {};
  const ended = new Set<string>();
  for (const line of readFileSync(log ?? "", "utf8")
    .slice(logOffset)
    .split("\n")) {
    const [, , pod = "", plugin = "TOTAL", node = "", score] = SCORED.exec(line) ?? [];
    if (!pod.startsWith(`${namespace}/`)) continue;
    if (plugin === "TOTAL") ended.add(pod);
    else if (ended.delete(pod)) delete scores[pod];
    const table = (scores[pod] ??= {});
    (table[node] ??= {})[plugin] = Number(score);
  }
  return scores;
}

async function record(file: string, { id, desc, steps }: Scenario): Promise<void> {
  const namespace = `e${/^\d+/.exec(file)?.[0] ?? file}`;
  await run("kubectl create ns $NS; until kubectl -n $NS get sa default; do sleep 0.2; done", namespace);
  const played: object[] = [];
  for (const step of steps) played.push(await play(step, namespace));
  const pods = await cluster.get<{ readonly items: readonly Pod[] }>(`/api/v1/namespaces/${namespace}/pods`);
  const events = await cluster.get<{ readonly items: readonly RealEvent[] }>(`/api/v1/namespaces/${namespace}/events`);
  const finalPods = pods.items.map(({ metadata, spec, status }) => ({
    name: metadata.name,
    ...(spec.nodeName === undefined ? {} : { node: spec.nodeName }),
    phase: status.phase,
    priority: spec.priority,
    conditions: status.conditions?.filter(({ type }) => type === "PodScheduled"),
  }));
  const schedulerEvents = events.items
    .filter(({ reportingComponent }) => reportingComponent === "default-scheduler")
    .map(({ type, reason, involvedObject: { kind, name }, message, count, series, action }) => {
      return {
        type,
        reason,
        obj: `${kind}/${name}`,
        message,
        count: series?.count ?? count ?? 1,
        component: "default-scheduler",
        action,
      };
    });
  const recording = { id, desc, steps: played, finalPods, events: schedulerEvents, scores: scoresOf(namespace) };
  writeFileSync(`${out}/${file}.json`, `${JSON.stringify(recording, null, 1)}\n`);
  console.log(
    file,
    played
      .map((step) => ("pod" in step ? ((step as SchedulerStep).node ?? (step as SchedulerStep).message ?? "-") : ""))
      .filter(Boolean)
      .join(" | "),
  );
  await run("kubectl delete ns $NS --wait=false; kubectl -n $NS delete pod --all --force", namespace);
}

mkdirSync(out, { recursive: true });
for (const [file, scenario] of Object.entries(
  JSON.parse(readFileSync(scenarios, "utf8")) as Record<string, Scenario>,
)) {
  if (file.includes(values.only))
    await record(file, scenario).catch((error: unknown) => console.log(file, String(error)));
}
