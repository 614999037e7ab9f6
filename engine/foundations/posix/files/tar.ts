// After GNU tar 1.34 and BusyBox archival/tar.c. Not simulated: modes and owners in an archive.
import { absolutePath } from "../../formats/path.ts";
import { textOfBytes } from "../../formats/encoding/utf8.ts";
import { gunzipFile, gzipFile } from "../../formats/gzip.ts";
import { createTar, GZIP_MAGIC, readTar, type TarContents, type TarEntry } from "../../formats/tar.ts";
import { joinLines, type HostSteps } from "../tool.ts";
import {
  appendPath,
  reportError,
  fileTool,
  type FileTool,
  makeDirectories,
  pathOf,
  type FileToolContext,
  walk,
} from "./file-tool.ts";
import { MISSING } from "./files.ts";

function* archive(context: FileToolContext): HostSteps<void> {
  const directory = context.value("C") ?? ".";
  if ((yield* context.files.kind(pathOf(context, directory))) !== "directory")
    reportError(
      context,
      `${directory}: Cannot open: ${MISSING}`,
      `can't change directory to '${directory}': ${MISSING}`,
    );
  else if (context.isGnu && ["c", "x", "t"].filter(context.has).length > 1)
    reportError(context, "You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option");
  else if (context.has("c")) yield* create(context, pathOf(context, directory));
  else if (context.has("x") || context.has("t")) yield* read(context, pathOf(context, directory));
  else
    reportError(
      context,
      "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options",
      "give -c, -x or -t",
    );
  if (context.isGnu) context.code *= 2;
}

function* create(context: FileToolContext, workingDirectory: string): HostSteps<void> {
  if (context.operands.length === 0)
    return reportError(context, "Cowardly refusing to create an empty archive", "empty archive");
  const entries: TarEntry[] = [];
  for (const operand of context.operands) {
    const visits = yield* walk({ ...context, workingDirectory }, operand);
    if (visits.length === 0) reportError(context, `${operand}: Cannot stat: ${MISSING}`, `${operand}: ${MISSING}`);
    else if (operand.startsWith("/"))
      context.stderr += `tar: ${context.isGnu ? "Removing leading `/'" : "removing leading '/'"} from member names\n`;
    for (const { word, path, status } of visits) {
      const isDirectory = status.kind === "directory";
      const name = word.replaceAll(/^\/+|\/+$/g, "") + (isDirectory ? "/" : "");
      const text = status.kind === "file" ? ((yield* context.files.read(path)) ?? "") : "";
      const reason = context.files.readProblem?.(path);
      if (reason !== undefined)
        reportError(context, `${word}: Cannot open: ${reason}`, `can't open '${word}': ${reason}`);
      else entries.push({ name, text, isDirectory, ...(status.kind === "link" ? { target: status.target } : {}) });
    }
  }
  if (context.code !== 0)
    reportError(
      context,
      "Exiting with failure status due to previous errors",
      "error exit delayed from previous errors",
    );
  yield* save(context, entries);
}

function* save(context: FileToolContext, entries: readonly TarEntry[]): HostSteps<void> {
  const word = context.value("f") ?? "-";
  const plain = createTar(entries, Math.floor((yield* context.files.now()) / 1000));
  const text = context.has("z") ? gzipFile(plain) : plain;
  if (context.has("v")) context[word === "-" ? "stderr" : "stdout"] += joinLines(entries.map(({ name }) => name));
  if (word === "-") context.stdout = text;
  const problem = word === "-" ? undefined : yield* context.files.change(pathOf(context, word), { kind: "file", text });
  if (problem !== undefined)
    reportError(context, `${word}: Cannot open: ${problem}`, `can't open '${word}': ${problem}`);
}

function* read(context: FileToolContext, directory: string): HostSteps<void> {
  if (context.has("t") && context.has("v")) return reportError(context, "not simulated: long listings; leave out -v");
  const word = context.value("f") ?? "-";
  const text = word === "-" ? yield* context.input() : yield* context.files.read(pathOf(context, word));
  if (text === undefined)
    return reportError(context, `${word}: Cannot open: ${MISSING}`, `can't open '${word}': ${MISSING}`);
  const contents = contentsOf(context, text);
  if (contents === undefined) return;
  const { entries: all, specialFiles, damage } = contents;
  const selects = (member: string, { name }: TarEntry): boolean =>
    name === member || name.startsWith(appendPath(member, ""));
  for (const member of context.operands.filter((operand) => !all.some((entry) => selects(operand, entry))))
    reportError(context, `${member}: Not found in archive`, `${member}: not found in archive`);
  const entries = all.filter(
    (entry) => context.operands.length === 0 || context.operands.some((operand) => selects(operand, entry)),
  );
  if (context.has("t") || context.has("v")) context.stdout = joinLines(entries.map(({ name }) => name));
  for (const entry of context.has("x") ? entries : []) yield* extract(context, directory, entry);
  for (const name of specialFiles.slice(0, 1))
    reportError(context, `not simulated: devices, pipes and sparse files in an archive, such as ${name}`);
  if (damage === "truncated") reportError(context, "Unexpected EOF in archive", "short read");
  if (damage === "invalid") reportError(context, "Skipping to next header", "invalid tar magic");
}

const UNPACKED_MEBIBYTES_MAX = 64;
const ENTRIES_MAX = 10_000;

/** The first bytes of bzip2, xz and Zstandard, as a file holds them. */
const OTHER_COMPRESSION = /^(?:BZh\d1AY|\uDCFD7zXZ|\(\uDCB5\/\uDCFD)/u;

/** Reports why a file cannot be read at all, and then returns undefined. */
function contentsOf(context: FileToolContext, file: string): TarContents | undefined {
  const refuse = (gnu: string, busybox?: string): undefined => {
    reportError(context, gnu, busybox);
    return undefined;
  };
  if (OTHER_COMPRESSION.test(file)) return refuse("not simulated: bzip2, xz and Zstandard; use gzip");
  const isCompressed = file.startsWith(GZIP_MAGIC);
  if (isCompressed && !context.has("z") && (context.value("f") ?? "-") === "-")
    return refuse("Archive is compressed. Use -z option", "invalid tar magic");
  const bytes = isCompressed ? gunzipFile(file, UNPACKED_MEBIBYTES_MAX * 2 ** 20) : undefined;
  if (bytes === "invalid") return refuse("Child returned status 1", "corrupted data");
  if (bytes === "too large")
    return refuse(`not simulated: archives that unpack to more than ${UNPACKED_MEBIBYTES_MAX} MiB`);
  const contents = readTar(bytes === undefined ? file : textOfBytes(bytes));
  const { entries, damage } = contents;
  if (entries.length > ENTRIES_MAX) return refuse(`not simulated: archives with more than ${ENTRIES_MAX} entries`);
  if (file === "" || (entries.length === 0 && damage === "invalid"))
    return refuse("This does not look like a tar archive", "short read");
  return contents;
}

function* extract(
  context: FileToolContext,
  directory: string,
  { name, text, isDirectory, target }: TarEntry,
): HostSteps<void> {
  if (name.split("/").includes("..")) return reportError(context, `${name}: Member name contains '..'`);
  const path = absolutePath(directory, `./${name}`);
  const change = target === undefined ? ({ kind: "file", text } as const) : ({ kind: "link", target } as const);
  const problem =
    (yield* makeDirectories(context, isDirectory ? path : absolutePath(path, ".."))) ??
    (isDirectory ? undefined : yield* context.files.change(path, change));
  if (problem !== undefined)
    reportError(context, `${name}: Cannot open: ${problem}`, `can't open '${name}': ${problem}`);
}

/** `m` and `o` ask for what always happens here: new times, and the user's own ownership and modes. */
const LONG_OPTIONS = {
  create: "c",
  extract: "x",
  list: "t",
  file: "f",
  directory: "C",
  gzip: "z",
  verbose: "v",
  "no-same-owner": "o",
  "no-same-permissions": "o",
};
const tool = fileTool({ letters: "cxtvzmof:C:", long: LONG_OPTIONS }, archive);

/** The first word may be options without a dash. */
export const tar: FileTool = (call) =>
  tool({
    ...call,
    words: call.words.map((word, index) =>
      index === 1 && !word.startsWith("-") ? `-${word.replace(/f(.+)/, "$1f")}` : word,
    ),
  });
