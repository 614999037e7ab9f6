import type { TraceLine } from "@workbook/engine";
import type { Lane, LaneRow } from "../../../runtime/protocol/session.ts";

/** Converts trace lines to the rows of a sequence diagram, without bookkeeping writes. */
export function laneRowsOf(lines: readonly TraceLine[], from: number): readonly LaneRow[] {
  const rows = lines.filter((line) => !isBookkeeping(line)).flatMap((line) => rowOf(line, from) ?? []);
  return rows.filter((row, index) => !isSupersededBy(rows[index + 1], row));
}

/**
 * Whether the next row makes this one redundant: it repeats it, or removes the object that this one marked for
 * deletion.
 */
function isSupersededBy(next: LaneRow | undefined, row: LaneRow): boolean {
  if (next === undefined || next.from !== row.from || next.to !== row.to) return false;
  const isSameStep = next.step === row.step || next.step === row.step.replace("mark", "remove");
  return isSameStep && JSON.stringify(next.facts) === JSON.stringify(row.facts);
}

/** Kinds whose writes are omitted. For EndpointSlices, the `EndpointsWritten` line is more informative. */
const BOOKKEEPING_KINDS: readonly string[] = [
  "EndpointSlice",
  "Event",
  "Lease",
  "Endpoints",
  "IPAddress",
  "ServiceAccount",
  "ControllerRevision",
];

function isBookkeeping({ object, facts, reason }: TraceLine): boolean {
  if (reason === "EndpointsWritten") return false;
  if (reason === "ObjectUpdated" && facts?.["verb"] === "update status") return true;
  return BOOKKEEPING_KINDS.includes(object?.kind ?? "");
}

function rowOf(line: TraceLine, from: number): LaneRow | undefined {
  const row = apiWriteRow(line) ?? callRow(line);
  return row === undefined ? undefined : { at: line.at - from, ...row };
}

type UntimedRow = Omit<LaneRow, "at">;

const UPDATE_STEPS: Readonly<Record<string, string>> = {
  "create binding": "bind",
  "patch status": "status",
  delete: "mark",
};

/** Returns the row for a write to the API server. */
function apiWriteRow({ reason, object, facts }: TraceLine): UntimedRow | undefined {
  if (object === undefined) return undefined;
  const from = laneOfUser(String(facts?.["user"] ?? ""));
  const verb = reason === "ObjectUpdated" ? (UPDATE_STEPS[String(facts?.["verb"])] ?? "change") : WRITE_STEPS[reason];
  if (verb === undefined) return undefined;
  const named = { object: `${object.kind} ${shortNameOf(object.name)}` };
  return { from, to: "API server", step: from === "you" ? `you.${verb}` : verb, facts: named };
}

const WRITE_STEPS: Readonly<Record<string, string>> = { ObjectCreated: "create", ObjectDeleted: "remove" };

/** `shop-56c4d7c86b-gmz47` is `shop-…-gmz47`: the hash of a template tells a reader nothing. */
function shortNameOf(name: string): string {
  return name.replace(/-[0-9a-f]{8,10}(?=-|$)/, "-…");
}

function laneOfUser(user: string): Lane {
  if (user.startsWith("system:serviceaccount:kube-system:")) return "controller";
  if (user.startsWith("system:node:")) return "kubelet";
  if (user === "system:kube-scheduler") return "scheduler";
  return user.startsWith("system:") ? "API server" : "you";
}

/** The lanes and fact names of the other steps, by trace reason or by CRI or CNI call. */
const CALLS: Readonly<Record<string, readonly [from: Lane, to: Lane | undefined, ...facts: string[]]>> = {
  RunPodSandbox: ["kubelet", "runtime"],
  PullImage: ["kubelet", "runtime", "container"],
  CreateContainer: ["kubelet", "runtime", "container"],
  StartContainer: ["kubelet", "runtime", "container"],
  StopContainer: ["kubelet", "runtime", "container"],
  StopPodSandbox: ["kubelet", "runtime"],
  ADD: ["runtime", "network plugin", "ip"],
  DEL: ["runtime", "network plugin", "ip"],
  EndpointsWritten: ["controller", "API server", "service", "ready", "all"],
  SignalSent: ["runtime", "container", "signal"],
  ContainerStarted: ["container", undefined, "container"],
  ContainerExited: ["container", undefined, "exitCode"],
  ProbeResultChanged: ["kubelet", "container", "probe", "result"],
  PodUnschedulable: ["scheduler", undefined],
  ProxyRulesSynced: ["kube-proxy", undefined],
  PacketDropped: ["network plugin", undefined, "to", "policies"],
};

function stepNameOf({ reason, facts = {} }: TraceLine): string {
  if (reason === "CriCalled") return String(facts["call"]);
  return reason === "CniCalled" ? String(facts["command"]) : reason;
}

function callRow(line: TraceLine): UntimedRow | undefined {
  const { facts = {} } = line;
  const step = stepNameOf(line);
  const [from, to, ...names] = CALLS[step] ?? [];
  const named = Object.fromEntries(names.map((name) => [name, String(facts[name] ?? "")]));
  return from && { from, ...(to && { to }), step, facts: named };
}
