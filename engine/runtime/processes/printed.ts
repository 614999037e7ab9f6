import type { Printed as Told } from "../../posix/tool.ts";

export interface Printed extends Told {
  /** It runs outside the node: see shell/remote.ts. */
  readonly isRemote?: true;
  /** It runs on beside what follows in the same line, and prints more then. */
  readonly goesOn?: (print: (text: string, stream?: "stdout" | "stderr") => void) => void;
}

export interface Call {
  readonly words: readonly string[];
  readonly stdin: string;
  readonly workingDirectory: string;
  readonly environment: readonly (readonly [string, string])[];
}
