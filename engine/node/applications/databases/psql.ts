// psql, pg_isready and the login of PostgreSQL's other clients. Source: postgresql.org, Client Applications.
import { type SessionTurn, splitSessionArgument } from "../../../foundations/formats/client-session.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { type Options, optionsOf } from "../../../foundations/posix/options.ts";
import { fail, joinLines, notSimulated, stdoutResult } from "../../../foundations/posix/tool.ts";
import { fileAt } from "../../os/files/file-system.ts";
import type { AppletCall, AppletResult } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { connect, type Connection, type ConnectionProblem } from "./connection.ts";
import {
  afterPassword,
  askPassword,
  runScript,
  runTransaction,
  runTurn,
  type PrintableSqlReply,
  type SqlClient,
  type SqlSession,
} from "./sql-session.ts";
import { ARCHIVE_MAGIC, copiesAsInserts } from "./sql-dump.ts";
import type { Rows } from "./sql.ts";
import { variableOf } from "./store.ts";
import { SOCKET_PATHS } from "./unix-socket.ts";

const CONNECTION_OPTIONS = { host: "h", port: "p", username: "U", dbname: "d" };

export function pgIsReady(call: AppletCall, context: TaskContext): AppletResult {
  const { value, has, unknown } = optionsOf(call.words, { letters: "h:p:U:d:t:q", long: CONNECTION_OPTIONS });
  if (unknown !== undefined) return { ...notSimulated("pg_isready", unknown), code: 3 };
  const host = (value("h") ?? variableOf(call, "PGHOST")) || SOCKET_PATHS.postgres;
  const port = value("p") || (variableOf(call, "PGPORT") ?? "5432");
  const isUp = portProblem(port) === undefined && typeof reach({ host, port }, context) !== "string";
  const text = `${host}:${port} - ${isUp ? "accepting connections" : "no response"}\n`;
  return stdoutResult(has("q") ? "" : text, isUp ? 0 : 2);
}

function reach({ host, port }: Pick<Login, "host" | "port">, context: TaskContext): Connection | ConnectionProblem {
  if (!host.startsWith("/")) return connect(host, Number(port), context);
  const hasSocket = context.socketPorts?.("postgres", host).includes(Number(port)) === true;
  return hasSocket ? connect("localhost", Number(port), context) : "Connection refused";
}

/** Source: psql 15. */
function portProblem(port: string): string | undefined {
  if (!/^\s*-?\d+\s*$/.test(port)) return `invalid integer value "${port}" for connection option "port"`;
  return Number(port) < 1 || Number(port) > 65_535 ? `invalid port number: "${port}"` : undefined;
}

interface Login {
  /** A host name, or the directory of a Unix socket. */
  readonly host: string;
  readonly port: string;
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string;
}

function loginOf(
  { value, operands }: Pick<Options, "value" | "operands">,
  call: AppletCall,
  turn: SessionTurn | undefined,
): Login {
  const databaseOrUrl = value("d") ?? operands[0];
  // The groups are the user, password, host, port and database.
  const url = /^postgres(?:ql)?:\/\/(?:([^:@]+)(?::([^@]*))?@)?([^:/]+)(?::(\d+))?(?:\/([\w-]+))?/.exec(
    databaseOrUrl ?? "",
  );
  const setting = (letter: string, variable: string, group: number): string | undefined =>
    url?.[group] ?? value(letter) ?? variableOf(call, variable);
  const user = setting("U", "PGUSER", 1) ?? operands[1] ?? "root";
  return {
    host: setting("h", "PGHOST", 3) || SOCKET_PATHS.postgres,
    port: setting("p", "PGPORT", 4) || "5432",
    user,
    password: turn?.state.password ?? setting("", "PGPASSWORD", 2),
    database: turn?.state.database ?? (url === null ? databaseOrUrl : url[5]) ?? variableOf(call, "PGDATABASE") ?? user,
  };
}

const NO_PASSWORD = "fe_sendauth: no password supplied";

const PSQL_OPTIONS = {
  ...CONNECTION_OPTIONS,
  command: "c",
  file: "f",
  list: "l",
  quiet: "q",
  set: "v",
  variable: "v",
  "no-align": "A",
  "no-password": "w",
  "no-psqlrc": "X",
  "single-transaction": "1",
  "tuples-only": "t",
};

/** The group matches if the variable is on. */
const ERROR_STOP = /^ON_ERROR_STOP=(?:(1|on|true|yes)|0|off|false|no)$/;

export function psql(call: AppletCall, context: TaskContext): AppletResult {
  const { words, turn: rawTurn } = splitSessionArgument(call.words);
  const turn = afterPassword(rawTurn);
  const options = optionsOf(words, { letters: "h:p:U:d:c:f:v:wltAqX1", long: PSQL_OPTIONS });
  if (options.unknown !== undefined) return notSimulated("psql", options.unknown);
  const variable = options.values("v").find((setting) => !ERROR_STOP.test(setting));
  if (variable !== undefined) return notSimulated("psql", `the variable ${variable}`);
  const login = loginOf(options, call, turn);
  const invalid = portProblem(login.port);
  if (invalid !== undefined) return fail(`psql: error: ${invalid}`, 2);
  const connection = reach(login, context);
  if (typeof connection === "string") return unreachableError(login, connection);
  if (connection.server !== "postgres") return notSimulated("psql", "a server that is not the postgres image");
  // An open session outlives a change of its password.
  const problem = turn?.line === undefined ? loginProblem(connection, login) : undefined;
  if (problem === NO_PASSWORD && turn !== undefined && !options.has("w"))
    return askPassword(`Password for user ${login.user}: `);
  if (problem !== undefined) return connectionError(login, problem);
  const client: SqlClient = {
    ...login,
    program: "psql",
    connection,
    stopsAtError: options.has("c") || ERROR_STOP.exec(options.values("v").at(-1) ?? "")?.[1] !== undefined,
    show: (reply, statement) => formatReply(reply, { statement, user: login.user, options }),
    prompt: (database, isContinued) => `${database}${isContinued ? "-" : "="}# `,
  };
  return run(client, { options, turn, call }, context);
}

/** Logs in for a program such as pg_dump, or returns its error. */
export function logIn(
  program: string,
  options: Pick<Options, "value" | "operands">,
  call: AppletCall,
  context: TaskContext,
): SqlSession | AppletResult {
  const login = loginOf(options, call, undefined);
  const invalid = portProblem(login.port);
  if (invalid !== undefined) return fail(`${program}: error: ${invalid}`);
  const connection = reach(login, context);
  const renamed = (error: AppletResult): AppletResult => fail(error.stderr.trimEnd().replace("psql", program));
  if (typeof connection === "string") return renamed(unreachableError(login, connection));
  if (connection.server !== "postgres") return notSimulated(program, "a server that is not the postgres image");
  const problem = loginProblem(connection, login);
  return problem === undefined ? { ...login, program, connection } : renamed(connectionError(login, problem));
}

function run(
  client: SqlClient,
  {
    options,
    turn,
    call,
  }: { readonly options: Options; readonly turn: SessionTurn | undefined; readonly call: AppletCall },
  { disk }: TaskContext,
): AppletResult {
  if (options.has("l")) return runScript(client, String.raw`\l`);
  const runAll = options.has("1") ? runTransaction : runScript;
  if (options.has("c")) return runAll(client, options.values("c").join("\n;"));
  const path = options.value("f") ?? "-";
  if (path === "-") return turn === undefined ? runFile(client, call.stdin, runAll) : runTurn(client, turn);
  const file = fileAt(disk, absolutePath(call.workingDirectory, path));
  return file === undefined
    ? fail(`psql: error: ${path}: No such file or directory`)
    : runFile(client, `${file.text};`, runAll);
}

const NOT_A_SCRIPT = `The input is a PostgreSQL custom-format dump.
Use the pg_restore command-line client to restore this dump to a database.\n\n`;

/** An SQL error in a script changes the exit code only with ON_ERROR_STOP. Source: psql, Exit Status. */
function runFile(client: SqlClient, text: string, runAll: typeof runScript): AppletResult {
  if (text.startsWith(ARCHIVE_MAGIC)) return stdoutResult(NOT_A_SCRIPT, 1);
  const { script, inserts } = copiesAsInserts(text);
  const show: SqlClient["show"] = (reply, statement) => {
    if ("error" in reply) return { ...client.show(reply, statement), code: client.stopsAtError ? 3 : 0 };
    const isCopy = "tag" in reply && inserts.has(statement);
    return client.show(isCopy ? { ...reply, tag: `COPY ${reply.count}` } : reply, statement);
  };
  return runAll({ ...client, show }, script);
}

function connectionError({ host, port }: Login, cause: string): AppletResult {
  const server = host.startsWith("/") ? `on socket "${host}/.s.PGSQL.${port}"` : `at "${host}", port ${port}`;
  return fail(`psql: error: connection to server ${server} failed: ${cause}`, 2);
}

function unreachableError(login: Login, cause: ConnectionProblem): AppletResult {
  if (login.host.startsWith("/")) return connectionError(login, "No such file or directory");
  if (cause !== "Name or service not known") return connectionError(login, cause);
  return fail(`psql: error: could not translate host name "${login.host}" to address: ${cause}`, 2);
}

/** The image trusts local connections and asks all others for a password. */
export function loginProblem(
  { store, isLocal }: Pick<Connection, "store" | "isLocal">,
  { user, password, database }: Pick<Login, "user" | "password" | "database">,
): string | undefined {
  const required = store.get(`user ${user}`);
  if (!isLocal && required !== "" && password === undefined) return NO_PASSWORD;
  if (!isLocal && required !== "" && password !== required)
    return `FATAL:  password authentication failed for user "${user}"`;
  if (required === undefined) return `FATAL:  role "${user}" does not exist`;
  return store.has(`database ${database}`) ? undefined : `FATAL:  database "${database}" does not exist`;
}

function formatReply(
  reply: PrintableSqlReply,
  { statement, user, options }: { readonly statement: string; readonly user: string; readonly options: Options },
): AppletResult {
  if ("error" in reply) return fail(`ERROR:  ${reply.error}`);
  if ("database" in reply)
    return stdoutResult(`You are now connected to database "${reply.database}" as user "${user}".\n`);
  if ("tag" in reply) return stdoutResult(options.has("q") ? "" : `${reply.tag}\n`);
  if (statement === String.raw`\dt` && reply.rows.length === 0) return fail("Did not find any relations.", 0);
  if (!statement.startsWith(String.raw`\l`)) return stdoutResult(formatTable(reply, options));
  const { stderr } = notSimulated("psql", "the other columns of this list");
  return { ...stdoutResult(formatTable({ ...reply, columns: ["Name"] }, options)), stderr };
}

function formatTable({ columns, rows }: Rows, { has }: Options): string {
  const footer = has("t") ? [] : [`(${rows.length} row${rows.length === 1 ? "" : "s"})`];
  if (has("A")) return joinLines([...[...(has("t") ? [] : [columns]), ...rows].map((row) => row.join("|")), ...footer]);
  const widths = columns.map((name, at) => Math.max(name.length, ...rows.map((row) => String(row[at] ?? "").length)));
  const width = (at: number): number => widths[at] ?? 0;
  const centered = columns.map((name, at) => ` ${name.padStart((width(at) + name.length) >> 1).padEnd(width(at))} `);
  const head = has("t") ? [] : [centered.join("|"), widths.map((columnWidth) => "-".repeat(columnWidth + 2)).join("+")];
  const lines = rows.map((row) =>
    row
      .map(
        (cell, at) =>
          ` ${typeof cell === "number" ? String(cell).padStart(width(at)) : (cell ?? "").padEnd(width(at))}`,
      )
      .join(" |")
      .trimEnd(),
  );
  return joinLines([...head, ...lines, ...footer, ""]);
}
