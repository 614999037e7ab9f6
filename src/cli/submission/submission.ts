import { positionOf } from "@workbook/engine";
import { familyOf, filesBelow, type Lab, type Submission } from "@workbook/labs";
import { InvalidInput } from "../invalid.ts";
import { labNamed } from "../input/lab-named.ts";
import { labAsHandedOut, type LabHandout } from "../lock/handout.ts";
import { handoutWithVersion } from "../lock/released-handouts.ts";
import { isStageLab } from "../project/stages.ts";
import { cliText } from "../text.ts";
import type { UnreadableAnswer } from "./read-form.ts";
import { readLabForm } from "./typed-answers.ts";
import { parseRecordedCommands, parseCommands } from "./typed-commands.ts";
import {
  ANSWERS,
  COMMANDS,
  fileIn,
  type SubmissionDirectory,
  HINTS,
  MARKER,
  labIdFromPath,
  conflictingVariantsOf,
  TASK,
} from "./submission-directory.ts";
import { parseYamlMapping, parseYamlValues } from "./yaml-text.ts";

/** A submission that is parsed but not yet graded. */
export interface ParsedSubmission {
  readonly lab: Lab;
  /** Set if `lab` has the starter files or the points of an earlier version. */
  readonly handout?: LabHandout | undefined;
  readonly folder: Pick<SubmissionDirectory, "path">;
  readonly submission: Submission;
  /** A sentence for each file that looks like part of the answer but is not graded, and for an outdated version. */
  readonly warnings: readonly string[];
  /** The submission lacks these answers. */
  readonly unreadableAnswers?: readonly UnreadableAnswer[] | undefined;
}

/**
 * Parses a submission for the lab that the command line, the marker or the directory's name specifies. `assigned` is an
 * earlier version of that lab.
 */
export function parseSubmission(
  folder: SubmissionDirectory,
  labId: string | undefined,
  assigned?: LabHandout,
): ParsedSubmission {
  const installed = labFor(folder, labId);
  const version = labId === undefined ? markedVersion(folder, installed) : undefined;
  const handout = assigned === undefined ? undefined : withStarterOf(version, assigned, installed);
  const lab = handout === undefined ? installed : labAsHandedOut(installed, handout);
  if (isStageLab(lab)) {
    // A manifest's errors are reported where it is applied, because only the lab's commands know which files they read.
    const submission = { files: filesBelow(lab.stage.directories, folder.files), answers: {}, commands: [] };
    return { lab, handout, folder, submission, warnings: folder.skipped ?? [] };
  }
  const files: Record<string, string> = {};
  for (const file of lab.files) {
    if (!file.isEditable) continue;
    files[file.path] = readManifest(folder, file.path);
  }
  const { answers, unreadable: unreadableAnswers } = answersOf(folder, lab);
  const commands = commandsOf(folder, lab);
  const submission = {
    files: { ...(commands.length === 0 ? {} : extraFiles(folder, lab)), ...files },
    answers: Object.fromEntries(answers),
    commands,
  };
  const latest = assigned?.version ?? lab.version;
  const outdated = version !== undefined && version < latest ? [cliText.earlierVersion({ version, latest })] : [];
  const warnings = [...outdated, ...ignoredFileWarnings(folder, lab, commands)];
  return { lab, handout, folder, submission, warnings, unreadableAnswers };
}

/** A learner who works on an updated site starts from later files than the assignment has. The assignment's points still apply. */
function withStarterOf(version: number | undefined, assigned: LabHandout, installed: Lab): LabHandout {
  if (version === undefined || version <= assigned.version) return assigned;
  const { files } = handoutWithVersion(installed.id, version) ?? installed;
  return { ...assigned, files };
}

/** The learner's other files, which the commands may use. One may replace a file that the lab provides, as it could in the terminal. */
export function extraFiles({ files }: SubmissionDirectory, lab: Lab): Submission["files"] {
  const edited = lab.files.filter((file) => file.isEditable).map(({ path }) => path);
  const reserved = [MARKER, ANSWERS, COMMANDS, TASK, HINTS, ...edited];
  return Object.fromEntries(Object.entries(files).filter(([name]) => !reserved.includes(name)));
}

function ignoredFileWarnings(folder: SubmissionDirectory, lab: Lab, commands: readonly string[]): readonly string[] {
  const isUsed = (name: string): boolean => commands.some((line) => line.includes(name));
  const gradedNames = [ANSWERS, COMMANDS, ...lab.files.filter((file) => file.isEditable).map(({ path }) => path)];
  const rivals = gradedNames.flatMap((name) =>
    conflictingVariantsOf(folder, name)
      .filter(
        (rival) => !isUsed(rival) && !gradedNames.includes(rival) && !lab.files.some(({ path }) => path === rival),
      )
      .map((rival) => cliText.rivalFile({ rival, name })),
  );
  const unreadable = [...folder.unreadable]
    .filter(([name]) => isUsed(name))
    .map(([name, { message }]) => cliText.unavailableFile({ name, problem: message }));
  return [...rivals, ...unreadable];
}

function labFor(folder: SubmissionDirectory, labId: string | undefined): Lab {
  const id = labId ?? markedId(folder) ?? labIdFromPath(folder.path);
  return labNamed(id, { file: fileIn(folder, MARKER)?.file ?? folder.path });
}

/** The version that the marker names. One that is later than the lab's is refused, because it needs a later release of the workbook. */
function markedVersion(folder: SubmissionDirectory, lab: Lab): number | undefined {
  const found = fileIn(folder, MARKER);
  if (found === undefined) return undefined;
  const { file, text } = found;
  const version = parseYamlMapping(file, text)["version"];
  if (version === undefined || version === null) return undefined;
  if (typeof version === "number" && Number.isInteger(version) && version >= 1 && version <= lab.version)
    return version;
  const message = cliText.unknownVersion({ version: JSON.stringify(version), id: lab.id, latest: lab.version });
  throw new InvalidInput(message, { file, ...positionOf(text, 0, ["version"]) });
}

export function markedId(folder: SubmissionDirectory): string | undefined {
  const found = fileIn(folder, MARKER);
  if (found === undefined) return undefined;
  const { file, text } = found;
  const marker = parseYamlMapping(file, text);
  const id = Object.hasOwn(marker, "lab") ? marker["lab"] : undefined;
  if (typeof id !== "string") throw new InvalidInput(cliText.noLabField(), { file, line: 1, column: 1 });
  return id;
}

function readManifest(folder: SubmissionDirectory, name: string): string {
  const found = fileIn(folder, name);
  if (found === undefined) throw new InvalidInput(cliText.missingFile({ name }), { file: `${folder.path}/${name}` });
  // A program or a Helm template is not YAML, so its errors are reported where it runs.
  if (/\.(?:ya?ml|json)$/.test(name) && !name.includes("/templates/")) parseYamlValues(found.file, found.text);
  return found.text;
}

function answersOf(folder: SubmissionDirectory, lab: Lab): ReturnType<typeof readLabForm> {
  const found = fileIn(folder, ANSWERS);
  return found === undefined ? { answers: new Map(), unreadable: [] } : readLabForm(found, lab);
}

function commandsOf(folder: SubmissionDirectory, { id }: Lab): readonly string[] {
  const found = fileIn(folder, COMMANDS);
  if (found === undefined) return [];
  return familyOf(id) === "incident" ? parseRecordedCommands(found) : parseCommands(found);
}
