// What a learner sees of a question's run: commands with their real output, in which the deciding lines are marked.
import type { Fault } from "@workbook/engine";
import { describeFaults, replayTextIn } from "../../demonstrations/remarks.ts";

export type Transcript = readonly TranscriptEntry[];

export type TranscriptEntry =
  | CommandEntry
  | {
      readonly kind: "faults";
      readonly faults: readonly Fault[];
    }
  | {
      readonly kind: "wait";
      readonly seconds: number;
    }
  | {
      readonly kind: "file";
      readonly path: string;
      readonly text: string;
    };

export interface CommandEntry {
  readonly kind: "command";
  readonly line: string;
  /** The lines of both streams, in the order in which they were printed. */
  readonly output: readonly string[];
  /** The indexes of the lines that decide the answer. */
  readonly marked: readonly number[];
  readonly exitCode: number;
  /** How long the command took, in whole simulated seconds. */
  readonly seconds: number;
}

/** As in a terminal. A marked line begins with `>`, and a fault is a comment. */
export function transcriptText(transcript: Transcript): string {
  return transcript.flatMap(linesOf).join("\n");
}

function linesOf(entry: TranscriptEntry): readonly string[] {
  if (entry.kind === "faults") return describeFaults(entry.faults, replayTextIn(undefined)).map((text) => `# ${text}`);
  if (entry.kind === "wait") return [`$ sleep ${entry.seconds}`];
  if (entry.kind === "file") return [`$ cat ${entry.path}`, entry.text.trimEnd().replaceAll(/^/gm, "  ")];
  const { line, output, marked, seconds } = entry;
  const duration = seconds < 2 ? "" : `  # ${seconds} s`;
  return [`$ ${line}${duration}`, ...output.map((text, index) => `${marked.includes(index) ? ">" : " "} ${text}`)];
}
