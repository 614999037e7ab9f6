// Parts of a running shell's state.
import type { Syntax } from "../../posix/shell/syntax.ts";

/** The rest of a pipeline, and the output that it has not read yet. */
export interface Piped {
  readonly rest: readonly Syntax[];
  readonly text: string;
  /** The rest handles each line on its own, so it can run whenever lines arrive. */
  readonly isStreamed: boolean;
}

/** As whom a shell complains, and in whose words. */
export interface Voice {
  /** As it was called: `sh`, `/bin/bash`. */
  readonly name: string;
  readonly dialect: "ash" | "bash" | "dash";
}

/** Input that comes while the program runs. */
export interface TypedInput {
  /** What has come and was not read yet. */
  readonly text: string;
  readonly isOver: boolean;
  /** Which shell talks to a person; absent where nobody looks, in a pipe. */
  readonly shell?: Voice["dialect"];
  /** How many commands it has read. */
  readonly count: number;
  readonly isWaiting: boolean;
}
