// Models workbook.example/api, the middle tier of the incidents' applications. Each request uses every dependency that
// its environment configures.
// In turn it reads a ConfigMap with its ServiceAccount, calls the cache and the worker, writes to SPOOL_DIR and queries
// the database, and logs the first failure. It listens on LISTEN_ADDRESS and PORT, refuses more than RATE_LIMIT
// requests a second, and logs calls that take SLOW_CALL_MILLIS. HTTP probes do not run this code.
// It also has the optional features of complaints.ts.
import { dateText } from "../../../foundations/formats/date-text.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { executeRedis } from "../databases/redis.ts";
import { executeSql } from "../databases/sql.ts";
import { type DatabaseStore, parseStore, variableOf } from "../databases/store.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { writeFile } from "../../os/files/host-files.ts";
import { openServer } from "../../os/processes/server.ts";
import { type TaskContext, exited, type ServerProgram, type Task } from "../../os/processes/task.ts";
import { resolve } from "../../os/connections/resolver.ts";
import { complaintsOf } from "./complaints.ts";
import { pathOf, type WebRequest, type WebResponse } from "./request.ts";

const REQUIRED_VARIABLES = [
  "DATABASE_HOST",
  "DATABASE_NAME",
  "DATABASE_USER",
  "DATABASE_PASSWORD",
  "SETTINGS_CONFIGMAP",
  "SPOOL_DIR",
];
const PORT_VARIABLES = ["PORT", "DATABASE_PORT", "CACHE_PORT"];
const NUMBER_VARIABLES = ["RATE_LIMIT", "SLOW_CALL_MILLIS"];
const TIMEOUT_MILLIS = 2000;
const SERVICE_ACCOUNT_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";

/** Checks the configuration, and exits with 1 if it is incomplete or invalid. */
export function startApi(program: ServerProgram, pid: number, context: TaskContext): Task {
  const problem = configurationProblem(context);
  if (problem !== undefined) {
    log(context, "fatal", `invalid configuration: ${problem}`);
    return exited(pid, 1);
  }
  const address = variableOf(context, "LISTEN_ADDRESS") ?? "0.0.0.0";
  const isLoopback = address === "localhost" || address.startsWith("127.");
  const ports = program.ports.map((port) => (isLoopback ? { ...port, isLoopback } : port));
  log(
    context,
    "info",
    `starting version ${program.version ?? ""} on ${address}:${ports[0]?.port}; health checks are /healthz and /ready`,
  );
  return openServer({ ...program, ports }, pid, context);
}

function configurationProblem(context: TaskContext): string | undefined {
  const read = (name: string): string | undefined => variableOf(context, name);
  const missing = REQUIRED_VARIABLES.find((name) => read(name) === undefined);
  if (missing !== undefined) return `${missing} is not set`;
  if ((read("CACHE_HOST") ?? read("WORKER_URL")) === undefined) return "neither CACHE_HOST nor WORKER_URL is set";
  const port = PORT_VARIABLES.find((name) => !/^\d{1,5}$/.test(read(name) ?? "1"));
  if (port !== undefined) return `${port} must be a port number, not ${JSON.stringify(read(port))}`;
  const number = NUMBER_VARIABLES.find((name) => !/^\d{1,9}$/.test(read(name) ?? "1"));
  if (number !== undefined) return `${number} must be a whole number, not ${JSON.stringify(read(number))}`;
  const url = read("WORKER_URL");
  return url === undefined || HTTP_URL.test(url)
    ? undefined
    : `WORKER_URL must begin with http://, not ${JSON.stringify(url)}`;
}

export function log(context: TaskContext, level: string, text: string): void {
  const date = dateText("%Y-%m-%dT%TZ", context.epochMillis + context.now);
  context.log.push({ at: context.now, stream: "stderr", text: `${date} ${level.toUpperCase()} ${text}` });
}

/** Fields to add to the response body, or an error to log. */
type FieldsOrError = Readonly<Record<string, unknown>> | string;

/** `GET /api/TABLE` returns the rows of that table. As in production, the cause of an error is only in the log. */
export function api(request: WebRequest, context: TaskContext): WebResponse {
  for (const { level, text } of complaintsOf(context, "before")) log(context, level, text);
  const response = respond(request, context);
  for (const { level, text } of complaintsOf(context, "after")) log(context, level, text);
  return response;
}

function respond(request: WebRequest, context: TaskContext): WebResponse {
  const path = pathOf(request);
  const requestLine = `${request.method ?? "GET"} ${path}`;
  const table = /^GET \/api\/(\w+)$/.exec(requestLine)?.[1];
  if (table === undefined) return { status: 404, body: '{"error":"not found"}\n' };
  const refusal = countRequest(context);
  if (refusal !== undefined) {
    log(context, "error", `${requestLine} 503 ${refusal}`);
    return { status: 503, body: '{"error":"service unavailable"}\n' };
  }
  let body: object = { version: request.version };
  for (const partOf of [readSettings, pingCache, callWorker, writeSpoolFile, () => queryRows(table, context)]) {
    const part = partOf(context);
    if (typeof part === "string") {
      log(context, "error", `${requestLine} 500 ${part}`);
      return { status: 500, body: '{"error":"internal server error"}\n' };
    }
    body = { ...body, ...part };
  }
  log(context, "info", `${requestLine} 200`);
  return { status: 200, body: `${JSON.stringify(body)}\n` };
}

/** With RATE_LIMIT, each replica accepts that many requests in a second. It keeps their times in its spool directory. */
function countRequest(context: TaskContext): string | undefined {
  const limit = variableOf(context, "RATE_LIMIT");
  if (limit === undefined) return undefined;
  const path = `${variableOf(context, "SPOOL_DIR")}/accepted`;
  const now = context.epochMillis + context.now;
  const recent = (fileAt(context.disk, path)?.text ?? "").split("\n").filter((time) => Number(time) > now - 1000);
  if (recent.length >= Number(limit)) return `overloaded: more than RATE_LIMIT=${limit} requests in one second`;
  // The request reports a directory that cannot be written when it gets to its own file.
  writeFile(context, path, `${[...recent, now].join("\n")}\n`);
  return undefined;
}

function sendRequest(host: string, exchange: Exchange, context: TaskContext): Answer | string {
  const found = resolve(host, context);
  if (found.kind !== "address") return `cannot resolve ${host}`;
  const response = context.inside?.fetch(found.ip, exchange, TIMEOUT_MILLIS);
  const endpoint = `${host}:${exchange.port}${found.ip === host ? "" : ` (${found.ip})`}`;
  if (response?.kind === "refused") return `connect to ${endpoint}: connection refused`;
  if (response?.kind === "unreachable") return `connect to ${endpoint}: no route to host`;
  if (response?.kind !== "accepted" && response?.kind !== "http") return `connect to ${endpoint}: timed out`;
  if (response.latencyMillis >= TIMEOUT_MILLIS) return `${endpoint} did not respond within ${TIMEOUT_MILLIS} ms`;
  if (response.latencyMillis >= Number(variableOf(context, "SLOW_CALL_MILLIS") ?? Infinity))
    log(context, "warn", `slow call: ${endpoint} took ${response.latencyMillis} ms`);
  return response;
}

/** Reads a ConfigMap from the API server, with the Pod's ServiceAccount. */
function readSettings(context: TaskContext): FieldsOrError {
  const [token, namespace] = ["token", "namespace"].map(
    (name) => fileAt(context.disk, `${SERVICE_ACCOUNT_PATH}/${name}`)?.text,
  );
  if (token === undefined) return `settings: open ${SERVICE_ACCOUNT_PATH}/token: no such file or directory`;
  const path = `/api/v1/namespaces/${namespace}/configmaps/${variableOf(context, "SETTINGS_CONFIGMAP")}`;
  const exchange = {
    kind: "http",
    port: 443,
    path,
    isTls: true,
    headers: { authorization: `Bearer ${token}` },
  } as const;
  const response = sendRequest(
    variableOf(context, "KUBERNETES_SERVICE_HOST") ?? "kubernetes.default.svc",
    exchange,
    context,
  );
  if (typeof response === "string") return `settings: ${response}`;
  if (response.kind !== "http" || response.body?.startsWith("{") !== true) return "settings: the response is not JSON";
  const { data = {}, message } = JSON.parse(response.body) as { readonly data?: object; readonly message?: string };
  return response.status === 200 ? { settings: data } : `settings: ${message}`;
}

interface Database {
  readonly store: DatabaseStore;
  readonly settings: Readonly<Record<string, string>>;
}

/** The application only reads, so the data that a connection finds when it opens is enough. */
function openDatabase(
  prefix: string,
  [server, defaultPort]: readonly [string, number],
  context: TaskContext,
): Database | string {
  const host = variableOf(context, `${prefix}_HOST`) ?? "";
  const port = Number(variableOf(context, `${prefix}_PORT`) ?? defaultPort);
  const response = sendRequest(host, { kind: "tcp", port, isDatabaseClient: true }, context);
  if (typeof response === "string") return response;
  const view = response.kind === "accepted" ? response.database : undefined;
  return view?.server === server
    ? { store: parseStore(view.text), settings: view.settings }
    : `${host}:${port} speaks another protocol`;
}

function pingCache(context: TaskContext): FieldsOrError {
  if (variableOf(context, "CACHE_HOST") === undefined) return {};
  const found = openDatabase("CACHE", ["redis-server", 6379], context);
  if (typeof found === "string") return `cache: ${found}`;
  const password = variableOf(context, "CACHE_PASSWORD");
  const reply = executeRedis(new Map(found.store), found.settings, { words: ["ping"], password });
  if (!(reply instanceof Object && "error" in reply)) return { cache: "ok" };
  return `cache: ${password === undefined ? reply.error : "WRONGPASS invalid username-password pair or user is disabled."}`;
}

const HTTP_URL = /^http:\/\/([^:/]+)(?::(\d+))?(\/.*)?$/;

function callWorker(context: TaskContext): FieldsOrError {
  const [url, host, port = "80", path = "/"] = HTTP_URL.exec(variableOf(context, "WORKER_URL") ?? "") ?? [];
  if (host === undefined) return {};
  const response = sendRequest(host, { kind: "http", port: Number(port), path, host }, context);
  if (typeof response === "string") return `worker: ${response}`;
  if (response.kind !== "http") return `worker: ${url} does not speak HTTP`;
  return response.status === 200 ? { worker: response.body?.trim() } : `worker: GET ${url} returned ${response.status}`;
}

function writeSpoolFile(context: TaskContext): FieldsOrError {
  const directory = variableOf(context, "SPOOL_DIR") ?? "";
  const problem = writeFile(context, `${directory}/last-request`, "");
  return problem === undefined ? {} : `spool: cannot write ${directory}/last-request: ${problem}`;
}

function queryRows(table: string, context: TaskContext): FieldsOrError {
  const found = openDatabase("DATABASE", ["postgres", 5432], context);
  if (typeof found === "string") return `database: ${found}`;
  const [user = "", password, name = ""] = ["USER", "PASSWORD", "NAME"].map((suffix) =>
    variableOf(context, `DATABASE_${suffix}`),
  );
  if (![password, ""].includes(found.store.get(`user ${user}`)))
    return `database: FATAL: password authentication failed for user "${user}"`;
  if (!found.store.has(`database ${name}`)) return `database: FATAL: database "${name}" does not exist`;
  const reply = executeSql(new Map(found.store), false, { text: `SELECT * FROM ${table}`, user, database: name });
  if (!("rows" in reply)) return `database: ERROR: ${"error" in reply ? reply.error : "no rows"}`;
  return { [table]: reply.rows.map((row) => Object.fromEntries(reply.columns.map((column, at) => [column, row[at]]))) };
}
