// A project is a chain of labs, its stages, in which the learner keeps one set of files. Each stage adds bad days:
// test runs with their own faults and checks. A grade applies the files once, and forks the result for the bad days of
// this stage and of all earlier ones.

export type FileTexts = Readonly<Record<string, string>>;

/** A lab's place in a project. */
export interface Stage {
  /** The project's id: its name, after `custom/` if it is a teacher's. */
  readonly project: string;
  /** From 1. */
  readonly number: number;
  /** The answer is the files below these directories. Each ends with a slash. */
  readonly directories: readonly string[];
  /** For each starter file, the number of the stage that brought it. */
  readonly fileSince: Readonly<Record<string, number>>;
  /** For each check, the number of the stage that added it. */
  readonly checkSince: Readonly<Record<string, number>>;
  /** For each check that no longer counts, the number of the stage that retired it. */
  readonly retiredIn: Readonly<Record<string, number>>;
  /** The reference files at the start of the stage. Absent from the first stage, and if a teacher keeps them private. */
  readonly checkpoint?: FileTexts;
  /** Data for playing all bad days in one cluster, which no grade needs. `yearOf` in `format/stages` reads it. */
  readonly year?: object;
}

/** One of the test runs that a stage's grade forks. */
export interface BadDay {
  /** It selects the draws, so that a bad day has the same timings in every stage. */
  readonly id: string;
  readonly schedules: number;
  /** The names of its parameters. */
  readonly parameters: readonly string[];
  readonly checks: readonly string[];
}

/** The drawn value that holds the index of a schedule's bad day. No fault can have this id. */
export const DAY = "$day";

/** The id of the book's own project. */
export const BOOK_PROJECT = "project";

/** Where a learner's files are kept when other files replace them. */
export const SAVED = "saved/";

/** How many files the answer to a stage may have. */
export const ANSWER_FILES_MAX = 200;

/** Source: Kustomize, api/konfig, RecognizedKustomizationFileNames. */
export const KUSTOMIZATION_NAMES: readonly string[] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

const TOOL_DIRECTORY = /^(?:\.git|\.venv|node_modules|__MACOSX|\$RECYCLE\.BIN|System Volume Information)$/i;
const SYSTEM_FILE = /^(?:\.DS_Store|\._.*|Thumbs\.db|desktop\.ini|Icon\r)$/i;
const EDITOR_FILE = /^(?:\.#.*|#.*#|~\$.*|.*~|\..*\.sw[a-p])$/;

/** Whether this is the name of something that an operating system, an editor or another tool leaves behind. */
export function isToolFile(name: string): boolean {
  return [TOOL_DIRECTORY, SYSTEM_FILE, EDITOR_FILE].some((pattern) => pattern.test(name));
}

export function isBelow(directories: readonly string[], path: string): boolean {
  return directories.some((directory) => path.startsWith(directory));
}

export function filesBelow(directories: readonly string[], files: FileTexts): FileTexts {
  return Object.fromEntries(Object.entries(files).filter(([path]) => isBelow(directories, path)));
}

/** Whether an earlier stage added this check. The files at the start of a stage may pass or fail it. */
export function isInherited({ stage }: { readonly stage?: Stage }, check: string): boolean {
  return stage !== undefined && stage.checkSince[check] !== stage.number;
}

interface StartedStage {
  readonly stage: Pick<Stage, "fileSince">;
  readonly files: readonly {
    readonly path: string;
    readonly text: string;
  }[];
}

/** The files of stage number `from`, with the starter files that came after it. None of those replaces a file. */
export function carriedInto({ stage, files }: StartedStage, from: number, carried: FileTexts): FileTexts {
  const added = files.filter(({ path }) => (stage.fileSince[path] ?? 0) > from && !Object.hasOwn(carried, path));
  return { ...carried, ...Object.fromEntries(added.map(({ path, text }) => [path, text])) };
}

/** The stages of a project among these labs, in their order. */
export function stagesIn<Lab extends { readonly stage?: Stage }>(
  labs: readonly Lab[],
  project: string,
): readonly (Lab & { readonly stage: Stage })[] {
  return labs
    .filter((lab): lab is Lab & { readonly stage: Stage } => lab.stage?.project === project)
    .toSorted((one, other) => one.stage.number - other.stage.number);
}

/** The files that mark each way to apply a directory, and its command. A directory without one has plain manifests. */
function waysToApply(directory: string): readonly (readonly [markers: readonly string[], command: string])[] {
  const name = directory.slice(0, -1);
  return [
    [[`${name}/Chart.yaml`], `helm upgrade --install ${name} ./${name} --force-conflicts`],
    [KUSTOMIZATION_NAMES.map((file) => `${name}/${file}`), `kubectl apply -k ${name}`],
  ];
}

function plainApplyOf(directory: string): string {
  return `kubectl apply -R -f ${directory.slice(0, -1)}`;
}

/** One line that applies a directory, whatever it holds. */
export function applyLineOf(directory: string): string {
  const branches = waysToApply(directory).map(
    ([markers, command]) => `${markers.map((marker) => `[ -f ${marker} ]`).join(" || ")}; then ${command}`,
  );
  return `if ${branches.join("; elif ")}; else ${plainApplyOf(directory)}; fi`;
}

interface AppliedLab {
  readonly handIn: readonly string[];
  readonly stage?: Pick<Stage, "directories">;
}

/** The directory of which this is the `applyLineOf`, if any. */
export function directoryAppliedBy({ stage }: AppliedLab, line: string): string | undefined {
  return stage?.directories.find((directory) => applyLineOf(directory) === line);
}

/** The commands that apply these files. A learner sees them, so a line of `applyLineOf` is reduced to the branch that runs. */
export function handInFor(lab: AppliedLab, files: FileTexts): readonly string[] {
  return lab.handIn.map((line) => {
    const directory = directoryAppliedBy(lab, line);
    if (directory === undefined) return line;
    const way = waysToApply(directory).find(([markers]) => markers.some((marker) => Object.hasOwn(files, marker)));
    return way?.[1] ?? plainApplyOf(directory);
  });
}
