/** A scenario of test/parity/data/controllers as data: what users and kubelets did, and what all others wrote. */
import { readFileSync } from "node:fs";
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { readJsonLines } from "../recorded-file.ts";

/** The collections that are watched for a recording, and again when it is played. */
export const WATCHED: readonly string[] = [
  [
    "/api/v1",
    "pods,configmaps,serviceaccounts,namespaces,nodes,endpoints,services,persistentvolumes,persistentvolumeclaims,resourcequotas,replicationcontrollers,secrets,limitranges,events",
  ],
  ["/apis/apps/v1", "deployments,replicasets,statefulsets,daemonsets,controllerrevisions"],
  ["/apis/batch/v1", "jobs,cronjobs"],
  ["/apis/discovery.k8s.io/v1", "endpointslices"],
  ["/apis/policy/v1", "poddisruptionbudgets"],
  ["/apis/autoscaling/v2", "horizontalpodautoscalers"],
  ["/apis/certificates.k8s.io/v1", "certificatesigningrequests"],
  ["/apis/storage.k8s.io/v1", "storageclasses"],
  ["/apis/rbac.authorization.k8s.io/v1", "clusterroles"],
].flatMap(([root = "", plurals = ""]) => plurals.split(",").map((plural) => `${root}/${plural}`));

export interface RecordedWrite {
  readonly t: number;
  readonly user: string;
  readonly ua?: string;
  readonly verb: string;
  readonly res: string;
  readonly name?: string;
  readonly code: number;
  readonly uri: string;
  readonly req?: unknown;
}

/** One change of an object and who made it: `deployment-controller update deployments/status`. */
export interface ObjectChange {
  readonly at: number;
  readonly revision: number;
  readonly type: string;
  readonly user: string;
  readonly verb: string;
  readonly object: KubernetesObject;
}

export interface Recording {
  readonly name: string;
  readonly namespace: string;
  readonly writes: readonly RecordedWrite[];
  readonly seen: readonly ObjectChange[];
  /** The periods in which a node's kubelet is stopped. */
  readonly silences: readonly { readonly node: string; readonly from: number; readonly to: number }[];
  /** What was typed, and the time of the last change before. */
  readonly commands: readonly { readonly after: number; readonly text: string }[];
  readonly end: number;
  /** Milliseconds since 1970 of the scenario's start, to the second. */
  readonly epochMillis: number;
}

export function readRecording(directory: string, name: string): Recording {
  const scenarioDirectory = `${directory}/${name}`;
  const writes = readJsonLines(`${scenarioDirectory}/writes.jsonl`) as readonly RecordedWrite[];
  const raw = readJsonLines(`${scenarioDirectory}/watch.jsonl`) as readonly RawChange[];
  const seen = withEstimatedTimes(raw).map(({ t, rv, type, actor = "", object }): ObjectChange => {
    const [user = "", ...verb] = actor.replace("(part of) ", "").split(" ");
    return { at: t, revision: rv, type, user, verb: verb.join(" "), object };
  });
  const timeline = readFileSync(`${scenarioDirectory}/timeline.txt`, "utf8").split("\n");
  const namespaceChange = seen.find(({ object }) => object.kind === "Namespace");
  return {
    name,
    namespace: namespaceChange?.object.metadata.name ?? "default",
    writes,
    seen,
    silences: silencesIn(timeline),
    commands: timeline.flatMap((text, index) =>
      text.startsWith("---- ") ? [{ after: timeNear(timeline, index, -1), text }] : [],
    ),
    end: Math.max(0, ...writes.map(({ t }) => t), ...seen.map(({ at }) => at)),
    epochMillis: epochOf(seen),
  };
}

/**
 * Estimates the start time. Each creationTimestamp bounds it to one second, and together they narrow it to
 * milliseconds.
 */
function epochOf(seen: readonly ObjectChange[]): number {
  let low = Number.NEGATIVE_INFINITY;
  let high = Number.POSITIVE_INFINITY;
  for (const { at, type, object } of seen) {
    const second = Date.parse(object.metadata.creationTimestamp ?? "");
    if (type !== "ADDED" || Number.isNaN(second) || object.kind === "Event") continue;
    low = Math.max(low, second - at);
    high = Math.min(high, second + 999 - at);
  }
  return Math.floor((low + Math.max(low, high)) / 2);
}

/** A change without an audit entry has no reliable time, so it is placed just before the next attributed change. */
function withEstimatedTimes(raw: readonly RawChange[]): readonly RawChange[] {
  let next = Number.POSITIVE_INFINITY;
  return raw
    .toReversed()
    .map((change) => {
      if ((change.actor ?? "") !== "") next = change.t;
      return (change.actor ?? "") === "" && next !== Number.POSITIVE_INFINITY && change.object.kind !== "Event"
        ? { ...change, t: Math.max(change.t, next - 1) }
        : change;
    })
    .toReversed();
}

interface RawChange {
  readonly t: number;
  readonly rv: number;
  readonly type: string;
  readonly actor?: string;
  readonly object: KubernetesObject;
}

function timeNear(lines: readonly string[], index: number, step: number): number {
  for (let at = index; at >= 0 && at < lines.length; at += step) {
    const match = /^ *(\d+)ms/.exec(lines[at] ?? "");
    if (match !== null) return Number(match[1]);
  }
  return 0;
}

function silencesIn(lines: readonly string[]): Recording["silences"] {
  const found: { node: string; from: number; to: number }[] = [];
  for (const [index, line] of lines.entries()) {
    const stop = /^---- kubelet on (\S+) stops/.exec(line);
    if (stop !== null)
      found.push({ node: stop[1] ?? "", from: timeNear(lines, index, -1), to: Number.POSITIVE_INFINITY });
    const back = /^---- kubelet on (\S+) comes back/.exec(line);
    const open = found.find(({ node }) => node === back?.[1]);
    if (open !== undefined) open.to = timeNear(lines, index, 1);
  }
  return found;
}
