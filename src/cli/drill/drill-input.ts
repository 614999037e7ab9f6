// Reads the files and the assumptions that `workbook drill` is given.
import { existsSync, statSync } from "node:fs";
import { isAbsolute, posix, resolve } from "node:path";
import type { parseArgs } from "node:util";
import { type ImageProfile, parseImageProfiles } from "@workbook/engine";
import {
  type Assumptions,
  type DrillInput,
  isSavedPatch,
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
import { identityOf, isOwnReport } from "./drill-outputs.ts";
import { readPiped, STDIN } from "./piped-input.ts";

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

export interface ReadInput {
  readonly input: DrillInput;
  /** The paths and file descriptors that no output may overwrite. */
  readonly sources: readonly (string | number)[];
}

export function readDrillInput(names: readonly string[], options: Options, terminal: Terminal): ReadInput {
  const absolute = (name: string): string => resolve(terminal.workingDirectory, name).replaceAll("\\", "/");
  const given = (name: string | undefined): readonly string[] => (name === undefined ? [] : [absolute(name)]);
  const assumptions = assumptionsOf(options, absolute);
  const paths = names.filter((name) => name !== "-").map(absolute);
  const piped = names.includes("-") ? [terminal.inputDescriptor ?? 0] : [];
  const values = (options.values ?? []).map(absolute);
  const patches = (options.patch ?? []).map(absolute);
  const images = given(options.images);
  const files = new Map(values.map((path) => [path, readText(path)]));
  const named = new Set([...values, ...images, ...readAll(paths, files, terminal)]);
  // The command's own files may be in the directory that it tries.
  const [saved] = given(options["save-patch"]).map(identityOf);
  const isSaved = (path: string): boolean => saved !== undefined && identityOf(path) === saved;
  const isUsed = (path: string): boolean => named.has(path) || isTemplate(path, files);
  for (const [path, text] of files) {
    const isEarlierOutput = isOwnReport(text) || (isSavedPatch(text) && isSaved(path));
    if (!isUsed(path) && (isEarlierOutput || patches.includes(path))) files.delete(path);
  }
  for (const path of images) files.delete(path);
  // An empty file has nothing to lose. `--patch FILE --save-patch FILE` keeps the text of the file, and adds to it.
  const filled = [...files].flatMap(([path, text]) => (text === "" ? [] : [path]));
  const sources = [...named, ...filled, ...piped, ...patches.filter((path) => !isSaved(path))];
  // The files keep their positions relative to each other, so one outside the working directory makes all paths absolute.
  const relative = (path: string): string => shownPath(path, terminal.workingDirectory);
  const shown = [...paths, ...files.keys()].some((path) => isAbsolute(relative(path))) ? String : relative;
  const input = {
    files: Object.fromEntries([
      ...[...files].map(([path, text]) => [shown(path), text] as const),
      ...piped.map((descriptor) => [STDIN, readPiped(descriptor)] as const),
    ]),
    paths: [
      ...paths.map((path) => shown(ENTRY_FILE.test(path) ? posix.dirname(path) : path)),
      ...piped.map(() => STDIN),
    ],
    values: values.map((path) => shown(path)),
    set: options.set ?? [],
    ...(options.release !== undefined && { release: options.release }),
    patches: patches.map(readText),
    assumptions,
  };
  return { input, sources };
}

function isTemplate(path: string, files: ReadonlyMap<string, string>): boolean {
  return path.includes("/templates/") && files.has(path.replace(/\/templates\/.*/, "/Chart.yaml"));
}

/** Such a file stands for its directory. */
const ENTRY_FILE = /\/(?:Chart\.yaml|kustomization\.ya?ml|Kustomization)$/;

/** Also reads what a kustomization refers to, such as `../../base`. Returns the paths with those references. */
function readAll(paths: readonly string[], files: Map<string, string>, terminal: Terminal): ReadonlySet<string> {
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
  return pending;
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
