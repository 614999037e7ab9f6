// After pg_dump 15 and 18. Not simulated: the contents of an archive, which is neither binary nor compressed.
import type { Line } from "../../../foundations/formats/grammar.ts";
import { gzipFile } from "../../../foundations/formats/gzip.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { createTar } from "../../../foundations/formats/tar.ts";
import { fail, notSimulated, runSynchronously, stdoutResult } from "../../../foundations/posix/tool.ts";
import { filesIn, writeFile } from "../../os/files/host-files.ts";
import type { AppletCall, AppletResult } from "../../os/processes/applet-call.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { parseOptions } from "./pg-options.ts";
import { logIn } from "./psql.ts";
import { ARCHIVE_HEAD, type Dump, entriesOf, isWanted, scriptOf } from "./sql-dump.ts";
import type { SqlSession } from "./sql-session.ts";
import type { Table } from "./sql.ts";

const FORMATS = ["plain", "custom", "directory", "tar"] as const;

interface Output {
  readonly format: (typeof FORMATS)[number];
  /** The level of gzip, or 0 for none. */
  readonly level: number;
}

export function pgDump(call: AppletCall, context: TaskContext): AppletResult {
  const line = parseOptions("pg_dump", call.words);
  if ("code" in line) return line;
  const output = outputOf(line);
  if ("code" in output) return output;
  const path = line.value("f") ?? "-";
  const target = { program: "pg_dump", path: output.format === "directory" ? `${path}/toc.dat` : path };
  // An archive is opened before the login, so a failed run empties an earlier backup of the same name.
  const opened = output.format === "directory" ? makeDirectory(path, call, context) : stdoutResult("");
  const emptied = ["custom", "tar"].includes(output.format) ? writeOutput("", target, call, context) : opened;
  if (emptied.code !== 0) return emptied;
  const session = logIn("pg_dump", line, call, context);
  const dump = "code" in session ? session : dumpOf(session, line);
  if ("code" in dump) return dump;
  const result = writeOutput(encode(dump, line, output, context), target, call, context);
  const dumped = line.has("v") ? dump.entries.filter(({ kind }) => kind === "TABLE DATA") : [];
  const progress = dumped.map(({ table }) => `pg_dump: dumping contents of table "public.${table}"\n`);
  return { ...result, stderr: progress.join("") + result.stderr };
}

function error(message: string): AppletResult {
  return fail(`pg_dump: error: ${message}`);
}

function outputOf({ has, value }: Line): Output | AppletResult {
  const name = value("F") ?? "plain";
  const format = FORMATS.find((known) => [known, known[0]].includes(name.toLowerCase()));
  if (format === undefined) return error(`invalid output format "${name}" specified`);
  const compression = value("Z") ?? "0";
  const level = levelOf(compression, format);
  if (level === undefined)
    return notSimulated("pg_dump", `the compression ${compression}`, { instead: "use a level from 0 to 9" });
  if (format === "tar" && level > 0) return error("compression is not supported by tar archive format");
  if (format !== "directory" && Number(value("j")) > 1)
    return error("parallel backup only supported by the directory format");
  return format === "directory" && !has("f") ? error("no output directory specified") : { format, level };
}

function levelOf(compression: string, format: Output["format"]): number | undefined {
  if (compression === "none") return 0;
  // Only pg_restore reads an archive, so its method makes no difference.
  const method = format === "plain" ? compression : compression.replace(/^(?:lz4|zstd)/, "gzip");
  if (method === "gzip") return 6;
  return /^(?:\d|gzip:(?:level=)?[1-9])$/.test(method) ? Number(method.at(-1)) : undefined;
}

function dumpOf({ connection: { store }, database }: SqlSession, line: Line): Dump | AppletResult {
  const namesOf = (option: string): readonly string[] =>
    line.values(option).map((name) => name.replace(/^public\./, ""));
  const included = namesOf("t");
  const excluded = namesOf("T");
  if ([...included, ...excluded].some((name) => /\W/.test(name))) return notSimulated("pg_dump", "patterns");
  const prefix = `table ${database}.`;
  const tables = [...store.keys()]
    .flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : []))
    .filter((name) => included.length === 0 || included.includes(name));
  if (included.length > 0 && tables.length === 0) return error("no matching tables were found");
  const entries = tables
    .toSorted()
    .flatMap((name) => entriesOf(name, JSON.parse(store.get(prefix + name) ?? "") as Table))
    .filter((entry) => isWanted(entry, line) && !excluded.includes(entry.table));
  return { database, entries };
}

function encode(dump: Dump, line: Line, { format, level }: Output, { epochMillis, now }: TaskContext): string {
  if (format === "plain") return level === 0 ? scriptOf(dump, line) : gzipFile(scriptOf(dump, line), level);
  const text = `${ARCHIVE_HEAD}${JSON.stringify(dump)}\n`;
  if (format !== "tar") return text;
  return createTar([{ name: "toc.dat", text, isDirectory: false }], Math.floor((epochMillis + now) / 1000));
}

/** An existing directory is accepted if it is empty. */
function makeDirectory(word: string, call: AppletCall, context: TaskContext): AppletResult {
  const files = filesIn(context);
  const path = absolutePath(call.workingDirectory, word);
  const kind = runSynchronously(files.kind(path));
  if (kind === "directory" && runSynchronously(files.names(path)).length === 0) return stdoutResult("");
  const problem = kind === undefined ? runSynchronously(files.change(path, { kind: "directory" })) : "File exists";
  return problem === undefined ? stdoutResult("") : error(`could not create directory "${word}": ${problem}`);
}

export function writeOutput(
  text: string,
  { program, path }: Readonly<Record<"program" | "path", string>>,
  call: AppletCall,
  context: TaskContext,
): AppletResult {
  if (path === "-" || path === "/dev/stdout") return stdoutResult(text);
  const problem = writeFile(context, absolutePath(call.workingDirectory, path), text);
  return problem === undefined
    ? stdoutResult("")
    : fail(`${program}: error: could not open output file "${path}": ${problem}`);
}
