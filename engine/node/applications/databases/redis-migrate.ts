// MIGRATE, which copies or moves keys to another Redis server. Source of the replies: Redis 8.8.
import { fileAt } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { connect } from "./connection.ts";
import { type Database, isReadOnly } from "./live-settings.ts";
import { authenticationProblem, READ_ONLY, type RedisReply } from "./redis.ts";
import { parseStore, saveStore } from "./store.ts";

const OPTIONS = /^(?:copy |replace |auth \S+ )*$/i;

/** `HOST PORT KEY|"" 0 TIMEOUT [COPY] [REPLACE] [AUTH PASSWORD] [KEYS KEY...]`. Undefined for any other form. */
export function migrate(args: readonly string[], database: Database, context: TaskContext): RedisReply | undefined {
  const [host = "", port = "", key = "", number, timeout = "", ...rest] = args;
  const keysAt = rest.findIndex((word) => /^keys$/i.test(word));
  const options = keysAt < 0 ? rest : rest.slice(0, keysAt);
  const isKnown = OPTIONS.test(options.map((word) => `${word} `).join("")) && (key === "") === keysAt >= 0;
  if (!isKnown || number !== "0" || !/^\d+ \d+$/.test(`${port} ${timeout}`)) return undefined;
  if (isReadOnly(database.settings)) return { error: READ_ONLY };
  const indexOf = (option: string): number => options.findIndex((word) => word.toLowerCase() === option);
  const data = parseStore(fileAt(context.disk, database.path)?.text ?? "");
  const wanted = new Set(keysAt < 0 ? [key] : rest.slice(keysAt + 1));
  const entries = [...data].filter(([name]) => wanted.has(name));
  if (entries.length === 0) return { status: "NOKEY" };
  const target = connect(host, Number(port), context);
  if (typeof target === "string") return { error: "IOERR error or timeout writing to target instance" };
  if (target.server !== "redis-server") return undefined;
  const password = indexOf("auth") < 0 ? undefined : options[indexOf("auth") + 1];
  const refusal = password === undefined ? undefined : authenticationProblem(target.settings, password);
  if (refusal !== undefined) return targetError(refusal);
  const fresh = entries.filter(([name]) => indexOf("replace") >= 0 || !target.store.has(name));
  const request = { words: ["mset", ...fresh.flat()], password, source: context.inside?.ip };
  const reply = fresh.length === 0 ? null : target.send<RedisReply>(request);
  if (reply === undefined) return { error: "IOERR error or timeout reading to target instance" };
  if (reply instanceof Object && "notSimulated" in reply) return reply;
  if (reply instanceof Object && "error" in reply)
    return reply.error.startsWith("IOERR") ? reply : targetError(reply.error);
  const moved = new Set(indexOf("copy") < 0 ? fresh.map(([name]) => name) : []);
  if (moved.size > 0) saveStore(context, database.path, new Map([...data].filter(([name]) => !moved.has(name))));
  return fresh.length < entries.length ? targetError("BUSYKEY Target key name already exists.") : { status: "OK" };
}

function targetError(error: string): RedisReply {
  return { error: `ERR Target instance replied with error: ${error}` };
}
