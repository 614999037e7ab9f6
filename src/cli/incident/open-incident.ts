import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeFile } from "@workbook/engine";
import { familyOf, HOME, taskOf, titleOf } from "@workbook/labs";
import { allWords } from "../custom-labs/loaded-labs.ts";
import { idsMarkedBy } from "../grade/grade-targets.ts";
import { labNamed } from "../input/lab-named.ts";
import { worldFor } from "../input/lab-world.ts";
import type { Shell, ShellOptions } from "../shell/real-time-shell.ts";
import { openDraw } from "../shell/learner-draw.ts";
import { appendLines, RecordedShell } from "../shell/recorded-shell.ts";
import { diskDirectory } from "../submission/file-tree.ts";
import { COMMANDS, fileIn, MARKER, readSubmissionDirectory } from "../submission/submission-directory.ts";
import { extraFiles } from "../submission/submission.ts";
import { parseRecordedCommands } from "../submission/typed-commands.ts";
import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";

/** The incident whose directory this is. */
export function incidentAt(path: string): string | undefined {
  const ids = existsSync(join(path, MARKER)) ? idsMarkedBy(diskDirectory(path).list()) : [];
  return ids.find((id) => familyOf(id) === "incident");
}

/** The lab that `workbook shell` opens for an id. A learner's own incident is not in `task.md`, so its ticket is printed. */
export function labToOpen(id: string, learner: string | undefined, path: string, terminal: Terminal): string {
  const variantId = openDraw(labNamed(id).id, learner, path, terminal);
  if (variantId !== id)
    terminal.error(`${titleOf(variantId, allWords(variantId))}\n\n${taskOf(variantId, allWords(variantId))}\n\n`);
  return variantId;
}

/** The shell of an incident's directory. It continues `commands.sh` and adds each command to it, so the grade repeats the session. */
export function incidentShell(id: string, path: string, options: ShellOptions): Shell {
  const lab = labNamed(id);
  const directory = readSubmissionDirectory(diskDirectory(path));
  const script = fileIn(directory, COMMANDS);
  const commands = script === undefined ? [] : parseRecordedCommands(script);
  const start = Object.entries(extraFiles(directory, lab)).reduce(
    (world, [name, text]) => writeFile(world, HOME + name, text),
    worldFor(id, undefined),
  );
  const file = join(path, COMMANDS);
  const shell = new RecordedShell(start, commands, { ...options, append: (lines) => appendLines(file, lines) });
  return Object.assign(shell, { greeting: `${cliText.shellRecords({ file: COMMANDS })}\n` });
}
