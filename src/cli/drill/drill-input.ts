// Reads the files and the assumptions that `workbook drill` is given.
import { existsSync, statSync } from "node:fs";
import { isAbsolute, posix, resolve } from "node:path";
import type { parseArgs } from "node:util";
import { type ImageProfile, parseImageProfiles } from "@workbook/engine";
import {
  type Assumptions,
  type DrillInput,
  kustomizationReferences,
  REQUEST_MILLIS_MAX,
  START_SECONDS_MAX,
} from "@workbook/labs";
import { describeSkipped } from "../../own-files/own-files.ts";
import { isArchiveName } from "../../own-files/unpack.ts";
import { InvalidInput, shownPath } from "../invalid.ts";
import { printable } from "../printable.ts";
import { readOwnFiles } from "../read-own-files.ts";
import type { Terminal } from "../terminal.ts";
import { cliText, drillReportText, joinList, ownFilesText } from "../text.ts";
import { integerOption } from "../whole-number.ts";

export const DRILL_OPTIONS = {
  "start-seconds": { type: "string" },
  "on-sigterm": { type: "string" },
  "request-millis": { type: "string" },
  images: { type: "string" },
  values: { type: "string", short: "f", multiple: true },
  set: { type: "string", multiple: true },
  release: { type: "string" },
  workload: { type: "string", multiple: true },
  drill: { type: "string", multiple: true },
  patch: { type: "string", multiple: true },
  "save-patch": { type: "string" },
  "save-replays": { type: "string" },
  reporter: { type: "string", multiple: true },
  output: { type: "string" },
} as const;

type Options = ReturnType<typeof parseArgs<{ options: typeof DRILL_OPTIONS }>>["values"];

export function readDrillInput(names: readonly string[], options: Options, terminal: Terminal): DrillInput {
  const absolute = (name: string): string => resolve(terminal.workingDirectory, name).replaceAll("\\", "/");
  const assumptions = assumptionsOf(options, absolute);
  const paths = names.map(absolute);
  const values = (options.values ?? []).map(absolute);
  const patches = (options.patch ?? []).map(absolute);
  const files = new Map(values.map((path) => [path, readText(path)]));
  readAll(paths, files, terminal);
  // The command's own files may be in the directory that it tries.
  const own = [options.images, options["save-patch"]].flatMap((name) => (name === undefined ? [] : [absolute(name)]));
  for (const path of [...patches, ...own]) files.delete(path);
  // The files keep their positions relative to each other, so one outside the working directory makes all paths absolute.
  const relative = (path: string): string => shownPath(path, terminal.workingDirectory);
  const shown = [...paths, ...files.keys()].some((path) => isAbsolute(relative(path))) ? String : relative;
  return {
    files: Object.fromEntries([...files].map(([path, text]) => [shown(path), text])),
    paths: paths.map((path) => shown(ENTRY_FILE.test(path) ? posix.dirname(path) : path)),
    values: values.map((path) => shown(path)),
    set: options.set ?? [],
    ...(options.release !== undefined && { release: options.release }),
    patches: patches.map(readText),
    assumptions,
  };
}

/** Such a file stands for its directory. */
const ENTRY_FILE = /\/(?:Chart\.yaml|kustomization\.ya?ml|Kustomization)$/;

/** Also reads what a kustomization refers to, such as `../../base`. */
function readAll(paths: readonly string[], files: Map<string, string>, terminal: Terminal): void {
  const pending = new Set(
    paths.map((path) => (ENTRY_FILE.test(path) && existsSync(path) ? posix.dirname(path) : path)),
  );
  const read: string[] = [];
  for (const path of pending) {
    if (read.some((done) => path.startsWith(`${done}/`))) continue;
    read.push(path);
    const own = readOwnFiles(path);
    const missed = own.skipped.filter(({ reason }) => reason !== "ignored");
    for (const line of describeSkipped(missed, ownFilesText)) terminal.error(`workbook: ${printable(line)}\n`);
    const isContainer = statSync(path).isDirectory() || isArchiveName(path);
    for (const [name, text] of Object.entries(own.files)) {
      const file = isContainer ? posix.join(path, name) : path;
      files.set(file, text);
      for (const reference of kustomizationReferences(file, text).filter(existsSync)) pending.add(reference);
    }
  }
}

function readText(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
    throw new InvalidInput(cliText.notPlainFile(), { file: path });
  return Object.values(readOwnFiles(path).files)[0] ?? "";
}

function assumptionsOf(options: Options, absolute: (name: string) => string): Partial<Assumptions> {
  const { "start-seconds": seconds, "on-sigterm": reaction, images } = options;
  const requestMillis = integerOption("--request-millis", options["request-millis"], {
    from: 1,
    to: REQUEST_MILLIS_MAX,
  });
  if (seconds !== undefined && !(/^\d+(?:\.\d+)?$/.test(seconds) && Number(seconds) <= START_SECONDS_MAX))
    throw new InvalidInput(drillReportText.notSeconds({ max: START_SECONDS_MAX, text: seconds }));
  return {
    ...(seconds !== undefined && { startSeconds: Number(seconds) }),
    ...(reaction !== undefined && {
      onSigterm: choiceOf("--on-sigterm", reaction, ["exit", "drain", "ignore"] as const),
    }),
    ...(requestMillis !== undefined && { requestMillis }),
    ...(images !== undefined && { images: readImages(absolute(images)) }),
  };
}

function readImages(file: string): readonly ImageProfile[] {
  const parsed = parseImageProfiles(readText(file));
  if (parsed.kind === "error") throw new InvalidInput(parsed.error.message, { file, line: parsed.error.line });
  return parsed.profiles;
}

export function choiceOf<Choice extends string>(name: string, text: string, known: readonly Choice[]): Choice {
  const choice = known.find((candidate) => candidate === text);
  if (choice === undefined)
    throw new InvalidInput(drillReportText.unknownChoice({ name, known: joinList(known), text }));
  return choice;
}
