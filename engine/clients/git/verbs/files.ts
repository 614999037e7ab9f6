// The commands that change which files are tracked: add, rm, mv, and ls-files to list them.
import { ignoredPartOf } from "../../../foundations/formats/git/ignore.ts";
import type { FileEntry } from "../../../foundations/formats/git/objects.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import {
  allOperands,
  exitError,
  fatal,
  type Git,
  type GitSteps,
  hint,
  linesText,
  readNames,
  usageError,
} from "../context.ts";
import { plainChanges, trackedFiles } from "../diff/changes.ts";
import { ignoreRulesOf, pathFilter, pathInRepository, pathsIn, quotePath, relativePath } from "../paths.ts";
import { headFiles } from "../refs.ts";
import { isSameEntry } from "../repository.ts";
import { putEntry, stage, untrackedPaths } from "../working-tree.ts";

export function* add(git: Git): GitSteps<void> {
  const { repository, line } = git;
  const { index, work } = repository;
  const words = allOperands(git);
  if (words.length === 0 && !line.has("A") && !line.has("u")) {
    const advice = `Maybe you wanted to say 'git add .'?\nTurn this message off by running\n"git config advice.addEmptyPathspec false"`;
    throw exitError(`Nothing specified, nothing added.\n${hint(advice)}`, 0);
  }
  const ignored = new Set(line.has("f") ? [] : untrackedPaths(repository).ignored);
  const known = pathsIn(index, work).filter((path) => !ignored.has(path));
  const refused = line.has("f") ? [] : ignoredAmong(git, words, [...ignored]);
  for (const word of words) {
    const isFound = known.some(pathFilter(git, [word])) || work.has(pathInRepository(git, word));
    if (!isFound && (yield* readNames(absolutePath(git.directory, word))) === undefined)
      throw fatal(`pathspec '${word}' did not match any files`);
  }
  const paths = known
    .filter(pathFilter(git, words))
    .filter((path) => !isSameEntry(index.get(path), work.get(path)) && (index.has(path) || !line.has("u")))
    .toSorted((one, other) => Number(index.has(other)) - Number(index.has(one)));
  if (line.has("v") || line.has("n"))
    git.print(linesText(paths.map((path) => `${work.has(path) ? "add" : "remove"} '${path}'`)));
  if (!line.has("n")) for (const path of paths) stage(repository, path);
  if (refused.length === 0) return;
  const advice =
    'Use -f if you really want to add them.\nTurn this message off by running\n"git config advice.addIgnoredFile false"';
  throw exitError(
    `The following paths are ignored by one of your .gitignore files:\n${linesText(refused)}${hint(advice)}`,
    1,
  );
}

/** The ignored files and directories that the words name directly. */
function ignoredAmong(git: Git, words: readonly string[], ignored: readonly string[]): readonly string[] {
  const rules = ignoreRulesOf(git.repository);
  const named = words.map((word) => `${pathInRepository(git, word)}/`);
  const parts = new Set(ignored.map((path) => ignoredPartOf(rules, path) ?? path));
  return [...parts].filter((part) => named.some((path) => path.startsWith(`${part}/`)));
}

export function remove(git: Git): void {
  const { repository, line } = git;
  const words = allOperands(git);
  if (words.length === 0) throw fatal("No pathspec was given. Which files should I remove?");
  const tracked = pathsIn(repository.index);
  for (const word of words) {
    const path = pathInRepository(git, word);
    if (!tracked.some(pathFilter(git, [word])) && !line.has("ignore-unmatch"))
      throw fatal(`pathspec '${word}' did not match any files`);
    if (!line.has("r") && tracked.some((other) => path === "" || other.startsWith(`${path}/`)))
      throw fatal(`not removing '${word}' recursively without -r`);
  }
  const paths = tracked.filter(pathFilter(git, words));
  if (!line.has("f")) checkRemovable(git, paths);
  if (!line.has("q")) git.print(linesText(paths.map((path) => `rm '${path}'`)));
  for (const path of paths) {
    repository.index.delete(path);
    if (!line.has("cached")) repository.work.delete(path);
  }
}

function checkRemovable({ repository, line }: Git, paths: readonly string[]): void {
  const { index, work } = repository;
  const head = headFiles(repository);
  const keep = "(use --cached to keep the file, or -f to force removal)";
  const problems = [
    [true, true, "staged content different from both the\nfile and the HEAD", "(use -f to force removal)"],
    [true, false, "changes staged in the index", keep],
    [false, true, "local modifications", keep],
  ] as const;
  const messages = problems.slice(0, line.has("cached") ? 1 : 3).flatMap(([isStaged, isEdited, what, advice]) => {
    const found = paths.filter(
      (path) =>
        work.has(path) &&
        isSameEntry(head.get(path), index.get(path)) !== isStaged &&
        isSameEntry(work.get(path), index.get(path)) !== isEdited,
    );
    const subject = found.length === 1 ? "file has" : "files have";
    const list = linesText(found.map((path) => `    ${path}`));
    return found.length === 0 ? [] : [`error: the following ${subject} ${what}:\n${list}${advice}`];
  });
  if (messages.length > 0) throw exitError(messages.join("\n"), 1);
}

export function* move(git: Git): GitSteps<void> {
  const { root, index, work } = git.repository;
  const words = allOperands(git);
  if (words.length < 2) throw usageError("mv [<options>] <source>... <destination>");
  const sources = words.map((word) => pathInRepository(git, word));
  const last = sources.pop() ?? "";
  const isIntoDirectory = (yield* readNames(absolutePath(root, last))) !== undefined;
  if (sources.length > 1 && !isIntoDirectory) throw fatal(`destination '${last}' is not a directory`);
  const hasSlash = !isIntoDirectory && words.at(-1)?.endsWith("/") === true;
  const moves: (readonly [string, string])[] = [];
  for (const source of sources) {
    const target = isIntoDirectory ? absolutePath(`/${last}`, source.split("/").at(-1)).slice(1) : last;
    const inside = pathsIn(work).filter((path) => `${path}/`.startsWith(`${source}/`));
    checkMove(git, { source, target: hasSlash && work.has(source) ? `${target}/` : target }, inside);
    if ((yield* readNames(absolutePath(root, `${target}/..`))) === undefined)
      throw fatal(`renaming '${source}' failed: No such file or directory`);
    if (git.line.has("v")) git.print(`Renaming ${source} to ${target}\n`);
    moves.push(...inside.map((path) => [path, target + path.slice(source.length)] as const));
  }
  for (const [from, to] of moves) for (const files of [index, work]) moveEntry(files, { from, to });
}

function moveEntry(files: Map<string, FileEntry>, { from, to }: Readonly<Record<"from" | "to", string>>): void {
  const entry = files.get(from);
  if (files.delete(from)) putEntry(files, to, entry);
}

/** `inside` has the files that would move. */
function checkMove(
  { repository, line }: Git,
  { source, target }: Readonly<Record<"source" | "target", string>>,
  inside: readonly string[],
): void {
  const { index, work } = repository;
  const isFile = work.has(source);
  const checks: readonly (readonly [boolean, string])[] = [
    [inside.length === 0, "bad source"],
    [`${target}/`.startsWith(`${source}/`), "can not move directory into itself"],
    [!inside.some((path) => index.has(path)), isFile ? "not under version control" : "source directory is empty"],
    [work.has(target) && !(isFile && line.has("f")), isFile ? "destination exists" : "cannot move directory over file"],
    [target.endsWith("/"), "destination directory does not exist"],
  ];
  const problem = checks.find(([applies]) => applies)?.[1];
  if (problem !== undefined) throw fatal(`${problem}, source=${source}, destination=${target}`);
  if (target.split("/").includes(".git")) throw fatal(`invalid path '${target}'`);
}

export function listFiles(git: Git): void {
  const { repository, line } = git;
  const { index } = repository;
  const words = allOperands(git);
  const filter = pathFilter(git, words.length === 0 ? ["."] : words);
  const show = (path: string): string => quotePath(relativePath(git, path));
  const { untracked, ignored } = untrackedPaths(repository);
  const others = [...untracked, ...(line.has("exclude-standard") ? [] : ignored)].toSorted();
  if (line.has("o")) git.print(linesText(others.filter(filter).map(show)));
  const changes = new Map(
    plainChanges({ from: index, to: trackedFiles(repository) }).map((one) => [one.path, one.status]),
  );
  const isCached = line.has("c") || line.has("s") || !["o", "m", "d"].some(line.has);
  for (const path of pathsIn(index).filter(filter)) {
    const prefix = line.has("s") ? `${index.get(path)?.mode ?? ""} ${index.get(path)?.id ?? ""} 0\t` : "";
    const reasons = [isCached, line.has("d") && changes.get(path) === "D", line.has("m") && changes.has(path)];
    git.print(`${prefix}${show(path)}\n`.repeat(reasons.filter(Boolean).length));
  }
}
