// redis-cli: one command, commands from standard input, or an interactive session.
import { type SessionTurn, sessionTrailer, splitSessionArgument } from "../../../foundations/formats/client-session.ts";
import { optionsOf } from "../../../foundations/posix/options.ts";
import { fail, linesOf, notSimulated, stdoutResult } from "../../../foundations/posix/tool.ts";
import type { AppletCall, AppletResult } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { connect, type Connection } from "./connection.ts";
import { authenticationProblem, executeRedis, isAuthenticated, type RedisReply } from "./redis.ts";
import { variableOf } from "./store.ts";

const WARNING = "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";

const OPTIONS = { letters: "h:p:a:WRF", long: { pass: "a", "no-auth-warning": "W", raw: "R", "no-raw": "F" } };

interface Client {
  readonly connection: Connection;
  readonly isFormatted: boolean;
  /** Redis authenticates a connection once. */
  isLoggedIn: boolean;
}

export function redisCli(call: AppletCall, context: TaskContext): AppletResult {
  const { words, turn } = splitSessionArgument(call.words);
  // Options end where the command begins, so that `lrange key 0 -1` keeps its arguments.
  const end = words.findIndex(
    (word, at) => at > 0 && !word.startsWith("-") && !/^(?:-[hpa]|--pass)$/.test(words[at - 1] ?? ""),
  );
  const command = end < 0 ? [] : words.slice(end);
  const { unknown, value, has } = optionsOf(end < 0 ? words : words.slice(0, end), OPTIONS);
  if (unknown !== undefined) return notSimulated("redis-cli", unknown);
  const server = reach(value("h") ?? "127.0.0.1", value("p") ?? "6379", context);
  if ("code" in server) return server;
  const { connection, address } = server;
  if (connection.server !== "redis-server") return notSimulated("redis-cli", "a server that is not the redis image");
  const password = value("a") ?? variableOf(call, "REDISCLI_AUTH");
  const isLoggedIn = isAuthenticated(connection.settings, { password });
  const client = { connection, isLoggedIn, isFormatted: has("F") || (turn !== undefined && !has("R")) };
  const notes = turn?.line === undefined ? startupWarnings(connection, password, has("a") && !has("W")) : "";
  const printed = command.length > 0 ? run(client, command) : runFromInput(client, { call, turn }, `${address}> `);
  return { ...printed, stderr: notes + printed.stderr };
}

function reach(
  host: string,
  portText: string,
  context: TaskContext,
): { readonly connection: Connection; readonly address: string } | AppletResult {
  // redis-cli reads the port with atoi(3). Only on the loopback address is port 0 certain to be refused.
  const port = Number.parseInt(portText, 10) || 0;
  if (port === 0 && !["127.0.0.1", "localhost"].includes(host))
    return notSimulated("redis-cli", `a connection to port 0, which is how redis-cli reads "${portText}"`, {
      instead: "the port must be a number",
    });
  const address = `${host}:${port}`;
  const connection = connect(host, port, context);
  return typeof connection === "string"
    ? fail(`Could not connect to Redis at ${address}: ${connection}`)
    : { connection, address };
}

function startupWarnings(connection: Connection, password: string | undefined, isWarned: boolean): string {
  const problem = password === undefined ? undefined : authenticationProblem(connection.settings, password);
  return (isWarned ? WARNING : "") + (problem === undefined ? "" : `AUTH failed: ${problem}\n`);
}

function runFromInput(
  client: Client,
  { call, turn }: { readonly call: AppletCall; readonly turn: SessionTurn | undefined },
  prompt: string,
): AppletResult {
  const input = turn === undefined ? call.stdin : (turn.line ?? "");
  if (turn === undefined && input === "")
    return notSimulated("redis-cli", "a session here; type redis-cli on a line of its own, or add a command");
  client.isLoggedIn ||= turn?.state.login !== undefined;
  const commands = linesOf(input)
    .map(splitArguments)
    .filter((words) => words.length > 0);
  const exit = commands.findIndex(([name = ""]) => /^(?:exit|quit)$/i.test(name));
  const results = (exit < 0 ? commands : commands.slice(0, exit)).map((words) => run(client, words));
  const state = client.isLoggedIn ? { login: "accepted" } : {};
  const trailer = turn === undefined || exit >= 0 ? "" : sessionTrailer({ prompt, state });
  return {
    code: turn === undefined && results.some(({ code }) => code !== 0) ? 1 : 0,
    stdout: results.map(({ stdout }) => stdout).join("") + trailer,
    stderr: results.map(({ stderr }) => stderr).join(""),
  };
}

function splitArguments(line: string): readonly string[] {
  return [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|\S+/g)].map(
    ([word, double, single]) => double?.replaceAll(/\\(["\\])/g, "$1") ?? single ?? word,
  );
}

function run(client: Client, words: readonly string[]): AppletResult {
  const reply = replyTo(client, words);
  if (reply === undefined) return fail("Error: Server closed the connection");
  if (reply instanceof Object && "notSimulated" in reply) return notSimulated("redis-cli", reply.notSimulated);
  return stdoutResult(client.isFormatted ? `${formatForTerminal(reply)}\n` : formatRaw(reply));
}

function replyTo(client: Client, words: readonly string[]): RedisReply | undefined {
  const { connection, isLoggedIn } = client;
  const name = words[0]?.toLowerCase();
  const request = { words, isLoggedIn };
  // Probes send PING, which needs no step of the server.
  const reply =
    name === "ping" ? executeRedis(new Map(), connection.settings, request) : connection.send<RedisReply>(request);
  client.isLoggedIn ||= name === "auth" && reply instanceof Object && "status" in reply;
  return reply;
}

type PrintableReply = Exclude<RedisReply, { readonly notSimulated: string }>;

function formatRaw(reply: PrintableReply): string {
  if (!(reply instanceof Object)) return `${reply ?? ""}\n`;
  if ("verbatim" in reply) return reply.verbatim;
  if ("error" in reply) return `${reply.error}\n\n`;
  return "status" in reply ? `${reply.status}\n` : reply.map(formatRaw).join("") || "\n";
}

function formatForTerminal(reply: PrintableReply): string {
  if (reply === null) return "(nil)";
  if (typeof reply === "number") return `(integer) ${reply}`;
  if (typeof reply === "string") return JSON.stringify(reply);
  if ("verbatim" in reply) return reply.verbatim.slice(0, -1);
  if ("error" in reply) return `(error) ${reply.error}`;
  if ("status" in reply) return reply.status;
  const width = String(reply.length).length;
  const itemOf = (item: PrintableReply, at: number): string =>
    `${String(at + 1).padStart(width)}) ${formatForTerminal(item).replaceAll("\n", "\n".padEnd(width + 3))}`;
  return reply.map(itemOf).join("\n") || "(empty array)";
}
