import type { Millis } from "../../foundations/kernel/process.ts";
import type { JobState } from "./command-jobs.ts";
import type { Stream } from "./command-streams.ts";
import type { CommandAnswer, CommandAsk, ShellMemory } from "./command.ts";
import type { RequestLog } from "./sent-requests.ts";

/** The state of a running or finished command: what it was asked, what it was answered, what it printed. */
export interface CommandState extends JobState, RequestLog {
  readonly answers: readonly CommandAnswer[];
  /** What the next line shall find, where this one has changed it. */
  readonly memory?: ShellMemory;
  readonly printed: readonly Printed[];
  /** The text that an editor was opened on for which the learner has saved nothing yet. */
  readonly opened?: OpenedText;
  readonly waitingFor: (Waiting & Pick<CommandAsk, "asker">) | undefined;
  readonly streams: readonly Stream[];
  /** The number of the next exchange. */
  readonly exchanges: number;
}

export interface OpenedText {
  readonly path: string;
  readonly text: string;
}

export interface Printed {
  readonly to: "stdout" | "stderr";
  readonly text: string;
  readonly at: Millis;
}

export type Waiting =
  | { readonly kind: "response"; readonly exchange: number; readonly opens: boolean }
  | { readonly kind: "reply"; readonly exchange: number }
  | { readonly kind: "stream"; readonly stream: number }
  | { readonly kind: "sleep"; readonly hearsInterrupt: boolean };

/** The lines a finished or running command has printed to one of its outputs. */
export function outputOf(state: CommandState, to: "stdout" | "stderr"): string {
  return state.printed
    .filter((printed) => printed.to === to)
    .map((printed) => printed.text)
    .join("");
}
