// A level is an ordinary lab that has a place in a series. Nothing here influences a grade.

/** `level` in `lab.yaml`. */
export interface Level {
  /** The book's series have the ids of their chapters. */
  readonly series: string;
  /** Its place in the series, from 1. */
  readonly number: number;
  /** A finale is unaided: its files wait for Apply, and it has no `controls`, `clicks` or `begin.field`. */
  readonly finale?: boolean;
  /** The id of the chapter's heading that explains it, or `PAGE#ANCHOR` for one of another chapter. */
  readonly section?: string;
  readonly begin?: Beginning;
  /** A few lines of code below the task, which show the field or the command that is new. See `exampleOf`. */
  readonly example?: string;
  /** What the picture of commands draws, which is by default the learner's cluster. That of files draws a test run. */
  readonly draws?: "run" | "cluster";
  /** By the name that the picture's options give to a part that can be dragged. */
  readonly controls?: Readonly<Record<string, FieldControl>>;
  /** By the kind of part. The first one whose condition holds is taken. */
  readonly clicks?: Readonly<Record<string, readonly LevelClick[]>>;
}

/** The marked place, which is one of these. Fields and lines are those of the first editable file. */
export interface Beginning {
  /** Its value is selected. A path has dots between its keys and indexes, as in `spec.containers.0.image`. */
  readonly field?: string;
  /** The cursor is at its end. */
  readonly line?: number;
  /** The start of a command, which waits at the prompt. */
  readonly prompt?: string;
}

/** A drag edits the last number in a field's value, which may be `5`, `sleep 5` or `10.0.0.1/5`. */
export interface FieldControl {
  readonly field: string;
  readonly min: number;
  readonly max: number;
  readonly step?: number;
}

/** A click types a `command`, or sets a `field` to a `value`. As in a figure, each can use `<<name>>` and the picture's facts. */
export interface LevelClick {
  readonly when?: string;
  readonly command?: string;
  /** Leaves the command at the prompt, for the learner to complete. */
  readonly waits?: boolean;
  readonly field?: string;
  readonly value?: string;
}

/** `level` in `text/en.yaml`. */
export interface LevelWords {
  /** What the win has shown, in one sentence. A second one may pose the next problem. */
  readonly learned: string;
  /** How to make the move in the page, such as what to drag. The task says only what must hold, because a terminal shows it too. */
  readonly cue?: string;
  /** By control, its name for a screen reader. */
  readonly controls?: Readonly<Record<string, string>>;
  /** By name, the comments in the example. They are kept with the other texts, so that they are translated. */
  readonly comments?: Readonly<Record<string, string>>;
}

const COMMENT = /# <<([\w-]+)>>/g;

/** The level's example, in which each `# <<name>>` has become the comment of that name. */
export function exampleOf(level: Level | undefined, words: LevelWords | undefined): string | undefined {
  return level?.example?.replace(COMMENT, (_, name: string) => `# ${words?.comments?.[name] ?? name}`);
}

export function commentNamesIn({ example = "" }: Level): readonly string[] {
  return Array.from(example.matchAll(COMMENT), ([, name = ""]) => name);
}
