// The server's side of a database: a request from a client, and the scripts that fill a new data directory.
import { fileAt, namesIn } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { tellLedger } from "../tea-shop/events.ts";
import { type Database, leaderOf, liveDatabase } from "./live-settings.ts";
import { ADMIN_COMMANDS } from "./redis-admin.ts";
import { authenticationProblem, executeRedis, isAuthenticated, type RedisReply, type RedisRequest } from "./redis.ts";
import { nextSyncIn } from "./replica-timer.ts";
import { countWrite, followLeader, serveReplica, syncDelayIn, type SyncRequest } from "./replication.ts";
import { splitStatements } from "./sql-parse.ts";
import { executeSql, type SqlRequest } from "./sql.ts";
import { isTooLarge, saveStore, type DatabaseStore, parseStore } from "./store.ts";

/** Executes a request in the server's container, and saves what it has changed. */
export function serveDatabase(configured: Database, body: string, context: TaskContext): string {
  const database = liveDatabase(configured, context.disk);
  const request = JSON.parse(body) as object;
  if ("sync" in request)
    return JSON.stringify(
      database.server === "redis-server"
        ? serveReplica(database, request as SyncRequest, context)
        : { problem: "workbook: not simulated: a leader that is not the redis image" },
    );
  const reply =
    database.server === "redis-server"
      ? serveRedis(database, request as RedisRequest, context)
      : withData(database, context, (data) => executeSql(data, database.server === "mysqld", request as SqlRequest));
  return JSON.stringify(reply);
}

function serveRedis(database: Database, request: RedisRequest, context: TaskContext): RedisReply {
  const { settings, path } = database;
  const [name = "", ...args] = request.words;
  // A real server cannot reply to itself, because it is busy waiting for that reply.
  if (request.source !== undefined && request.source === context.inside?.ip)
    return { error: "IOERR error or timeout reading to target instance" };
  if (name.toLowerCase() === "auth" && args.length === 1) return authenticate(settings, String(args[0]));
  followLeader(database, context, { isAsked: true });
  const command = isAuthenticated(settings, request) ? ADMIN_COMMANDS.get(name.toLowerCase()) : undefined;
  const before = fileAt(context.disk, path);
  const adminReply = command?.(args, database, context);
  if (adminReply !== undefined) return adminReply;
  const reply = withData(database, context, (data) => executeRedis(data, settings, request));
  if (fileAt(context.disk, path)?.text !== before?.text && leaderOf(settings) === undefined)
    countWrite(request.words, context);
  if (typeof reply === "number") announceReceipts(request, context);
  return reply;
}

function authenticate(settings: Database["settings"], password: string): RedisReply {
  const error = authenticationProblem(settings, password);
  return error === undefined ? { status: "OK" } : { error };
}

function withData<Reply>({ path }: Database, context: TaskContext, run: (data: Map<string, string>) => Reply): Reply {
  const text = fileAt(context.disk, path)?.text ?? "[]";
  const data = new Map(parseStore(text));
  const reply = run(data);
  if (JSON.stringify([...data]) !== text && !isTooLarge(data)) saveStore(context, path, data);
  return reply;
}

/** The turn of a replica's timer, which ends once the server is promoted. */
export function syncReplica(configured: Database, context: TaskContext): void {
  const database = liveDatabase(configured, context.disk);
  if (leaderOf(database.settings) === undefined) return;
  followLeader(database, context, { isAsked: false });
  nextSyncIn(context, syncDelayIn(context.disk));
}

/** The tea shop's idle workers do not poll, so they must hear of each new job, whoever has queued it. */
function announceReceipts({ words: [command = "", key, ...jobs] }: RedisRequest, context: TaskContext): void {
  if (/^[lr]push$/i.test(command) && key === "receipts") tellLedger(context, { kind: "pushed", jobs: jobs.length });
}

const INIT_DIRECTORY = "/docker-entrypoint-initdb.d";

/** Runs the `.sql` files of the image's initialization directory on a new store. */
export function runInitScripts(
  store: DatabaseStore,
  { isMysql, user, database: initialDatabase }: Omit<SqlRequest, "text"> & { readonly isMysql: boolean },
  { disk }: TaskContext,
): { readonly store: DatabaseStore; readonly log: readonly string[] } {
  const data = new Map(store);
  const log: string[] = [];
  for (const name of namesIn(disk, INIT_DIRECTORY).filter((file) => !file.startsWith("."))) {
    const path = `${INIT_DIRECTORY}/${name}`;
    const script = name.endsWith(".sql") ? fileAt(disk, path)?.text : undefined;
    log.push(
      script === undefined ? `workbook: not simulated: ${path} did not run` : `docker-entrypoint.sh: running ${path}`,
    );
    let database = initialDatabase;
    for (const text of splitStatements(`${script ?? ""}\n;`).complete) {
      const reply = executeSql(data, isMysql, { text, user, database });
      if ("database" in reply) database = reply.database;
      if ("notSimulated" in reply || "error" in reply)
        log.push(
          `workbook: not simulated: skipped ${text.replaceAll(/\s+/g, " ")}${"error" in reply ? ` (${reply.error})` : ""}`,
        );
    }
  }
  return { store: data, log };
}
