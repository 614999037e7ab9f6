import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { chapterOf, labs, taskOf } from "@workbook/labs";
import { type Exercise, exerciseNamed, exercisesNamed } from "./assignment/exercise.ts";
import { exerciseFiles, type Files } from "./assignment/exercise-files.ts";
import { InvalidInput } from "./invalid.ts";
import { LOCK, lockText, type Policy } from "./lock/lock-file.ts";
import { shellWord } from "./printable.ts";
import { ROOT } from "./root.ts";
import { folderNamed } from "./submission/submission-folder.ts";
import { systemWords } from "./system-error.ts";
import { calledAs, EXIT, type Terminal } from "./terminal.ts";

const USAGE = "usage: workbook start ID [DIR], workbook start ID… --assignment DIR, or workbook start --all [DIR]";

/** `workbook start`: writes the directory of one lab or quiz, or an assignment. It never overwrites a file. */
export function start(args: readonly string[], terminal: Terminal): number {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      solution: { type: "boolean", default: false },
      all: { type: "boolean", default: false },
      assignment: { type: "string" },
      "hide-answers": { type: "boolean", default: false },
      "seed-per-learner": { type: "boolean", default: false },
    },
  });
  const policy = {
    ...(values["hide-answers"] ? { hideAnswers: true } : {}),
    ...(values["seed-per-learner"] ? { seedPerLearner: true } : {}),
  };
  const { ids, directory } = selection(positionals, values);
  const exercises = [...new Set(ids.flatMap(exercisesNamed))];
  const [id = ""] = ids;
  const grade = `${calledAs(terminal)} grade ${shellWord(directory)}`;
  if (values.all || values.assignment !== undefined || chapterOf(id) !== undefined) {
    write(folderNamed(directory, terminal.workingDirectory), assignmentFiles(exercises, policy, values.solution));
    const points = exercises.reduce((sum, exercise) => sum + exercise.points, 0);
    terminal.out(`Wrote an assignment worth ${points} points to ${directory}. Its README.md lists the work.\n`);
    terminal.out(`Then: ${grade} --locked ${shellWord(`${directory}/${LOCK}`)}\n`);
    return EXIT.passed;
  }
  if (Object.keys(policy).length > 0) throw new InvalidInput("--hide-answers and --seed-per-learner need --assignment");
  const exercise = exerciseNamed(id);
  const files = exerciseFiles(exercise, values.solution);
  write(folderNamed(directory, terminal.workingDirectory), files);
  terminal.out(`${exercise.title}\n\n${"lab" in exercise ? `${taskOf(id)}\n\n` : ""}`);
  terminal.out(`Work in ${directory}: ${Object.keys(files).join(", ")}. Then: ${grade}\n`);
  return EXIT.passed;
}

function selection(
  positionals: readonly string[],
  { all, assignment }: { readonly all: boolean; readonly assignment?: string | undefined },
): { readonly ids: readonly string[]; readonly directory: string } {
  const given = all ? labs.map(({ id }) => id) : positionals.slice(0, 1);
  const rest = positionals.slice(all ? 0 : 1);
  if (given.length === 0 || (assignment === undefined && rest.length > 1)) throw new InvalidInput(USAGE);
  if (assignment !== undefined) return { ids: [...given, ...rest], directory: assignment };
  return { ids: given, directory: rest[0] ?? (all ? "workbook-class" : (given[0] ?? "")) };
}

function assignmentFiles(exercises: readonly Exercise[], policy: Policy, isSolution: boolean): Files {
  const commit = installedCommit();
  const template = (name: string): string =>
    readFileSync(join(ROOT, "static/class", name), "utf8").replace("WORKBOOK_COMMIT", commit);
  const rows = exercises.map(({ id, title, points }) => `| [${id}](${id}/) | ${title} | ${points} |\n`);
  const work = exercises.flatMap((exercise) =>
    Object.entries(exerciseFiles(exercise, isSolution)).map(
      ([name, text]) => [`${exercise.id}/${name}`, text] as const,
    ),
  );
  return {
    [LOCK]: lockText(exercises, policy),
    "README.md": `${template("README.md")}\n## The work\n\n| Directory | Title | Points |\n| --- | --- | --- |\n${rows.join("")}`,
    ".github/workflows/grade.yml": template("github-actions.yml"),
    ".gitlab-ci.yml": template("gitlab-ci.yml"),
    "grade.sh": template("grade.sh"),
    ...Object.fromEntries(work),
  };
}

/** The workflows grade with the commit that wrote the lock file. The package records it; any other copy without Git history names the main branch. */
function installedCommit(): string {
  const git = spawnSync("git", ["--git-dir", join(ROOT, ".git"), "rev-parse", "HEAD"], { encoding: "utf8" });
  if (git.status === 0) return git.stdout.trim();
  const file = join(ROOT, "dist/package.json");
  const built = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as { readonly gitHead?: string }) : {};
  return built.gitHead ?? "main";
}

function write(path: string, files: Files): void {
  const file = Object.keys(files)
    .map((name) => join(path, name))
    .find((one) => existsSync(one));
  if (file !== undefined) throw new InvalidInput("is there already; nothing was written", { file });
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      writeFileSync(join(path, name), text, { flag: "wx", mode: name.endsWith(".sh") ? 0o755 : 0o644 });
    }
  } catch (error) {
    throw new InvalidInput(`cannot write: ${systemWords(error)}`, { file: path });
  }
}
