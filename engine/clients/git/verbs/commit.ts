// `git commit` and `git revert`.
import { type Snapshot, snapshotOf, writeTree } from "../../../foundations/formats/git/objects.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import {
  allOperands,
  exitError,
  fatal,
  type Git,
  type GitSteps,
  hint,
  notSimulatedError,
  readText,
  usageError,
} from "../context.ts";
import { changesWithRenames, plainChanges } from "../diff/changes.ts";
import { mergeFiles } from "../diff/merge-files.ts";
import { countsOf, shortStat, summaryOf } from "../diff/stat.ts";
import { cleanMessage, type Commit, readCommit, subjectOf, writeCommit } from "../history/commits.ts";
import { formatDate, parseLooseDate } from "../history/dates.ts";
import { addressOf, currentDate, currentPerson, type Person, withoutCrud } from "../history/people.ts";
import { resolveCommit, resolveRange } from "../history/revisions.ts";
import { walk } from "../history/walk.ts";
import { pathFilter, pathsIn } from "../paths.ts";
import { branchOf, headFiles, headId, moveHead, shortId } from "../refs.ts";
import { stage, updateFiles } from "../working-tree.ts";
import { checkKnownPaths } from "./restore.ts";
import { longStatus, statusOf } from "./status.ts";

export function* commit(git: Git): GitSteps<void> {
  const { repository, line } = git;
  const head = headId(repository);
  if (line.has("amend") && head === "") throw fatal("You have nothing to amend.");
  const amended = line.has("amend") ? readCommit(repository, head) : undefined;
  const parent = amended?.parent ?? head;
  const { files, paths } = filesToCommit(git);
  const author = authorOf(git, amended);
  const committer = currentPerson(git, "Committer");
  if (
    !line.has("allow-empty") &&
    plainChanges({ from: snapshotOf(repository.objects, parent), to: files }).length === 0
  ) {
    if (amended !== undefined) throw notSimulatedError("amending a commit so that it is empty", "add --allow-empty");
    throw nothingToCommit(git);
  }
  const message = yield* messageOf(git, amended);
  if (message === "") throw exitError("Aborting commit due to empty commit message.", 1);
  const signed = line.has("s") ? withSignOff(message, committer) : message;
  const made = writeCommit(repository, {
    tree: writeTree(repository.objects, files),
    parent,
    author,
    committer,
    message: signed,
  });
  for (const path of paths) stage(repository, path);
  moveHead(repository, made.id);
  const showsDate = line.has("date") || (amended !== undefined && !line.has("reset-author"));
  if (!line.has("q")) git.print(summaryText(git, made, { showsDate }));
}

function withSignOff(message: string, committer: Person): string {
  const signOff = `Signed-off-by: ${addressOf(committer)}\n`;
  const gap = /\n\n(?:[\w-]+: .*\n)+$/.test(message) ? "" : "\n";
  return message.endsWith(signOff) ? message : message + gap + signOff;
}

function nothingToCommit(git: Git): Error {
  git.print(longStatus(git, statusOf(git, []), "Initial commit"));
  return exitError("", 1);
}

/** The commit's files, and the paths that it takes from the working tree. */
function filesToCommit(git: Git): { readonly files: Snapshot; readonly paths: readonly string[] } {
  const { repository, line } = git;
  const words = allOperands(git);
  if (line.has("a") && words.length > 0) throw fatal(`paths '${words[0] ?? ""} ...' with -a does not make sense`);
  const known = pathsIn(repository.index, words.length > 0 ? headFiles(repository) : new Map());
  checkKnownPaths(git, words, known);
  const paths = line.has("a") || words.length > 0 ? known.filter(pathFilter(git, words)) : [];
  const files = new Map(words.length > 0 ? headFiles(repository) : repository.index);
  for (const path of paths) stage(repository, path, files);
  return { files, paths };
}

function authorOf(git: Git, amended: Commit | undefined): Person {
  const { line } = git;
  const kept = line.has("reset-author") ? undefined : amended?.author;
  const given = line.value("author");
  const dateText = line.value("date");
  const date = dateText === undefined ? undefined : parseLooseDate(dateText, git.now);
  if (given === undefined) return { ...(kept ?? currentPerson(git, "Author")), ...date };
  const [, name = "", email] = /^([^<]+)<([^>]*)>$/.exec(given) ?? [];
  if (email === undefined) throw notSimulatedError("searching for an author", "write --author='Name <email>'");
  return { ...(date ?? kept ?? currentDate(git, "Author")), name: withoutCrud(name), email: withoutCrud(email) };
}

function* messageOf({ line, directory }: Git, amended: Commit | undefined): GitSteps<string> {
  const file = line.value("F");
  if (line.has("m") && file !== undefined) throw fatal("options '-m' and '-F' cannot be used together");
  if (line.has("m")) return cleanMessage(line.values("m"));
  if (file === "-") {
    const input = yield { kind: "stdin" };
    return cleanMessage([input.kind === "file" ? input.text : ""]);
  }
  if (file === undefined) {
    if (line.has("no-edit")) return amended?.message ?? "";
    throw notSimulatedError(
      "an editor for the message",
      `add -m MESSAGE${amended === undefined ? "" : " or --no-edit"}`,
    );
  }
  const text = yield* readText(absolutePath(directory, file));
  if (text === undefined) throw fatal(`could not read log file '${file}': No such file or directory`);
  return cleanMessage([text]);
}

function summaryText(
  { repository, now, line }: Git,
  made: Commit,
  { showsDate }: { readonly showsDate: boolean },
): string {
  const { id, parent, author, committer, message } = made;
  const { objects } = repository;
  const changes = changesWithRenames(repository, { from: snapshotOf(objects, parent), to: snapshotOf(objects, id) });
  const isRoot = parent === "" && !line.has("amend");
  return [
    `[${branchOf(repository) ?? "detached HEAD"}${isRoot ? " (root-commit)" : ""} ${shortId(id)}] ${subjectOf(message)}\n`,
    addressOf(author) === addressOf(committer) ? "" : ` Author: ${addressOf(author)}\n`,
    showsDate ? ` Date: ${formatDate(author, "default", now)}\n` : "",
    shortStat(countsOf(repository, changes)),
    summaryOf(changes),
  ].join("");
}

export function revert(git: Git): void {
  const { repository, line } = git;
  if (line.operands.length === 0) throw usageError("revert [--no-edit] [-n] <commit>...");
  const unknown = line.operands.find((word) => (resolveRange(git, word) ?? resolveCommit(git, word)) === undefined);
  if (unknown !== undefined) throw fatal(`bad revision '${unknown}'`);
  const hasRange = line.operands.some((word) => resolveRange(git, word) !== undefined);
  const ids = hasRange
    ? walk(git, line.operands).map(({ id }) => id)
    : line.operands.map((word) => resolveCommit(git, word) ?? "");
  if (ids.length === 0) throw revertFailure("error: empty commit set passed");
  if (!line.has("n") && plainChanges({ from: headFiles(repository), to: repository.index }).length > 0)
    throw revertFailure(
      `error: your local changes would be overwritten by revert.\n${hint("commit your changes or stash them to proceed.")}`,
    );
  for (const id of new Set(ids)) revertOne(git, readCommit(repository, id));
}

const revertFailure = (message: string): Error => exitError(`${message}\nfatal: revert failed`, 128);

function revertOne(git: Git, reverted: Commit): void {
  const { repository, line } = git;
  const from = new Map(repository.index);
  const files = withoutCommit(git, reverted);
  const people = line.has("n")
    ? undefined
    : { author: currentPerson(git, "Author"), committer: currentPerson(git, "Committer") };
  const problem = updateFiles(repository, { from, to: files }, "merge");
  if (problem !== undefined) throw revertFailure(problem);
  if (people === undefined) return;
  if (plainChanges({ from, to: files }).length === 0) throw nothingToCommit(git);
  const message = `Revert "${reverted.message.split("\n")[0]}"\n\nThis reverts commit ${reverted.id}.\n`;
  const made = writeCommit(repository, {
    tree: writeTree(repository.objects, files),
    parent: headId(repository),
    ...people,
    message,
  });
  moveHead(repository, made.id);
  git.print(summaryText(git, made, { showsDate: true }));
}

/** The index without a commit's changes. */
function withoutCommit(git: Git, { id, parent }: Commit): Snapshot {
  const { objects, index } = git.repository;
  const versions = { base: snapshotOf(objects, id), ours: index, theirs: snapshotOf(objects, parent) };
  const merged = mergeFiles(git.repository, versions, (path) => git.print(`Auto-merging ${path}\n`));
  if (typeof merged !== "string") return merged;
  throw notSimulatedError(
    `a revert that conflicts in ${merged}`,
    "revert the later commits first, or edit the file and commit it",
  );
}
