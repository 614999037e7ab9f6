// The shop's use of PostgreSQL and Redis, at both ends. Follows postgres.js, redis.js and orders.js.
// Each real call opens a connection, logs in and sends one request. Here all of that is one exchange, a session,
// because every exchange costs steps.
import type { Answer } from "../../../network/stack/exchange.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { conditionAt } from "../../os/processes/server.ts";
import type { ServerTask, TaskContext } from "../../os/processes/task.ts";
import { liveDatabase } from "../databases/live-settings.ts";
import { loginProblem } from "../databases/psql.ts";
import { authenticationProblem, type RedisReply } from "../databases/redis.ts";
import { serveDatabase } from "../databases/serve.ts";
import type { Value } from "../databases/sql-parse.ts";
import type { SqlReply } from "../databases/sql.ts";
import { parseStore } from "../databases/store.ts";
import { type Failure, send } from "./network.ts";
import { log, type ShopProcess } from "./process.ts";
import { releaseOf, settingOf } from "./settings.ts";

interface Session {
  readonly session: "postgres" | "redis-server";
  readonly login: {
    readonly user: string;
    readonly database: string;
    readonly password: string | undefined;
  };
  /** The real program sends only the first. A second one looks at the data, for the ledger. */
  readonly requests: readonly object[];
}

const TIMEOUT_MILLIS = 2000;

export function serveSession(
  server: ServerTask,
  { body, client }: Readonly<Record<"body" | "client", string>>,
  context: TaskContext,
): Answer {
  const { session, login, requests } = JSON.parse(body) as Session;
  const { database: configured, latencyMillis } = server.program;
  const database = configured && liveDatabase(configured, context.disk);
  if (conditionAt(server, context.now) === "hung") return { kind: "silent" };
  const accepted = { kind: "accepted", latencyMillis: latencyMillis + server.slownessMillis } as const;
  if (database?.server !== session) return accepted;
  const loginFailure = (): string | undefined => {
    if (session === "redis-server")
      return login.password === undefined ? undefined : authenticationProblem(database.settings, login.password);
    const store = parseStore(fileAt(context.disk, database.path)?.text ?? "");
    return loginProblem({ store, isLocal: client.startsWith("127.") }, login)?.replace("FATAL:  ", "");
  };
  const error = loginFailure();
  const replies =
    error === undefined
      ? requests.map((request) => serveDatabase(database, JSON.stringify({ ...login, ...request }), context))
      : [JSON.stringify({ error })];
  return { ...accepted, reply: `[${replies.join()}]` };
}

/** Returns the replies, unless the first is an error. */
function exchange<Reply>(process: ShopProcess, address: string, session: Session): readonly Reply[] | Failure {
  const [host, port = session.session === "postgres" ? 5432 : 6379] = address.split(":");
  const request = { kind: "tcp", port: Number(port), isDatabaseClient: true, body: JSON.stringify(session) } as const;
  const response = send(process, host, request, TIMEOUT_MILLIS);
  if ("error" in response) return { error: `${address}: ${response.error}` };
  if (response.kind !== "accepted" || response.reply === undefined) return { error: `${address}: unexpected reply` };
  const replies = JSON.parse(response.reply) as readonly Reply[];
  const { error, notSimulated } = Object(replies[0]) as { readonly error?: string; readonly notSimulated?: string };
  if (notSimulated !== undefined) return { error: `${address}: not simulated: ${notSimulated}` };
  return error === undefined ? replies : { error: `${address}: ${error}` };
}

export function redis(
  process: ShopProcess,
  ...commands: readonly (readonly string[])[]
): readonly RedisReply[] | Failure {
  return redisAt(process, settingOf(process.context, "REDIS_HOST") ?? "", commands);
}

export function redisAt(
  process: ShopProcess,
  address: string,
  commands: readonly (readonly string[])[],
): readonly RedisReply[] | Failure {
  const login = { user: "", database: "", password: settingOf(process.context, "REDIS_PASSWORD") };
  const requests = commands.map((words) => ({ words }));
  return exchange(process, address, { session: "redis-server", login, requests });
}

function postgres(process: ShopProcess, statements: readonly string[]): readonly SqlReply[] | Failure {
  const read = (name: string): string | undefined => settingOf(process.context, `DATABASE_${name}`);
  const login = { user: read("USER") ?? "shop", database: read("NAME") ?? "shop", password: read("PASSWORD") ?? "" };
  const requests = statements.map((text) => ({ text }));
  return exchange(process, read("HOST") ?? "", { session: "postgres", login, requests });
}

/** Runs statements on the table of orders, and first creates the table if it is missing. */
export function queryOrders(process: ShopProcess, ...statements: readonly string[]): readonly SqlReply[] | Failure {
  const replies = postgres(process, statements);
  if (!("error" in replies) || !replies.error.endsWith(': relation "orders" does not exist')) return replies;
  const gift = releaseOf(process.shop).hasGifts === true ? ", gift text" : "";
  const created = postgres(process, [
    `CREATE TABLE IF NOT EXISTS orders (reference text PRIMARY KEY, tea text, quantity integer${gift})`,
  ]);
  if ("error" in created) return created;
  log(process, "WARN", "the table orders was missing, and is now empty");
  return postgres(process, statements);
}

export function rowsOf(reply: SqlReply | undefined): readonly (readonly Value[])[] {
  return reply !== undefined && "rows" in reply ? reply.rows : [];
}
