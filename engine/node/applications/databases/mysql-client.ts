// mysql and mysqladmin, and the same programs under MariaDB's names. Source: mysql client/mysql.cc, client/mysqladmin.cc.
import { type SessionTurn, splitSessionArgument } from "../../../foundations/formats/client-session.ts";
import { type Options, optionsOf } from "../../../foundations/posix/options.ts";
import { fail, joinLines, notSimulated, stdoutResult } from "../../../foundations/posix/tool.ts";
import type { AppletCall, AppletResult } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { connect, type ConnectionProblem } from "./connection.ts";
import {
  afterPassword,
  askPassword,
  replyTo,
  runScript,
  runTurn,
  type PrintableSqlReply,
  type SqlClient,
} from "./sql-session.ts";
import type { Rows } from "./sql.ts";
import { variableOf } from "./store.ts";
import { SOCKET_PATHS } from "./unix-socket.ts";

/** Stands for an option that has only a long name. */
const PROTOCOL = "\u0001";

const OPTIONS = {
  letters: `h:P:u:p:e:D:NsBtT:S:${PROTOCOL}:`,
  long: {
    host: "h",
    port: "P",
    socket: "S",
    protocol: PROTOCOL,
    user: "u",
    password: "p",
    execute: "e",
    database: "D",
    "connect-timeout": "T",
    "skip-column-names": "N",
    silent: "s",
    batch: "B",
    table: "t",
  },
};

const PASSWORD_PROMPT_FLAGS: readonly string[] = ["-p", "--password"];
const WARNING = "[Warning] Using a password on the command line interface can be insecure.\n";

interface Invocation {
  readonly program: string;
  readonly options: Options;
  readonly turn: SessionTurn | undefined;
  readonly call: AppletCall;
}

export function mysqlClient(call: AppletCall, context: TaskContext): AppletResult {
  const { words, turn: rawTurn } = splitSessionArgument(call.words);
  const turn = afterPassword(rawTurn);
  const program = String(words[0]).replace(/.*\//, "");
  if (words.some((word) => PASSWORD_PROMPT_FLAGS.includes(word)) && turn?.state.password === undefined)
    return turn === undefined
      ? notSimulated(program, "a password prompt here; write -pPASSWORD without a space")
      : askPassword("Enter password: ");
  const options = optionsOf(
    words.filter((word) => !PASSWORD_PROMPT_FLAGS.includes(word)),
    OPTIONS,
  );
  if (options.unknown !== undefined) return notSimulated(program, options.unknown);
  const protocol = options.values(PROTOCOL).find((name) => !/^(?:tcp|socket)$/i.test(name));
  if (protocol !== undefined) return notSimulated(program, `--protocol=${protocol}`);
  const printed = connectAndRun({ program, options, turn, call }, context);
  const isWarned = options.has("p") && program.startsWith("mysql") && turn?.line === undefined;
  return isWarned ? { ...printed, stderr: `${program}: ${WARNING}${printed.stderr}` } : printed;
}

function loginOf({ options: { value }, turn, call }: Invocation): Readonly<Record<"user" | "password", string>> {
  return {
    user: value("u") ?? "root",
    password: turn?.state.password ?? value("p") ?? variableOf(call, "MYSQL_PWD") ?? "",
  };
}

function connectAndRun(invocation: Invocation, context: TaskContext): AppletResult {
  const { program, options, call } = invocation;
  const { value, operands } = options;
  const host = value("h") ?? variableOf(call, "MYSQL_HOST") ?? "localhost";
  const port = Number(value("P") ?? 3306);
  // MySQL's client refuses it, and MariaDB's does not.
  if (!Number.isInteger(port)) return notSimulated(program, `the port "${value("P") ?? ""}", which is not a number`);
  const destination = { host, port, socket: socketOf(invocation, host) };
  const connection = reach(destination, context);
  if (typeof connection === "string") return connectionError(program, destination, connection);
  if (connection.server !== "mysqld") return notSimulated(program, "a server that is not the mysql or mariadb image");
  const { user, password } = loginOf(invocation);
  const from = connection.isLocal ? host : (context.inside?.ip ?? "");
  const denial =
    connection.store.get(`user ${user}`) === password
      ? undefined
      : `Access denied for user '${user}'@'${from}' (using password: ${password === "" ? "NO" : "YES"})`;
  if (program.endsWith("admin")) return adminReply(program, { command: operands.join(" "), host, denial });
  return denial === undefined
    ? runAsUser(invocation, { connection, user, password })
    : fail(`ERROR 1045 (28000): ${denial}`);
}

/** `localhost` means the Unix socket, which leads to the server whatever its port is. Undefined for TCP. */
function socketOf({ program, options }: Invocation, host: string): string | undefined {
  const protocol = program.startsWith("mariadb") ? mariadbProtocolOf(options) : options.value(PROTOCOL);
  const isTcp = host !== "localhost" || protocol?.toLowerCase() === "tcp";
  return isTcp ? undefined : (options.value("S") ?? SOCKET_PATHS.mysqld);
}

/** A port implies TCP and a socket implies its protocol, and the last option wins. Source: MariaDB/server commit f272463b02. */
function mariadbProtocolOf({ given }: Options): string | undefined {
  const [name, value] = given.findLast(([option]) => ["P", "S", PROTOCOL].includes(option)) ?? [];
  if (name === PROTOCOL) return value;
  return name === "P" ? "tcp" : "socket";
}

interface Destination {
  readonly host: string;
  readonly port: number;
  readonly socket: string | undefined;
}

function reach({ host, port, socket }: Destination, context: TaskContext): ReturnType<typeof connect> {
  const serverPort = socket === undefined ? port : context.socketPorts?.("mysqld", socket)[0];
  return serverPort === undefined ? "Connection refused" : connect(host, serverPort, context);
}

function runAsUser(
  { program, options, turn, call }: Invocation,
  login: Pick<SqlClient, "connection" | "user" | "password">,
): AppletResult {
  const script = options.value("e");
  const isSession = turn !== undefined && script === undefined;
  const database = turn?.state.database ?? options.value("D") ?? options.operands[0] ?? "";
  const isBoxed = options.has("t") || (turn !== undefined && !options.has("B") && !options.has("s"));
  const client: SqlClient = {
    ...login,
    program,
    database,
    stopsAtError: !isSession,
    show: (reply) => formatReply(reply, { isSession, isBoxed, isHeaded: !options.has("N") }),
    prompt: (name, isContinued) => {
      if (isContinued) return "    -> ";
      return program === "mysql" ? "mysql> " : `MariaDB [${name || "(none)"}]> `;
    },
  };
  const useReply =
    database === "" || turn?.line !== undefined ? undefined : replyTo(client, `use \`${database}\``, true);
  if (useReply !== undefined && "error" in useReply) return fail(`ERROR ${useReply.code}: ${useReply.error}`);
  return isSession ? runTurn(client, turn) : runScript(client, script ?? call.stdin);
}

type Style = Readonly<Record<"isSession" | "isBoxed" | "isHeaded", boolean>>;

function rowsText(count: number): string {
  return `${count} row${count === 1 ? "" : "s"}`;
}

function formatReply(reply: PrintableSqlReply, style: Style): AppletResult {
  const { isSession } = style;
  if ("error" in reply) return fail(`ERROR ${reply.code}${isSession ? "" : " at line 1"}: ${reply.error}`);
  if ("database" in reply) return stdoutResult(isSession ? "Database changed\n" : "");
  if ("tag" in reply)
    return stdoutResult(isSession ? `Query OK, ${rowsText(reply.count)} affected (0.00 sec)\n\n` : "");
  const { length } = reply.rows;
  const summary = `${length === 0 ? "Empty set" : `${rowsText(length)} in set`} (0.00 sec)\n\n`;
  return stdoutResult((length === 0 ? "" : formatTable(reply, style)) + (isSession ? summary : ""));
}

function formatTable({ columns, rows }: Rows, { isBoxed, isHeaded }: Style): string {
  const all = isHeaded ? [columns, ...rows] : rows;
  if (!isBoxed) return joinLines(all.map((row) => row.map((cell) => cell ?? "NULL").join("\t")));
  const widths = columns.map((_, at) => Math.max(...all.map((row) => String(row[at] ?? "NULL").length)));
  const rule = `+${widths.map((width) => "-".repeat(width + 2)).join("+")}+`;
  const lines = all.map((row) => {
    const cells = row.map((cell, at) =>
      typeof cell === "number" ? String(cell).padStart(widths[at] ?? 0) : (cell ?? "NULL").padEnd(widths[at] ?? 0),
    );
    return `| ${cells.join(" | ")} |`;
  });
  return joinLines([rule, ...(isHeaded ? lines.toSpliced(1, 0, rule) : lines), rule]);
}

function clientErrorOf(
  { host, port, socket }: Destination,
  problem: ConnectionProblem,
): readonly [code: number, message: string] {
  if (socket !== undefined) return [2002, `Can't connect to local MySQL server through socket '${socket}' (2)`];
  if (problem === "Name or service not known") return [2005, `Unknown MySQL server host '${host}' (-2)`];
  return [2003, `Can't connect to MySQL server on '${host}:${port}' (${problem === "Connection refused" ? 111 : 110})`];
}

function connectionError(program: string, destination: Destination, cause: ConnectionProblem): AppletResult {
  const [code, problem] = clientErrorOf(destination, cause);
  if (!program.endsWith("admin")) return fail(`ERROR ${code} (HY000): ${problem}`);
  return fail(`${program}: connect to server at '${destination.host}' failed\nerror: '${problem}'`);
}

/** `ping` exits with 0 even when access is denied, because the server has replied. */
function adminReply(
  program: string,
  { command, host, denial }: { readonly command: string; readonly host: string; readonly denial: string | undefined },
): AppletResult {
  if (command !== "ping") return notSimulated(program, command);
  return denial === undefined
    ? stdoutResult("mysqld is alive\n")
    : fail(`${program}: connect to server at '${host}' failed\nerror: '${denial}'`, 0);
}
