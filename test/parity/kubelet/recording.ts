/** Reads a recording of one kubelet (test/parity/data/README.md), and puts all its events on one clock. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Pod } from "../../../engine/api/generated/types.ts";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { isRecorded, readJsonLines } from "../recorded-file.ts";

export interface PodEvent {
  readonly pod: string;
  /** Milliseconds since the scenario's first pod appeared. */
  readonly at: number;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: Pod;
}

export interface OtherEvent {
  readonly at: number;
  readonly type: PodEvent["type"];
  readonly object: KubernetesObject;
}

export interface SeenEvent {
  readonly pod: string;
  readonly at: number;
  readonly reason: string;
  readonly message: string;
  readonly type: string;
  readonly count: number;
  readonly fieldPath: string;
  readonly component: string;
}

export interface Command {
  readonly at: number;
  readonly text: string;
  readonly output: string;
}

export interface Recording {
  readonly name: string;
  readonly pods: readonly PodEvent[];
  readonly events: readonly SeenEvent[];
  readonly commands: readonly Command[];
  readonly manifest: string;
  /** Other objects of the namespace, where the recording has them. */
  readonly others?: readonly OtherEvent[];
  /** Manifests of static pods by file name. */
  readonly files: Readonly<Record<string, string>>;
  readonly endsAt: number;
  /** When the first pod appeared, in milliseconds since 1970. */
  readonly epochMillis: number;
}

interface RawPod {
  readonly pod: string;
  readonly t_ms: number;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: Pod;
}

interface RawEvent {
  readonly t_ms: number | null;
  readonly kind: string;
  readonly name: string;
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly count?: number;
  readonly fieldPath?: string;
  readonly eventTime?: string | null;
  readonly lastTimestamp?: string | null;
  readonly source?: { readonly component?: string };
  readonly reportingComponent?: string;
}

/** Times of each pod are since it appeared; the Scheduled event has a time of day, which puts the pods on one clock. */
function offsets(
  pods: readonly RawPod[],
  events: readonly RawEvent[],
): { readonly epochMillis: number; readonly start: ReadonlyMap<string, number> } {
  const found = new Map<string, number>();
  for (const { pod, type, object } of pods) {
    if (type !== "ADDED" || found.has(pod)) continue;
    const scheduled = events.find(
      (it) => it.name === pod && it.reason === "Scheduled" && typeof it.eventTime === "string",
    );
    const created = Date.parse(object.metadata.creationTimestamp ?? "");
    const appearedAt =
      scheduled === undefined
        ? created + 500
        : Date.parse(scheduled.eventTime ?? "") - Math.min(scheduled.t_ms ?? 0, firstBinding(pods, pod));
    found.set(pod, appearedAt);
  }
  const first = Math.min(...found.values());
  return { epochMillis: first, start: new Map([...found].map(([pod, at]) => [pod, at - first])) };
}

function firstBinding(pods: readonly RawPod[], name: string): number {
  return pods.find((it) => it.pod === name && it.object.spec.nodeName !== undefined)?.t_ms ?? 0;
}

export function readRecording(directory: string, name: string): Recording {
  const recordingDirectory = join(directory, name);
  const linesOf = (file: string): readonly unknown[] =>
    isRecorded(join(recordingDirectory, file)) ? readJsonLines(join(recordingDirectory, file)) : [];
  const rawPods = linesOf("watch.jsonl") as readonly RawPod[];
  const rawEvents = linesOf("events.jsonl") as readonly RawEvent[];
  const { start, epochMillis } = offsets(rawPods, rawEvents);
  const pods: PodEvent[] = [];
  const bases = new Map<string, number>();
  let last = new Map<string, number>();
  for (const raw of rawPods) {
    const isRecreated = raw.type === "ADDED" && bases.has(raw.pod);
    if (!bases.has(raw.pod)) bases.set(raw.pod, start.get(raw.pod) ?? 0);
    if (isRecreated) bases.set(raw.pod, last.get(raw.pod) ?? 0);
    const at = (bases.get(raw.pod) ?? 0) + raw.t_ms;
    last = last.set(raw.pod, at);
    pods.push({ pod: raw.pod, at, type: raw.type, object: raw.object });
  }
  const lives = creationTimesOf(pods);
  const events = rawEvents
    .filter((raw) => raw.kind === "Pod" && raw.t_ms !== null)
    .map((raw) => ({
      pod: raw.name,
      at: baseTimeOf(raw, { lives: lives.get(raw.name) ?? [start.get(raw.name) ?? 0], epochMillis }) + (raw.t_ms ?? 0),
      reason: raw.reason,
      message: raw.message,
      type: raw.type,
      count: raw.count ?? 1,
      fieldPath: raw.fieldPath ?? "",
      component: raw.source?.component ?? raw.reportingComponent ?? "",
    }));
  const commands = readCommands(join(recordingDirectory, "commands.txt"));
  const times = [...pods.map((it) => it.at), ...events.map((it) => it.at), ...commands.map((it) => it.at)];
  const manifest = existsSync(join(recordingDirectory, "manifest.yaml"))
    ? readFileSync(join(recordingDirectory, "manifest.yaml"), "utf8")
    : "";
  const files = Object.fromEntries(
    readdirSync(recordingDirectory)
      .filter((file) => file.startsWith("static") && file.endsWith(".yaml"))
      .map((file) => [file, readFileSync(join(recordingDirectory, file), "utf8")]),
  );
  return {
    name,
    pods,
    events,
    commands,
    manifest,
    files,
    epochMillis,
    endsAt: times.length === 0 ? 0 : Math.max(...times),
  };
}

/** When each pod appeared, and appeared again. */
function creationTimesOf(pods: readonly PodEvent[]): ReadonlyMap<string, readonly number[]> {
  const found = new Map<string, readonly number[]>();
  for (const { pod, type, at } of pods) if (type === "ADDED") found.set(pod, [...(found.get(pod) ?? []), at]);
  return found;
}

/**
 * An Event's time is relative to its Pod's creation. For a recreated Pod, picks the creation that best fits the Event's
 * timestamp (precise to a second).
 */
function baseTimeOf(
  raw: RawEvent,
  { lives, epochMillis }: { readonly lives: readonly number[]; readonly epochMillis: number },
): number {
  const dated = Date.parse(raw.lastTimestamp ?? "") + 500 - epochMillis;
  const first = lives[0] ?? 0;
  if (lives.length < 2 || Number.isNaN(dated)) return first;
  const distance = (life: number): number => Math.abs(life + (raw.t_ms ?? 0) - dated);
  return lives.reduce((best, life) => (distance(life) < distance(best) ? life : best), first);
}

function readCommands(path: string): readonly Command[] {
  if (!existsSync(path)) return [];
  const found: Command[] = [];
  for (const block of readFileSync(path, "utf8").split(/\n(?=\[\+|# \[)/)) {
    const match = /^(?:# )?\[(?:\(scenario )?\+(\d+)ms\)?\] (?:\$ )?([^\n]*)\n?([\s\S]*)$/.exec(block);
    if (match?.[2] !== undefined) found.push({ at: Number(match[1]), text: match[2], output: match[3] ?? "" });
  }
  return found;
}
