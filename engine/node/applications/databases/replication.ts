// Redis replication, at both ends. A real leader streams each write. Here a replica asks for its leader's data before
// each command, and every ten seconds. An established link needs neither DNS nor a password, as in Redis, so a wrong
// setting shows only when the link breaks. Source of the log lines: Redis 8.8.
import { dateText } from "../../../foundations/formats/date-text.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { uint32At } from "../../../foundations/kernel/prng.ts";
import { resolve } from "../../os/connections/resolver.ts";
import { type Disk, fileAt } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { type Database, leaderOf, parseMemory } from "./live-settings.ts";
import { authenticationProblem } from "./redis.ts";
import { nextSyncIn } from "./replica-timer.ts";
import { parseStore, saveStore, saveText } from "./store.ts";

export interface Replication {
  /** The history that its data belongs to, and the bytes of writes in it. A leader without `id` has the one of its start. */
  readonly id?: string | undefined;
  readonly offset: number;
  readonly replicas: readonly Replica[];
  /** The leader's own address, while the link is up. */
  readonly link?: string | undefined;
  /** When it last heard from a leader. */
  readonly heardAt?: Millis | undefined;
  /** The attempts to connect that have failed in a row. */
  readonly failures?: number;
  /** The last ones waited for a timeout, which a client's command must not. */
  readonly isBlocked?: boolean;
  /** The leader's data at `heardAt`. A writable replica differs from it. */
  readonly copy?: string | undefined;
}

interface Replica {
  readonly ip: string;
  readonly port: string;
  readonly at: Millis;
}

export interface SyncRequest {
  readonly sync: Pick<Replica, "ip" | "port">;
  /** The history that an established link belongs to. */
  readonly resumes?: string | undefined;
  readonly password?: string | undefined;
}

interface Snapshot {
  readonly ip: string;
  readonly id: string;
  readonly offset: number;
  readonly text: string;
}

/** The line that the replica logs. */
interface Problem {
  readonly problem: string;
}

const STATE_PATH = "/run/redis-replication";
const SYNC_MILLIS: Millis = 10_000;
const RETRY_MILLIS: Millis = 1000;
const QUICK_RETRIES = 4;
const TIMEOUT_MILLIS: Millis = 500;
/** A leader no longer lists a replica that has missed a turn. */
const SILENCE_MILLIS: Millis = 1.5 * SYNC_MILLIS;

export function replicationIn(disk: Disk): Replication {
  return { offset: 0, replicas: [], ...parseMemory<Replication>(fileAt(disk, STATE_PATH)?.text) };
}

export function updateReplication(context: TaskContext, changes: Partial<Replication>): void {
  saveText(context, STATE_PATH, JSON.stringify({ ...replicationIn(context.disk), ...changes }));
}

export function historyId({ chance }: TaskContext, since: Millis = 0): string {
  const words = [0, 1, 2, 3, 4].map((index) => uint32At(chance, since + index));
  return words.map((word) => word.toString(16).padStart(8, "0")).join("");
}

export function connectedReplicas({ disk, now }: TaskContext): readonly Replica[] {
  return replicationIn(disk).replicas.filter(({ at }) => now - at < SILENCE_MILLIS);
}

/** As in Redis, the offset stays 0 until the first replica connects. */
export function countWrite(words: readonly string[], context: TaskContext): void {
  const { replicas, offset } = replicationIn(context.disk);
  if (replicas.length === 0 && offset === 0) return;
  const encoded = [`*${words.length}`, ...words.flatMap((word) => [`$${word.length}`, word]), ""].join("\r\n");
  updateReplication(context, { offset: offset + encoded.length });
}

/** The role is that of a leader, a replica or a child process. */
export function logRedis(context: TaskContext, role: "M" | "S" | "C", lines: readonly string[], pid?: number): void {
  const at = context.epochMillis + context.now;
  const prefix = `${pid ?? context.mainPid?.() ?? 1}:${role} ${dateText("%d %b %Y %T", at)}.${String(at % 1000).padStart(3, "0")}`;
  for (const line of lines) context.log.push({ at: context.now, stream: "stdout", text: `${prefix} ${line}` });
}

/** The leader's end. */
export function serveReplica(
  { settings, path }: Database,
  { sync, resumes, password }: SyncRequest,
  context: TaskContext,
): Snapshot | Problem {
  const { id = historyId(context), offset, replicas, link } = replicationIn(context.disk);
  const others = replicas.filter(({ ip }) => ip !== sync.ip);
  if (resumes === undefined) {
    const problem = loginProblem(settings, password);
    if (problem !== undefined) return { problem };
  } else if (resumes !== id || others.length === replicas.length) return { problem: "" };
  const isLeader = leaderOf(settings) === undefined;
  if (!isLeader && link === undefined && resumes === undefined) return { problem: NO_LINK };
  if (resumes === undefined)
    logRedis(context, isLeader ? "M" : "S", [`* Replica ${sync.ip}:${sync.port} asks for synchronization`]);
  const replica = { ...sync, at: context.now };
  const position = replicas.findIndex(({ ip }) => ip === sync.ip);
  updateReplication(context, { replicas: position < 0 ? [...replicas, replica] : replicas.with(position, replica) });
  return { ip: context.inside?.ip ?? "", id, offset, text: fileAt(context.disk, path)?.text ?? "[]" };
}

const NO_LINK =
  "* Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK Can't SYNC while not connected with my master";

function loginProblem(settings: Database["settings"], password: string | undefined): string | undefined {
  if (password === undefined)
    return (settings["requirepass"] ?? "") === ""
      ? undefined
      : "# MASTER aborted replication with an error: NOAUTH Authentication required.";
  const problem = authenticationProblem(settings, password);
  return problem && `# Unable to AUTH to MASTER: -${problem}`;
}

/** The replica's end. `isAsked` means that a client is waiting. */
export function followLeader(
  database: Database,
  context: TaskContext,
  { isAsked }: { readonly isAsked: boolean },
): void {
  const [host, port = ""] = leaderOf(database.settings) ?? [];
  if (host === undefined) return;
  const { link, id, isBlocked } = replicationIn(context.disk);
  if (link !== undefined) {
    const reply = ask(link, port, { sync: addressOf(database, context), resumes: id }, context);
    if (!("problem" in reply)) return takeOver(database, reply, context);
    logRedis(context, "S", ["* Connection with master lost."]);
    updateReplication(context, { link: undefined });
    if (isAsked && reply.problem === TIMED_OUT) return nextSyncIn(context, RETRY_MILLIS);
  } else if (isAsked && isBlocked === true) return;
  connectToLeader(database, [host, port], context);
}

function addressOf({ settings }: Database, { inside }: TaskContext): SyncRequest["sync"] {
  return { ip: inside?.ip ?? "", port: settings["port"] ?? "6379" };
}

function connectToLeader(database: Database, [host, port]: readonly [string, string], context: TaskContext): void {
  const { id, failures = 0 } = replicationIn(context.disk);
  const found = resolve(host, context);
  const request = { sync: addressOf(database, context), password: database.settings["masterauth"] || undefined };
  const reply = found.kind === "address" ? ask(found.ip, port, request, context) : { problem: UNRESOLVED };
  const outcome = "problem" in reply ? [reply.problem] : reply.id === id ? PARTIAL_SYNC : FULL_SYNC;
  logRedis(context, "S", [`* Connecting to MASTER ${host}:${port}`, ...outcome]);
  if (!("problem" in reply)) return takeOver(database, reply, context);
  const isSlow = [TIMED_OUT, UNRESOLVED].includes(reply.problem);
  updateReplication(context, { failures: failures + 1, isBlocked: isSlow && failures >= QUICK_RETRIES });
}

/** Redis tries again every second. Here that would cost too much for a link that stays down. */
export function syncDelayIn(disk: Disk): Millis {
  const { link, failures = 0 } = replicationIn(disk);
  return link === undefined && failures <= QUICK_RETRIES ? RETRY_MILLIS : SYNC_MILLIS;
}

const TIMED_OUT = "# Timeout connecting to the MASTER...";
const UNRESOLVED = "# Unable to connect to MASTER: Resource temporarily unavailable";
const PARTIAL_SYNC = ["* Successful partial resynchronization with master."];
const FULL_SYNC = ["* MASTER <-> REPLICA sync: Flushing old data", "* MASTER <-> REPLICA sync: Finished with success"];

function ask(ip: string, port: string, request: SyncRequest, { inside }: TaskContext): Snapshot | Problem {
  const exchange = { kind: "tcp", port: Number(port), isDatabaseClient: true, body: JSON.stringify(request) } as const;
  const response = inside?.fetch(ip, exchange, TIMEOUT_MILLIS);
  if (response?.kind === "refused") return { problem: "# Error condition on socket for SYNC: Connection refused" };
  if (response?.kind !== "accepted" || response.reply === undefined) return { problem: TIMED_OUT };
  return JSON.parse(response.reply) as Snapshot | Problem;
}

/** Within one history, only the leader's changes arrive. The data of another history replaces everything. */
function takeOver({ path }: Database, { ip, id, offset, text }: Snapshot, context: TaskContext): void {
  const before = replicationIn(context.disk);
  const own = fileAt(context.disk, path)?.text ?? "[]";
  if (before.id !== id || own === before.copy) {
    if (own !== text) saveText(context, path, text);
  } else {
    const data = new Map(parseStore(own));
    const previous = parseStore(before.copy ?? "");
    const next = parseStore(text);
    for (const key of previous.keys()) if (!next.has(key)) data.delete(key);
    for (const [key, value] of next) if (previous.get(key) !== value) data.set(key, value);
    saveStore(context, path, data);
  }
  updateReplication(context, { link: ip, id, offset, copy: text, heardAt: context.now, failures: 0, isBlocked: false });
}
