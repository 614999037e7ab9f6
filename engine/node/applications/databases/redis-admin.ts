// The Redis commands that are about the server and not its keys: INFO, ROLE, REPLICAOF and CONFIG SET. Source of the
// replies: Redis 8.8.
import { absolutePath } from "../../../foundations/formats/path.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { entryProblem } from "../../os/files/permissions.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { fillAppendOnlyDirectory } from "./data-directory.ts";
import { type Database, isPersistent, isReadOnly, leaderOf, LIVE_SETTINGS_PATH, MEMORY_PATH } from "./live-settings.ts";
import { migrate } from "./redis-migrate.ts";
import type { RedisReply } from "./redis.ts";
import { nextSyncIn } from "./replica-timer.ts";
import { connectedReplicas, historyId, logRedis, replicationIn, updateReplication } from "./replication.ts";
import { parseStore, saveText } from "./store.ts";

/** Undefined if these arguments are not simulated. */
type Command = (args: readonly string[], database: Database, context: TaskContext) => RedisReply | undefined;

export const ADMIN_COMMANDS: ReadonlyMap<string, Command> = new Map([
  ["info", info],
  ["role", role],
  ["replicaof", replicaOf],
  ["slaveof", replicaOf],
  ["config", configSet],
  ["migrate", migrate],
]);

const OK = { status: "OK" };
const OTHER_FIELDS = "# workbook: not simulated: the other fields";

const SECTIONS: Readonly<Record<string, (database: Database, context: TaskContext) => readonly string[]>> = {
  Persistence: ({ settings }) => ["loading:0", `aof_enabled:${Number(settings["appendonly"] === "yes")}`, OTHER_FIELDS],
  Replication: replicationFields,
  Keyspace: ({ path }, { disk }) => {
    const { size } = parseStore(fileAt(disk, path)?.text ?? "");
    return size === 0 ? [] : [`db0:keys=${size},expires=0,avg_ttl=0,subexpiry=0`];
  },
};

function info(args: readonly string[], database: Database, context: TaskContext): RedisReply | undefined {
  const wanted = new Set(args.map((name) => name.toLowerCase()));
  const sections = Object.entries(SECTIONS).filter(([name]) => wanted.size === 0 || wanted.has(name.toLowerCase()));
  if (sections.length < wanted.size) return undefined;
  const blocks = sections.map(([name, fieldsOf]) => [`# ${name}`].concat(fieldsOf(database, context)));
  if (wanted.size === 0) blocks.push(["# workbook: not simulated: the other sections"]);
  return { verbatim: blocks.map((lines) => `${lines.join("\r\n")}\r\n`).join("\r\n") };
}

function replicationFields({ settings }: Database, context: TaskContext): readonly string[] {
  const { id = historyId(context), offset, link, heardAt } = replicationIn(context.disk);
  const secondsSince = (at: number | undefined): number =>
    at === undefined ? -1 : Math.floor((context.now - at) / 1000);
  const [host, port] = leaderOf(settings) ?? [];
  const ofReplica = [
    "role:slave",
    `master_host:${host}`,
    `master_port:${port}`,
    `master_link_status:${link === undefined ? "down" : "up"}`,
    `master_last_io_seconds_ago:${link === undefined ? -1 : secondsSince(heardAt)}`,
    "master_sync_in_progress:0",
    `slave_repl_offset:${heardAt === undefined ? 1 : offset}`,
    ...(link === undefined ? [`master_link_down_since_seconds:${secondsSince(heardAt)}`] : []),
    `slave_read_only:${Number(isReadOnly(settings))}`,
  ];
  const replicas = connectedReplicas(context);
  return [
    ...(host === undefined ? ["role:master"] : ofReplica),
    `connected_slaves:${replicas.length}`,
    ...replicas.map(
      (replica, index) =>
        `slave${index}:ip=${replica.ip},port=${replica.port},state=online,offset=${offset},lag=0,io-thread=0`,
    ),
    "master_failover_state:no-failover",
    `master_replid:${id}`,
    `master_repl_offset:${offset}`,
    OTHER_FIELDS,
  ];
}

function role(args: readonly string[], { settings }: Database, context: TaskContext): RedisReply {
  if (args.length > 0) return { error: "ERR wrong number of arguments for 'role' command" };
  const { offset, link } = replicationIn(context.disk);
  const [host, port] = leaderOf(settings) ?? [];
  if (host === undefined)
    return ["master", offset, connectedReplicas(context).map((replica) => [replica.ip, replica.port, String(offset)])];
  return ["slave", host, Number(port), ...(link === undefined ? ["connect", -1] : ["connected", offset])];
}

function replicaOf(args: readonly string[], database: Database, context: TaskContext): RedisReply | undefined {
  if (args.length !== 2) return undefined;
  const replicaof = args.join(" ");
  const before = leaderOf(database.settings)?.join(" ");
  if (replicaof.toLowerCase() === "no one") {
    if (before === undefined) return OK;
    saveSettings(database, { replicaof: "" }, context);
    updateReplication(context, { link: undefined, id: historyId(context, context.now), replicas: [] });
    logRedis(context, "M", ["* MASTER MODE enabled (user request)"]);
    return OK;
  }
  if (!/^\d{1,5}$/.test(args[1] ?? "") || Number(args[1]) > 65_535) return { error: "ERR Invalid master port" };
  if (replicaof === before) return { status: "OK Already connected to specified master" };
  saveSettings(database, { replicaof }, context);
  updateReplication(context, { link: undefined, failures: 0, isBlocked: false, replicas: [] });
  logRedis(context, "S", [`* REPLICAOF ${args.join(":")} enabled (user request)`]);
  nextSyncIn(context, 1);
  return OK;
}

const SWITCHES = ["appendonly", "replica-read-only"];
const TEXTS = ["masterauth", "requirepass"];

function configSet(args: readonly string[], database: Database, context: TaskContext): RedisReply | undefined {
  const [verb = "", typedName = "", value = ""] = args;
  const name = typedName.toLowerCase().replace("slave-", "replica-");
  if (verb.toLowerCase() !== "set" || args.length !== 3) return undefined;
  if (SWITCHES.includes(name) && !/^(?:yes|no)$/i.test(value))
    return {
      error: `ERR CONFIG SET failed (possibly related to argument '${typedName}') - argument must be 'yes' or 'no'`,
    };
  const isSchedule = name === "save" && /^(?:\d+ \d+(?: \d+ \d+)*)?$/.test(value);
  if (![...SWITCHES, ...TEXTS].includes(name) && !isSchedule) return undefined;
  const change = { [name]: SWITCHES.includes(name) ? value.toLowerCase() : value };
  const path = TEXTS.includes(name) ? database.path : moveData(database, change, context);
  if (path === undefined) return undefined;
  saveSettings({ ...database, path }, change, context);
  return OK;
}

/** Returns where the data is kept with the new settings. Undefined if that cannot be written. */
function moveData(
  { settings, path }: Database,
  change: Database["settings"],
  context: TaskContext,
): string | undefined {
  const file = absolutePath("/data", `${settings["dir"] ?? "."}/dump.rdb`);
  const next = isPersistent({ ...settings, ...change }) ? file : MEMORY_PATH;
  if (next === path) return path;
  if (next === file && entryProblem(context.disk, file) !== undefined) return undefined;
  if (change["appendonly"] === "yes") fillAppendOnlyDirectory(context, absolutePath(file, ".."));
  saveText(context, next, fileAt(context.disk, path)?.text ?? "[]");
  return next;
}

function saveSettings({ settings, path }: Database, change: Database["settings"], context: TaskContext): void {
  saveText(context, LIVE_SETTINGS_PATH, JSON.stringify({ path, settings: { ...settings, ...change } }));
}
