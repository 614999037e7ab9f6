import { writeAtomically, type WriteOptions } from "../../disk/files.ts";
import { InvalidInput } from "../invalid.ts";
import { cliText } from "../text.ts";
import { systemErrorMessage } from "./system-error.ts";

/** Writes a file whole, or leaves it as it was and throws an error for the user. */
export function writeWhole(file: string, content: string | Uint8Array, options?: WriteOptions): void {
  withWriteError(file, () => writeAtomically(file, content, options));
}

/** Reports an error of the operating system as a failure to write this file or directory. */
export function withWriteError<Result>(file: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof InvalidInput) throw error;
    throw new InvalidInput(cliText.cannotBeWritten({ cause: systemErrorMessage(error) }), { file });
  }
}
