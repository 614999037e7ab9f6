import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import type { World } from "@workbook/engine";
import { isComplete, lookalikeHint, type Paper } from "@workbook/labs";
import { withHomeFiles } from "../console/files.ts";
import { describeSkipped } from "../own-files/own-files.ts";
import { allWords, loadCustomLabs, refuseBrokenSetUp } from "./custom-labs/loaded-labs.ts";
import { examOf, paperIn, paperNamed } from "./exam/paper-files.ts";
import { PaperShell } from "./exam/paper-shell.ts";
import { idsMarkedBy } from "./grade/grade-targets.ts";
import { incidentAt, incidentShell, labToOpen } from "./incident/open-incident.ts";
import { InvalidInput } from "./invalid.ts";
import { clusterNamed, worldFor } from "./lab-world.ts";
import { printable } from "./printable.ts";
import { readOwnFiles } from "./read-own-files.ts";
import { runInteractive, parseExit, type OpenShell } from "./shell/interactive.ts";
import { RealTimeShell } from "./shell/real-time-shell.ts";
import { openDraw } from "./shell/learner-draw.ts";
import { withLearnerFiles } from "./shell/learner-files.ts";
import { diskDirectory } from "./submission/file-tree.ts";
import {
  type SubmissionDirectory,
  resolveDirectory,
  MARKER,
  readSubmissionDirectory,
} from "./submission/submission-directory.ts";
import type { Terminal } from "./terminal.ts";
import { examText, cliText, ownFilesText } from "./text.ts";
import { integerOption, SEED_MAX } from "./whole-number.ts";

/**
 * `workbook shell`: the page's terminal on the command line, interactive or reading from a pipe. Exits with the code of
 * the last command.
 */
export async function shell(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      cluster: { type: "string" },
      files: { type: "string" },
      lab: { type: "string" },
      labs: { type: "string" },
      learner: { type: "string" },
      seed: { type: "string" },
      speed: { type: "string", default: "1" },
    },
  });
  const speed = Number(values.speed);
  if (!(speed > 0 && speed <= 1000)) throw new InvalidInput(cliText.shellSpeed({ speed: values.speed }));
  const hasCluster = [values.cluster, values.files, values.lab, values.seed].some((value) => value !== undefined);
  const directory = resolveDirectory(positionals[0] ?? ".", terminal.workingDirectory);
  const incident = hasCluster || positionals.length > 1 ? undefined : incidentAt(directory);
  if (incident !== undefined) {
    const labId = labToOpen(incident, values.learner, directory, terminal);
    return await runSession((output) => incidentShell(labId, directory, { speed, ...output }), terminal);
  }
  const paper = positionals.length === 0 && hasCluster ? undefined : paperAt(positionals, values.learner, terminal);
  if (paper !== undefined && values.files !== undefined) throw new InvalidInput(cliText.filesNeedOwnCluster());
  if (paper !== undefined && hasCluster) throw new InvalidInput(examText.ownCluster());
  if (paper !== undefined)
    return await runSession((output) => new PaperShell(...paper, { speed, ...output }), terminal);
  const files = values.files === undefined ? {} : filesToCopy(values.files, terminal);
  const world = withHomeFiles(worldOf(values, directory, terminal), files);
  return await runSession((output) => new RealTimeShell(world, { speed, ...output }), terminal);
}

function filesToCopy(name: string, terminal: Terminal): Readonly<Record<string, string>> {
  const { files, skipped } = readOwnFiles(resolveDirectory(name, terminal.workingDirectory));
  terminal.error(`${cliText.shellHasCopy({ directory: printable(name) })}\n`);
  for (const line of describeSkipped(skipped, ownFilesText)) terminal.error(`workbook: ${printable(line)}\n`);
  return files;
}

type Options = Readonly<Partial<Record<"cluster" | "lab" | "labs" | "learner" | "seed", string | undefined>>>;

function worldOf(
  { cluster, lab, labs, learner, seed: seedOption }: Options,
  directory: string,
  terminal: Terminal,
): World {
  if (labs !== undefined && lab === undefined) throw new InvalidInput(cliText.labsNeedLab());
  if (learner !== undefined && lab === undefined) throw new InvalidInput(cliText.learnerNeedsIncident());
  if (cluster !== undefined && lab !== undefined) throw new InvalidInput(cliText.clusterOrLab());
  loadCustomLabs(labs, terminal);
  refuseBrokenSetUp(lab ?? "");
  const seed = integerOption("--seed", seedOption, { from: 0, to: SEED_MAX });
  if (lab === undefined) return cluster === undefined ? worldFor(undefined, seed) : clusterNamed(cluster, seed);
  const start = worldFor(labToOpen(lab, learner, directory, terminal), seed);
  return withLearnerFiles(start, lab, { ...terminal, workingDirectory: directory });
}

/** The paper in the given directory, or else in the working directory if that has one. */
function paperAt(
  [name, ...more]: readonly string[],
  learner: string | undefined,
  terminal: Terminal,
): readonly [Paper, SubmissionDirectory] | undefined {
  const path = resolveDirectory(name ?? ".", terminal.workingDirectory);
  const ids = existsSync(join(path, MARKER)) ? idsMarkedBy(diskDirectory(path).list()) : [];
  const id = ids.find((candidate) => examOf(candidate) !== undefined);
  if (name !== undefined && (id === undefined || more.length > 0))
    throw new InvalidInput(examText.notAPaper(), { file: path });
  if (id === undefined) return undefined;
  const folder = readSubmissionDirectory(diskDirectory(path));
  return [paperNamed(openDraw(paperIn(folder, id), learner, path, terminal)), folder];
}

async function runSession(openShell: OpenShell, terminal: Terminal): Promise<number> {
  if (process.stdin.isTTY && process.stdout.isTTY) return await runInteractive(openShell, terminal);
  const session = openShell({ out: terminal.out, error: terminal.error });
  terminal.error(session.greeting ?? "");
  for await (const line of completeCommands()) {
    const exit = session.isOutermost ? parseExit(line) : undefined;
    if (exit !== undefined) return exit.code ?? session.exitCode;
    terminal.error(lookalikeHint(line, allWords().common));
    await session.run(line);
  }
  session.close?.();
  return session.exitCode;
}

/** Joins input lines until they form a complete command. */
async function* completeCommands(): AsyncGenerator<string> {
  let pending = "";
  for await (const typed of createInterface({ input: process.stdin })) {
    const line = pending + typed;
    pending = isComplete(line) ? "" : `${line}\n`;
    if (pending === "") yield line;
  }
  if (pending !== "") yield pending;
}
