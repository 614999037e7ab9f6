// The layers of `labs` and `src`, from the bottom up. A directory may import only those that its row lists, which must be in earlier rows.

const MODEL = ["labs/scenario", "labs/model"];
const GRADER = [...MODEL, "labs/text", "labs/checks", "labs/grading"];
const MACHINERY = [...GRADER, "labs/authoring", "labs/demonstrations", "labs/format", "labs/templating"];

const FORMATS = ["src/text", "src/runtime/protocol"];
const WITHOUT_PAGE = [...FORMATS, "src/runtime/console", "src/runtime/own-files", "src/runtime/storage"];
const RUNTIME = [...WITHOUT_PAGE, "src/runtime/simulation", "src/runtime/client"];
const KINDS = ["src/kinds", "src/backup", "src/assignment"];
const SHARED = [...RUNTIME, ...KINDS, "src/ui", "src/pictures", "src/workbench"];
/** Each may import those before it. The files directly in `src/features/lab` come last. */
const LAB = [
  ...[
    "text",
    "model/grade",
    "model/steps",
    "model/evaluator",
    "model/loop",
    "model/editing",
    "model/levels",
    "reply",
    "state",
    "widgets",
    "series",
    "questions",
    "result",
    "task",
    "level",
    "chapter-cluster",
    "screens",
  ].map((name) => `src/features/lab/${name}`),
  "src/features/lab",
];
const LAB_WITHOUT_REACT = LAB.slice(0, LAB.indexOf("src/features/lab/state"));
const FEATURES = [
  ...["playground", "project", "quiz", "incident", "exam", "drill", "progress", "book", "assignment"].map(
    (name) => `src/features/${name}`,
  ),
  ...LAB,
];
const ON_DISK = [
  "src/disk",
  "src/platform",
  "src/translations",
  "src/lab-files",
  "src/cards",
  "src/server",
  "src/tools/run.ts",
  "src/tools/install",
];

/** Each may import those before it, and the files directly in `src/cli`, of which only the entry points import a directory. */
const COMMAND = [
  // Files and the terminal.
  ...["output", "input", "cluster-client", "serve", "kubectl", "text-picture"],
  // What is assigned.
  ...["pins", "custom-labs", "exercises", "lock", "submission", "repository", "handout", "assign"],
  // Simulations.
  ...["cluster-shell", "threads", "verify"],
  // A grade: its results and their reports, the search for work, and the grading itself.
  ...["results", "roster", "reporters", "collect", "real-cluster", "grade", "drill"],
  // What a learner opens.
  ...["console", "project", "shell", "exam", "incident", "play", "commands"],
].map((name) => `src/cli/${name}`);
const COMMAND_ENTRIES = ["src/cli/main.ts", "src/cli/program.ts"];
/** The rule `stayOffThePage` narrows this down to single files. */
const BELOW_COMMAND = [...SHARED, ...ON_DISK, "src/features/project", "src/features/quiz", ...LAB_WITHOUT_REACT];

export const DIRECTORY_LAYERS: Readonly<Record<string, readonly string[]>> = {
  "labs/files": [],
  "labs/scenario": [],
  "labs/model": ["labs/scenario"],
  "labs/text": MODEL,
  "labs/checks": MODEL,
  "labs/grading": [...MODEL, "labs/text", "labs/checks"],
  "labs/authoring": GRADER,
  "labs/demonstrations": GRADER,
  "labs/format": [...GRADER, "labs/authoring"],
  "labs/templating": [...GRADER, "labs/format"],
  "labs/kinds/quiz": MACHINERY,
  "labs/kinds/year": MACHINERY,
  "labs/kinds/drill": MACHINERY,
  "labs/kinds/incidents": MACHINERY,
  // An exam's troubleshooting tasks are incidents.
  "labs/kinds/exams": [...MACHINERY, "labs/kinds/incidents"],
  "labs/chapters": MACHINERY,
  "labs/catalog": [...MACHINERY, "labs/chapters", "labs/kinds/quiz", "labs/kinds/incidents", "labs/kinds/exams"],
  "labs/verify": [...MACHINERY, "labs/chapters", "labs/kinds/quiz"],

  "src/disk": [],
  "src/platform": [],
  "src/translations": ["src/disk"],
  "src/lab-files": ["src/disk", "src/translations"],
  "src/text": [],
  "src/css": [],
  "src/runtime/protocol": ["src/text"],
  "src/runtime/console": FORMATS,
  "src/runtime/own-files": FORMATS,
  "src/runtime/storage": FORMATS,
  "src/runtime/client": FORMATS,
  "src/runtime/simulation": [...FORMATS, "src/runtime/console", "src/lab-files"],
  "src/kinds": [...WITHOUT_PAGE, "src/runtime/client"],
  "src/backup": [...FORMATS, "src/runtime/storage", "src/kinds"],
  "src/assignment": [...FORMATS, "src/runtime/storage", "src/kinds", "src/backup"],
  "src/ui": [...FORMATS, "src/runtime/storage", "src/backup", "src/assignment"],
  "src/pictures": [...RUNTIME, "src/ui"],
  "src/workbench": [...RUNTIME, "src/kinds", "src/ui", "src/pictures"],

  // A feature imports another only to show it: a lab shows a stage's scorecard, and a chapter its labs.
  "src/features/playground": SHARED,
  "src/features/project": SHARED,
  "src/features/exam": SHARED,
  "src/features/drill": SHARED,
  ...Object.fromEntries(
    LAB.map((layer, index) => [layer, [...SHARED, "src/features/project", ...LAB.slice(0, index)]]),
  ),
  "src/features/quiz": [...SHARED, "src/features/playground"],
  "src/features/incident": [...SHARED, ...LAB],
  "src/features/progress": [...SHARED, "src/features/quiz"],
  "src/features/book": [...SHARED, ...LAB, "src/features/quiz"],
  "src/features/assignment": [...SHARED, ...LAB, "src/features/quiz", "src/features/incident", "src/features/progress"],

  "src/worker": [...SHARED, ...FEATURES],
  "src/pages": [...SHARED, ...FEATURES],
  "src/theme": [...SHARED, ...FEATURES],
  "src/cards": [...FORMATS, "src/ui"],
  "src/server": [],
  "src/tools/run.ts": [],
  "src/tools/install": ["src/disk", "src/platform", "src/tools/run.ts"],
  "src/cli": BELOW_COMMAND,
  ...Object.fromEntries(
    [...COMMAND, ...COMMAND_ENTRIES].map((layer, index, all) => [
      layer,
      [...BELOW_COMMAND, "src/cli", ...all.slice(0, index)],
    ]),
  ),
  "src/tools": [...SHARED, ...FEATURES, ...ON_DISK, ...COMMAND, ...COMMAND_ENTRIES, "src/cli"],
};

/** The innermost row that contains the file. */
export function findLayer(path: string): string | undefined {
  return Object.keys(DIRECTORY_LAYERS)
    .filter((layer) => `${path}/`.startsWith(`${layer}/`))
    .toSorted((one, other) => other.length - one.length)[0];
}
