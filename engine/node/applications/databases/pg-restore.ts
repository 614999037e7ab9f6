// pg_restore, and createdb and dropdb, which prepare a database for it. After versions 15 and 18.
// Constraints are part of their table here, so a restore that fails counts fewer errors than a real one.
import type { Line } from "../../../foundations/formats/grammar.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { readTar } from "../../../foundations/formats/tar.ts";
import { MISSING } from "../../../foundations/posix/files/files.ts";
import { fail, joinLines, notSimulated, runSynchronously, stdoutResult } from "../../../foundations/posix/tool.ts";
import { filesIn } from "../../os/files/host-files.ts";
import type { AppletCall, AppletResult } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { writeOutput } from "./pg-dump.ts";
import { parseOptions, usageError } from "./pg-options.ts";
import { logIn } from "./psql.ts";
import {
  ARCHIVE_HEAD,
  ARCHIVE_MAGIC,
  copiesAsInserts,
  type Dump,
  isWanted,
  restoreSteps,
  scriptOf,
} from "./sql-dump.ts";
import { replyTo, runScript, runTransaction, type SqlClient, type SqlSession } from "./sql-session.ts";
import { variableOf } from "./store.ts";

const PROGRAM = "pg_restore";

export function pgRestore(call: AppletCall, context: TaskContext): AppletResult {
  const line = parseOptions(PROGRAM, call.words);
  if ("code" in line) return line;
  const { has, value, values } = line;
  const input = usageProblem(line) ?? readInput(line, call, context);
  const archive = typeof input === "string" ? parseArchive(input, line) : input;
  if ("code" in archive) return archive;
  const entries = archive.entries.filter(
    (entry) => isWanted(entry, line) && (!has("t") || values("t").includes(entry.table)),
  );
  const dump = { ...archive, entries };
  if (has("l") || has("f")) {
    const text = has("l") ? tableOfContents(dump) : scriptOf(dump, line);
    return writeOutput(text, { program: PROGRAM, path: value("f") ?? "-" }, call, context);
  }
  const session = logIn(PROGRAM, { value, operands: [] }, call, context);
  return "code" in session ? session : restore(session, dump, line);
}

function error(message: string): AppletResult {
  return fail(`${PROGRAM}: error: ${message}`);
}

function usageProblem({ has, value, operands }: Line): AppletResult | undefined {
  if (!["d", "f", "l"].some(has)) return error("one of -d/--dbname and -f/--file must be specified");
  if (has("d") && has("f"))
    return usageError(PROGRAM, "error: options -d/--dbname and -f/--file cannot be used together");
  const format = value("F") ?? "c";
  if (!/^[cdt]/i.test(format)) return error(`unrecognized archive format "${format}"; please specify "c", "d", or "t"`);
  const isParallel = has("d") && Number(value("j")) > 1;
  return isParallel && operands.length === 0
    ? error("parallel restore from standard input is not supported")
    : undefined;
}

function readInput({ operands: [word = ""] }: Line, call: AppletCall, context: TaskContext): string | AppletResult {
  if (word === "" || word === "/dev/stdin") return call.stdin;
  const files = filesIn(context);
  const path = absolutePath(call.workingDirectory, word);
  const isDirectory = runSynchronously(files.kind(path)) === "directory";
  const text = runSynchronously(files.read(isDirectory ? `${path}/toc.dat` : path));
  if (text !== undefined) return text;
  return isDirectory
    ? error(`directory "${word}" does not appear to be a valid archive ("toc.dat" does not exist)`)
    : error(`could not open input file "${word}": ${files.readProblem?.(path) ?? MISSING}`);
}

function parseArchive(file: string, { has, value }: Line): Dump | AppletResult {
  const isTar = file.startsWith("toc.dat\0") && !/^c/i.test(value("F") ?? "");
  if (isTar && Number(value("j")) > 1) return error("parallel restore is not supported with this archive file format");
  const text = isTar ? (readTar(file).entries[0]?.text ?? "") : file;
  if (text.startsWith(ARCHIVE_HEAD))
    return parseDump(text.slice(ARCHIVE_HEAD.length)) ?? error("could not read from input file: end of file");
  if (text.startsWith(ARCHIVE_MAGIC)) return notSimulated(PROGRAM, "an archive that a real pg_dump has written");
  if (has("F")) return error("did not find magic string in file header");
  if (text.length < ARCHIVE_MAGIC.length) return error(`input file is too short (read ${text.length}, expected 5)`);
  return text.startsWith("--\n-- PostgreSQL database dump")
    ? error("input file appears to be a text format dump. Please use psql.")
    : error("input file does not appear to be a valid archive");
}

/** Undefined if the archive is cut off or damaged. */
function parseDump(json: string): Dump | undefined {
  try {
    const dump = JSON.parse(json) as Dump;
    const fields: readonly unknown[] = [
      dump.database,
      ...dump.entries.flatMap(({ kind, table, sql }) => [kind, table, sql]),
    ];
    return fields.every((field) => typeof field === "string") ? dump : undefined;
  } catch {
    return undefined;
  }
}

function tableOfContents({ database, entries }: Dump): string {
  return joinLines([
    `;\n;     dbname: ${database}`,
    "; workbook: not simulated: the rest of this header, object IDs, owners and constraints",
    ";\n; Selected TOC Entries:\n;",
    ...entries.map(({ kind, table }, at) => `${at + 1}; 0 0 ${kind} public ${table} -`),
  ]);
}

function restore(session: SqlSession, dump: Dump, line: Line): AppletResult {
  const steps = restoreSteps(dump, line).map((step) => ({ ...step, script: copiesAsInserts(step.sql).script }));
  const verbose = (text: string): string => (line.has("v") ? `${PROGRAM}: ${text}\n` : "");
  let errors = 0;
  const show: SqlClient["show"] = (reply, statement) => {
    const { sql = "", progress = "" } = steps.find(({ script }) => script.startsWith(statement)) ?? {};
    if (!("error" in reply)) return { ...stdoutResult(""), stderr: verbose(progress) };
    errors += 1;
    const [, copied] = /^COPY public\.(\S+)/.exec(sql) ?? [];
    const message =
      copied === undefined
        ? `could not execute query: ERROR:  ${reply.error}\nCommand was: ${sql.trimEnd()}`
        : `COPY failed for table "${copied}": ERROR:  ${reply.error}`;
    return fail(`${verbose(progress)}${PROGRAM}: error: ${message}`);
  };
  const stopsAtError = line.has("e") || line.has("1");
  const client = { ...session, show, stopsAtError, prompt: () => "" };
  const result = (line.has("1") ? runTransaction : runScript)(client, `${steps.map(({ script }) => script).join("")};`);
  const warning = errors > 0 && !stopsAtError ? `${PROGRAM}: warning: errors ignored on restore: ${errors}\n` : "";
  return { ...result, stderr: verbose("connecting to database for restore") + result.stderr + warning };
}

export function createDb(call: AppletCall, context: TaskContext): AppletResult {
  const line = parseOptions("createdb", call.words);
  if ("code" in line) return line;
  const session = maintenanceSession("createdb", line, call, context);
  if ("code" in session) return session;
  if ((line.value("O") ?? session.user) !== session.user) return notSimulated("createdb", "another owner");
  if (!/^template[01]$/.test(line.value("T") ?? "template1")) return notSimulated("createdb", "copying a database");
  const name = line.operands[0] ?? variableOf(call, "PGDATABASE") ?? session.user;
  return changeDatabase(session, `CREATE DATABASE "${name}"`, "creation");
}

export function dropDb(call: AppletCall, context: TaskContext): AppletResult {
  const line = parseOptions("dropdb", call.words);
  if ("code" in line) return line;
  const [name] = line.operands;
  if (name === undefined) return usageError("dropdb", "error: missing required argument database name");
  if (name === "postgres" && !line.has("maintenance-db")) return notSimulated("dropdb", "connecting to template1");
  const session = maintenanceSession("dropdb", line, call, context);
  if ("code" in session) return session;
  if (line.has("if-exists") && !session.connection.store.has(`database ${name}`))
    return fail(`NOTICE:  database "${name}" does not exist, skipping`, 0);
  return changeDatabase(session, `DROP DATABASE "${name}"`, "removal");
}

function maintenanceSession(
  program: string,
  { value }: Line,
  call: AppletCall,
  context: TaskContext,
): SqlSession | AppletResult {
  return logIn(program, { value, operands: [value("maintenance-db") ?? "postgres"] }, call, context);
}

function changeDatabase(session: SqlSession, sql: string, change: "creation" | "removal"): AppletResult {
  const reply = replyTo(session, sql);
  if ("notSimulated" in reply) return notSimulated(session.program, reply.notSimulated);
  return "error" in reply
    ? fail(`${session.program}: error: database ${change} failed: ERROR:  ${reply.error}`)
    : stdoutResult("");
}
