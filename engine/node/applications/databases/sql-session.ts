// What the mysql and psql clients share: running statements from an argument, from standard input, or from a terminal.
import { notSimulated } from "../../../foundations/posix/tool.ts";
import { type SessionTurn, sessionTrailer } from "../../../foundations/formats/client-session.ts";
import type { AppletResult } from "../../os/processes/applet-call.ts";
import { type Connection } from "./connection.ts";
import { splitStatements } from "./sql-parse.ts";
import { executeSql, type SqlReply, type SqlRequest } from "./sql.ts";

export type PrintableSqlReply = Exclude<SqlReply, { readonly notSimulated: string }>;

export interface SqlSession {
  readonly program: string;
  readonly connection: Connection;
  readonly user: string;
  readonly password: string | undefined;
  database: string;
}

export interface SqlClient extends SqlSession {
  readonly show: (reply: PrintableSqlReply, statement: string) => AppletResult;
  readonly prompt: (database: string, isContinued: boolean) => string;
  readonly stopsAtError: boolean;
}

/** Probes send `SELECT 1`, and a login selects a database. Neither needs a step of the server. */
export function replyTo({ connection, user, database }: SqlSession, text: string, isLogin = false): SqlReply {
  const request = { text, user, database };
  if (isLogin || /^select 1$/i.test(text))
    return executeSql(new Map(connection.store), connection.server === "mysqld", request);
  return (
    connection.send<SqlReply>(request) ?? { code: "2013 (HY000)", error: "Lost connection to server during query" }
  );
}

export function runStatements(client: SqlClient, statements: readonly string[]): AppletResult {
  let all: AppletResult = { code: 0, stdout: "", stderr: "" };
  for (const text of statements) {
    const reply = replyTo(client, text);
    if ("database" in reply) client.database = reply.database;
    const printed =
      "notSimulated" in reply ? notSimulated(client.program, reply.notSimulated) : client.show(reply, text);
    all = { code: all.code || printed.code, stdout: all.stdout + printed.stdout, stderr: all.stderr + printed.stderr };
    if (printed.code !== 0 && client.stopsAtError) break;
  }
  return all;
}

export function runScript(client: SqlClient, script: string): AppletResult {
  if (script === "")
    return notSimulated(client.program, `a session here; type ${client.program} on a line of its own, or give it SQL`);
  return runStatements(client, splitStatements(`${script}\n;`).complete);
}

const ABORTED = "current transaction is aborted, commands ignored until end of transaction block";

/** All statements or none, as in PostgreSQL. The server has no transactions, so the script is first tried on a copy of its data. */
export function runTransaction(client: SqlClient, script: string): AppletResult {
  const copy = new Map(client.connection.store);
  const replies: SqlReply[] = [];
  const hasFailed = (): boolean => replies.some((reply) => "error" in reply || "notSimulated" in reply);
  const send = <Reply>(request: object): Reply => {
    replies.push(hasFailed() ? { code: "25P02", error: ABORTED } : executeSql(copy, false, request as SqlRequest));
    return replies.at(-1) as Reply;
  };
  const trial = runScript({ ...client, connection: { ...client.connection, send } }, script);
  return hasFailed() ? trial : runScript(client, script);
}

/** One typed line. A statement may span several lines. */
export function runTurn(client: SqlClient, { line = "", state: { pending = "" } }: SessionTurn): AppletResult {
  if (/^\s*(?:exit|quit|\\q);?\s*$/i.test(line))
    return { code: 0, stdout: client.program === "psql" ? "" : "Bye\n", stderr: "" };
  const isUse = pending === "" && /^\s*use \S+\s*$/i.test(line);
  const { complete, rest } = splitStatements(`${pending}${line}${isUse ? ";" : ""}\n`);
  const { stdout, stderr } = runStatements(client, complete);
  const { database, password } = client;
  const state = { database, pending: rest, ...(password === undefined ? {} : { password }) };
  return { code: 0, stdout: stdout + sessionTrailer({ prompt: client.prompt(database, rest !== ""), state }), stderr };
}

/** Asks for a password, which the next turn brings as its line. */
export function askPassword(prompt: string): AppletResult {
  return { code: 0, stdout: sessionTrailer({ prompt, state: { awaits: "password" } }), stderr: "" };
}

/** The turn after a password prompt becomes the opening turn of a session that knows the password. */
export function afterPassword(turn: SessionTurn | undefined): SessionTurn | undefined {
  return turn?.state.awaits === undefined ? turn : { state: { password: turn.line ?? "" } };
}
