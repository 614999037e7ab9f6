import { closeSync, mkdirSync, openSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { removeFile } from "../../disk/files.mjs";
import { InvalidInput } from "../invalid.ts";
import { systemErrorMessage } from "./system-error.ts";
import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";

/**
 * Returns a function that writes the file. Creates its directory and checks it now, so that a command fails before it
 * does its work.
 */
export function outputFile(name: string, terminal: Terminal): (text: string) => void {
  const path = resolve(terminal.workingDirectory, name);
  withWriteError(path, () => {
    mkdirSync(dirname(path), { recursive: true });
    tryToOpen(path);
  });
  return (text) => withWriteError(path, () => writeFileSync(path, text));
}

/**
 * Checks that the path is writable without changing it. Skips pipes and devices, whose reader would see the end of its
 * input.
 */
function tryToOpen(path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats !== undefined && !stats.isFile() && !stats.isDirectory()) return;
  closeSync(openSync(path, "a"));
  if (stats === undefined) removeFile(path);
}

function withWriteError(file: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    throw new InvalidInput(cliText.cannotBeWritten({ cause: systemErrorMessage(error) }), { file });
  }
}
