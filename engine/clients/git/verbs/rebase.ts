// `git rebase`, where no commit conflicts. Not simulated: the reflog, which finds the fork point of an earlier fetch.
import { snapshotOf, writeTree } from "../../../foundations/formats/git/objects.ts";
import { exitError, fatal, type Git, hint, notSimulatedError } from "../context.ts";
import { plainChanges, trackedFiles } from "../diff/changes.ts";
import { mergeFiles } from "../diff/merge-files.ts";
import { ancestry, readCommit, writeCommit } from "../history/commits.ts";
import { currentPerson } from "../history/people.ts";
import { resolveCommit } from "../history/revisions.ts";
import { branchOf, headFiles, headId, HEADS, moveHead, shortId, upstreamOf } from "../refs.ts";
import { updateFiles } from "../working-tree.ts";

const SKIPPED_ADVICE = `use --reapply-cherry-picks to include skipped commits
Disable this message with "git config advice.skippedCherryPicks false"`;

export function rebase(git: Git): void {
  const { repository, line } = git;
  const [word = upstreamOf(git, branchOf(repository))?.ref, another] = line.operands;
  if (word === undefined || another !== undefined)
    throw notSimulatedError("this form of git rebase", "name one revision");
  const onto = resolveCommit(git, word);
  if (onto === undefined) throw fatal(`invalid upstream '${word}'`);
  const problem = uncommittedChanges(git);
  if (problem !== undefined)
    throw exitError(`error: cannot rebase: ${problem}\nerror: Please commit or stash them.`, 1);
  rebaseOnto(git, { onto, fetchedBefore: "" });
}

export function uncommittedChanges({ repository }: Git): string | undefined {
  const isEdited = plainChanges({ from: repository.index, to: trackedFiles(repository) }).length > 0;
  const isStaged = plainChanges({ from: headFiles(repository), to: repository.index }).length > 0;
  if (!isEdited) return isStaged ? "Your index contains uncommitted changes." : undefined;
  return `You have unstaged changes.${isStaged ? "\nerror: additionally, your index contains uncommitted changes." : ""}`;
}

/** The history of `fetchedBefore` is not replayed, so a commit that a forced push has removed stays removed. */
export function rebaseOnto(
  git: Git,
  { onto, fetchedBefore }: Readonly<Record<"onto" | "fetchedBefore", string>>,
): void {
  const { repository, line } = git;
  const head = headId(repository);
  const branch = branchOf(repository);
  const history = ancestry(repository, head);
  if (history.includes(onto))
    return git.print(line.has("q") ? "" : `Current branch ${branch ?? "HEAD"} is up to date.\n`);
  const upstream = new Set([onto, fetchedBefore].flatMap((id) => ancestry(repository, id)));
  const own = history.filter((id) => !upstream.has(id)).toReversed();
  const skipped: string[] = [];
  let tip = onto;
  for (const id of own) {
    const next = replay(git, { id, tip });
    if (next === tip) skipped.push(`warning: skipped previously applied commit ${shortId(id)}\n`);
    tip = next;
  }
  const problem = updateFiles(
    repository,
    { from: headFiles(repository), to: snapshotOf(repository.objects, tip) },
    "checkout",
  );
  if (problem !== undefined) throw exitError(`${problem}\nerror: could not detach HEAD`, 1);
  moveHead(repository, tip);
  repository.refs.set("ORIG_HEAD", head);
  if (line.has("q")) return;
  if (skipped.length > 0) git.warn(`${skipped.join("")}${hint(SKIPPED_ADVICE)}\n`);
  git.warn(`Successfully rebased and updated ${branch === undefined ? "detached HEAD" : HEADS + branch}.\n`);
}

/** Returns the new tip, or the same one if it already has the commit's changes. */
function replay(git: Git, { id, tip }: Readonly<Record<"id" | "tip", string>>): string {
  const { repository } = git;
  const { objects } = repository;
  const commit = readCommit(repository, id);
  const base = snapshotOf(objects, commit.parent);
  const files = mergeFiles(repository, { base, ours: snapshotOf(objects, tip), theirs: snapshotOf(objects, id) });
  if (typeof files === "string")
    throw notSimulatedError(
      `a rebase that conflicts in ${files}`,
      "keep your commits with git branch NAME, run git fetch, move to the other commit with git reset --hard, and edit the file again",
    );
  const tree = writeTree(objects, files);
  if (tree === readCommit(repository, tip).tree && commit.tree !== writeTree(objects, base)) return tip;
  return writeCommit(repository, { ...commit, tree, parent: tip, committer: currentPerson(git, "Committer") }).id;
}
