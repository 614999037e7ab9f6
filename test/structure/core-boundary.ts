// The core is the grader, the runtime and the level code. It runs every kind of exercise, and knows none of them: a
// kind brings what it needs through its `Lab` (see labs/model/traits.ts).
import { posix } from "node:path";
import { importsOf, type SourceFile, withoutComments } from "./tree.ts";

const CORE = [
  "labs/{scenario,model,checks,grading}",
  "src/runtime",
  "src/workbench/worker",
  "src/features/lab/{model,reply,level,series}",
].join(",");

const KIND_WORDS = /^(?:drill|shop|exam|paper|incident|postmortem)s?$/;

/** Where the code of those kinds is, beside the paths that have one of their words. */
const KIND_DIRECTORIES = /^(?:labs\/kinds\/(?!quiz\/)|src\/(?:kinds|backup)\/)/;

/** A test of a lab's id for a prefix that is written out, which is how a kind with a new name would get in. */
const ID_PREFIX = /\b(?:id|lab|lab"\])\.startsWith\(["'`][\w-]+\//;

export function isInCore({ path }: SourceFile): boolean {
  return posix.matchesGlob(path, `{${CORE}}/**`);
}

/** The names that the two packages' entry points export from the code of a kind. */
export function exportsOfKinds(files: readonly SourceFile[]): ReadonlySet<string> {
  const names = files
    .filter(({ path }) => path === "labs/index.ts" || path === "engine/index.ts")
    .flatMap(({ path, text }) =>
      [...text.matchAll(/^export (?:type )?\{([^}]*)\} from "(.*)"/gm)]
        .filter(([, , from = ""]) => belongsToKind(posix.join(path, "..", from)))
        .flatMap(([, list = ""]) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    );
  return new Set(names);
}

/** What a file knows of a kind, by its path, imports, names and strings. A comment may cite a kind as an example. */
export function knowledgeOfKinds(file: SourceFile, kindExports: ReadonlySet<string>): readonly string[] {
  const code = withoutComments(file.text);
  const paths = importsOf(file).map(({ to }) => to);
  const imported = [...code.matchAll(/\{([^{}]*)\} from "@workbook\//g)].flatMap(([, list = ""]) => list.split(/\W+/));
  const found = [
    ...paths.filter(belongsToKind).map((path) => `imports ${path}`),
    ...imported.filter((name) => kindExports.has(name)).map((name) => `imports ${name}`),
    ...`${file.path} ${code}`
      .split(/\W+/)
      .filter(namesKind)
      .map((name) => `names ${name}`),
    ...(ID_PREFIX.test(code) ? ["tests the prefix of an id"] : []),
  ];
  return [...new Set(found)];
}

function belongsToKind(path: string): boolean {
  return KIND_DIRECTORIES.test(path) || namesKind(path);
}

/** By whole words, so that `examStore` and `MOCK_EXAM` count, and `example` does not. */
function namesKind(text: string): boolean {
  return (text.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? []).some((word) => KIND_WORDS.test(word.toLowerCase()));
}
