// Plays scripts on a real cluster and writes down who wrote what, in the form that `npm run parity -- controllers DIR` reads.
//   node test/parity/controllers/record-controllers.ts SCRIPTS OUT --kubeconfig FILE --audit FILE [--kubectl PATH] [--only TEXT]
// SCRIPTS has `# NAME` before each scenario and steps that begin with `----`: `apply` and a manifest, `$ COMMAND` ($NS is the namespace), `wait SECONDS`.
// After a step the recorder waits until the cluster rests; `----!` goes on at once. FILE of --audit is the API server's audit log at level RequestResponse,
// without reads and leases. A client that names none or `kubelet` as its program is taken for the kubelet of the pod's node.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { type AuditEntry, joinWithAuditLog, type TimedWatchEvent, writesOf } from "./audit.ts";
import { project } from "./project.ts";
import { WATCHED } from "./recording.ts";
import { RealCluster } from "../real-cluster.ts";
import { shellOf } from "../real-shell.ts";
import { writeJsonLines } from "../recorded-file.ts";

const REST_MILLIS = 1000;
const SETTLE_TIMEOUT_MILLIS = 60_000;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kubeconfig: { type: "string" },
    audit: { type: "string" },
    kubectl: { type: "string", default: "kubectl" },
    only: { type: "string", default: "" },
  },
});
const [scripts, out] = positionals;
if (scripts === undefined || out === undefined || values.kubeconfig === undefined || values.audit === undefined) {
  console.log(
    "usage: node test/parity/controllers/record-controllers.ts SCRIPTS OUT --kubeconfig FILE --audit FILE [--kubectl PATH] [--only TEXT]",
  );
  process.exit(2);
}
const { kubeconfig, audit } = values;
const run = shellOf(kubeconfig, values.kubectl);

const watched: TimedWatchEvent[] = [];
let currentNamespace = "";
let lastChange = Date.now();

/** What belongs to the scenario: its namespace and all that has none, but for the nodes' heartbeats and other scenarios' namespaces. */
function isOurs({ kind, metadata, ...rest }: KubernetesObject): boolean {
  const { involvedObject } = rest as { readonly involvedObject?: { readonly kind: string } };
  if (kind === "Namespace") return metadata.name === currentNamespace;
  return (
    (metadata.namespace ?? currentNamespace) === currentNamespace ||
    (kind === "Event" && involvedObject?.kind === "Node")
  );
}

function onWatchEvent(type: string, object: KubernetesObject): void {
  if (!isOurs(object)) return;
  const { managedFields: _, ...metadata } = object.metadata;
  watched.push({ at: Date.now(), type, object: { ...object, metadata } });
  if (object.kind !== "Node") lastChange = Date.now();
}

async function waitUntilSettled(): Promise<void> {
  const began = Date.now();
  do await sleep(100);
  while (Date.now() - lastChange < REST_MILLIS && Date.now() - began < SETTLE_TIMEOUT_MILLIS);
}

interface TimelineEntry {
  readonly at: number;
  readonly text: string;
}

async function play(step: string, namespace: string): Promise<TimelineEntry> {
  const [head = "", ...manifestLines] = step.split("\n");
  const action = head.replace(/^!? /, "");
  const seconds = /^wait (\S+)/.exec(action)?.[1];
  const at = Date.now();
  let output = "";
  if (seconds !== undefined) await sleep(Number(seconds) * 1000);
  else if (action === "apply") output = await run("kubectl -n $NS apply -f -", namespace, manifestLines.join("\n"));
  else output = await run(action.replace(/^\$ /, ""), namespace);
  if (!head.startsWith("!")) await waitUntilSettled();
  const lines = output.split("\n").map((line) => `     => ${line}`);
  return { at, text: [`---- ${step.trimEnd().replace(/^!? /, "")}`, ...(output === "" ? [] : lines)].join("\n") };
}

function auditSince(time: number): readonly AuditEntry[] {
  const lines = readFileSync(audit ?? "", "utf8")
    .split("\n")
    .filter((line) => line !== "");
  return lines
    .map((line) => JSON.parse(line) as AuditEntry)
    .filter((entry) => Date.parse(entry.requestReceivedTimestamp) >= time);
}

async function record(name: string, steps: readonly string[]): Promise<void> {
  const namespace = `s${/^\d+/.exec(name)?.[0] ?? name}`;
  await run("kubectl delete ns $NS --ignore-not-found", namespace);
  currentNamespace = namespace;
  const began = Date.now();
  watched.length = 0;
  await run("kubectl create ns $NS", namespace);
  await sleep(300);
  const stepEntries: TimelineEntry[] = [];
  for (const step of steps) stepEntries.push(await play(step, namespace));
  await sleep(300);
  const entries = auditSince(began);
  const writes = writesOf(entries, began, namespace);
  const seen = joinWithAuditLog(watched, entries, began);
  const lines = seen
    .filter(({ object }) => object.kind !== "Event")
    .map(({ t, rv, type, actor, object }) => {
      const text = `${String(t).padStart(6)}ms rv${rv} ${type.padEnd(8)} ${object.kind}/${object.metadata.name} ${project(object, (same) => same)}  <${actor}>`;
      return { at: began + t, text };
    });
  const directory = `${out}/${name}`;
  mkdirSync(directory, { recursive: true });
  const timeline = [...stepEntries, ...lines].toSorted((one, other) => one.at - other.at).map(({ text }) => text);
  writeFileSync(`${directory}/timeline.txt`, `${timeline.join("\n")}\n`);
  writeJsonLines(`${directory}/watch.jsonl`, seen);
  writeJsonLines(`${directory}/writes.jsonl`, writes);
  console.log(`${name}  ${seen.length} changes, ${writes.length} writes`);
  void run("kubectl delete ns $NS --wait=false", namespace);
}

const cluster = new RealCluster(kubeconfig);
await Promise.all(WATCHED.map((path) => cluster.watch(path, onWatchEvent)));
await sleep(500);
for (const text of readFileSync(scripts, "utf8").split(/^# /m).slice(1)) {
  const [name = "", ...steps] = text.split(/^----/m);
  if (name.includes(values.only)) await record(name.trim(), steps);
}
process.exit(0);
