// MIGRATE, which copies or moves keys to another Redis server. Source of the replies: Redis 8.8.
import { fileAt } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { connect, type Connection } from "./connection.ts";
import { type Database, isReadOnly } from "./live-settings.ts";
import { authenticationProblem, READ_ONLY, type RedisReply } from "./redis.ts";
import { type DatabaseStore, parseStore, saveStore } from "./store.ts";

const OPTIONS = /^(?:copy |replace |auth \S+ )*$/i;

interface Migration {
  readonly host: string;
  readonly port: number;
  readonly keys: ReadonlySet<string>;
  readonly copies: boolean;
  readonly replaces: boolean;
  readonly password: string | undefined;
}

/** `HOST PORT KEY|"" 0 TIMEOUT [COPY] [REPLACE] [AUTH PASSWORD] [KEYS KEY...]`. Undefined for any other form. */
function parseMigration(args: readonly string[]): Migration | undefined {
  const [host = "", port = "", key = "", number, timeout = "", ...rest] = args;
  const keysAt = rest.findIndex((word) => /^keys$/i.test(word));
  const hasList = keysAt >= 0;
  const options = hasList ? rest.slice(0, keysAt) : rest;
  const isKnown = OPTIONS.test(options.map((word) => `${word} `).join("")) && (key === "") === hasList;
  if (!isKnown || number !== "0" || !/^\d+ \d+$/.test(`${port} ${timeout}`)) return undefined;
  const names = options.map((word) => word.toLowerCase());
  return {
    host,
    port: Number(port),
    keys: new Set(hasList ? rest.slice(keysAt + 1) : [key]),
    copies: names.includes("copy"),
    replaces: names.includes("replace"),
    password: names.includes("auth") ? options[names.indexOf("auth") + 1] : undefined,
  };
}

export function migrate(args: readonly string[], database: Database, context: TaskContext): RedisReply | undefined {
  const migration = parseMigration(args);
  if (migration === undefined) return undefined;
  if (isReadOnly(database.settings)) return { error: READ_ONLY };
  const data = parseStore(fileAt(context.disk, database.path)?.text ?? "");
  const entries = [...data].filter(([name]) => migration.keys.has(name));
  if (entries.length === 0) return { status: "NOKEY" };
  const target = connect(migration.host, migration.port, context);
  if (typeof target === "string") return { error: "IOERR error or timeout writing to target instance" };
  if (target.server !== "redis-server") return undefined;
  const fresh = new Map(entries.filter(([name]) => migration.replaces || !target.store.has(name)));
  const failure = sendKeys(target, fresh, migration, context);
  if (failure !== undefined) return failure;
  if (!migration.copies) saveStore(context, database.path, new Map([...data].filter(([name]) => !fresh.has(name))));
  return fresh.size < entries.length ? targetError("BUSYKEY Target key name already exists.") : { status: "OK" };
}

/** Returns the reply for a failure. */
function sendKeys(
  target: Connection,
  entries: DatabaseStore,
  { password }: Migration,
  { inside }: TaskContext,
): RedisReply | undefined {
  const refusal = password === undefined ? undefined : authenticationProblem(target.settings, password);
  if (refusal !== undefined) return targetError(refusal);
  const words = entries.size === 0 ? ["ping"] : ["mset", ...[...entries].flat()];
  const reply = target.send<RedisReply>({ words, password, source: inside?.ip });
  if (!(reply instanceof Object)) return { error: "IOERR error or timeout reading to target instance" };
  if ("error" in reply) return reply.error.startsWith("IOERR") ? reply : targetError(reply.error);
  return "notSimulated" in reply ? reply : undefined;
}

function targetError(error: string): RedisReply {
  return { error: `ERR Target instance replied with error: ${error}` };
}
