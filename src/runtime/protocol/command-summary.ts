/** What one of the learner's commands has done so far, by the engine's records. It decides how the page responds, and never a grade. */
export interface CommandSummary {
  /** Its place in the frame's `typed`. */
  readonly index: number;
  /** Its first line. */
  readonly line: string;
  /**
   * `saved` is a look whose output went into a new file, and `edited` a file of the laptop that was saved in an editor.
   * `tried` is a change that a server refused, or that kubectl gave up or found unnecessary.
   */
  readonly effect: "looked" | "saved" | "edited" | "tried" | "changed";
  readonly hasFailed: boolean;
  /** Whether the API server lacked an object that it named. */
  readonly missesObject: boolean;
  /** Whether it has written anything but the laptop's files. */
  readonly changesCluster: boolean;
  /** Whether it has handed the learner's files on, as the Apply button does. */
  readonly appliesFiles: boolean;
}

export interface UndoRequest extends Pick<CommandSummary, "index" | "line"> {
  /** What the terminal says about this command and the later ones. Each has the placeholder `{line}`. */
  readonly notes: Readonly<Record<"undone" | "alsoUndone" | "repeated", string>>;
}

export function isLook({ effect }: Pick<CommandSummary, "effect">): boolean {
  return effect === "looked" || effect === "saved";
}

/** Whether starting over would discard anything that the commands have written. */
export function hasWritten(commands: readonly CommandSummary[]): boolean {
  return commands.some(({ effect }) => effect !== "looked" && effect !== "tried");
}

export function isUndoable({ effect }: CommandSummary): boolean {
  return effect === "changed" || effect === "saved";
}

export function firstLineOf(command: string): string {
  return command.replace(/\n.*/s, " …");
}
