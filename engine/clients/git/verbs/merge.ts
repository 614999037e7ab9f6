// `git merge` and `git pull`, where they can fast-forward or rebase.
import { peel, snapshotOf } from "../../../foundations/formats/git/objects.ts";
import { exitError, fatal, type Git, type GitSteps, hint, notSimulatedError } from "../context.ts";
import { changesWithRenames } from "../diff/changes.ts";
import { countsOf, fullStat, summaryOf } from "../diff/stat.ts";
import { mergeBase } from "../history/commits.ts";
import { resolveCommit } from "../history/revisions.ts";
import { branchOf, headFiles, headId, moveHead, refId, REMOTES, shortId, upstreamOf } from "../refs.ts";
import { isEnabled, settingOf } from "../settings.ts";
import type { Remote } from "../transport.ts";
import { updateFiles } from "../working-tree.ts";
import { defaultRemote, fetchFrom } from "./fetch.ts";
import { rebaseOnto, uncommittedChanges } from "./rebase.ts";
import { remoteNames } from "./remote.ts";

const DIVERGED_ADVICE = `You have divergent branches and need to specify how to reconcile them.
You can do so by running one of the following commands sometime before
your next pull:

  git config pull.rebase false  # merge
  git config pull.rebase true   # rebase
  git config pull.ff only       # fast-forward only

You can replace "git config" with "git config --global" to set a default
preference for all repositories. You can also pass --rebase, --no-rebase,
or --ff-only on the command line to override the configured default per
invocation.`;

const NO_FAST_FORWARD = "Not possible to fast-forward, aborting.";

export function merge(git: Git): void {
  const { repository, line } = git;
  const [word = upstreamOf(git, branchOf(repository))?.ref, another] = line.operands;
  if (word === undefined) throw fatal("No remote for the current branch.");
  if (another !== undefined) throw notSimulatedError("merging several branches");
  const id = resolveCommit(git, word);
  if (id === undefined) throw exitError(`merge: ${word} - not something we can merge`, 1);
  if (hasDiverged(git, id)) throw line.has("ff-only") ? fatal(NO_FAST_FORWARD) : mergeGap();
  fastForward(git, id);
}

function mergeGap(): Error {
  return notSimulatedError("a merge of branches that have diverged", "use git pull --rebase or git rebase");
}

function hasDiverged({ repository }: Git, id: string): boolean {
  const head = headId(repository);
  return head !== "" && ![head, id].includes(mergeBase(repository, [head, id]));
}

function fastForward(git: Git, id: string): void {
  const { repository, line } = git;
  const print = (text: string): void => git.print(line.has("q") ? "" : text);
  const head = headId(repository);
  if (mergeBase(repository, [head, id]) === id) return print("Already up to date.\n");
  const comparison = { from: headFiles(repository), to: snapshotOf(repository.objects, id) };
  if (head !== "") print(`Updating ${shortId(head)}..${shortId(id)}\n`);
  const problem = updateFiles(repository, comparison, "merge");
  if (problem !== undefined) throw exitError(problem, 1);
  moveHead(repository, id);
  if (head === "") return;
  repository.refs.set("ORIG_HEAD", head);
  const changes = changesWithRenames(repository, comparison);
  print(`Fast-forward\n${fullStat(countsOf(repository, changes))}${summaryOf(changes)}`);
}

export function* pull(git: Git): GitSteps<void> {
  const { repository, line } = git;
  const rebases = line.has("r") || line.has("no-rebase") ? line.has("r") : isEnabled(git, "pull.rebase");
  const problem = rebases === true ? uncommittedChanges(git) : undefined;
  if (problem !== undefined)
    throw exitError(`error: cannot pull with rebase: ${problem}\nerror: please commit or stash them.`, 128);
  const fetchedBefore = lastFetched(git);
  const id = yield* fetchForPull(git);
  if (hasDiverged(git, id)) checkMayRebase(git, rebases);
  const isBehind = mergeBase(repository, [headId(repository), id]) === headId(repository);
  if (rebases === true && !isBehind) return rebaseOnto(git, { onto: id, fetchedBefore });
  if (isEnabled(git, "pull.ff") === false) throw notSimulatedError("a merge commit, which pull.ff=false asks for");
  fastForward(git, id);
}

/** Where the branch to pull was at the previous fetch. */
function lastFetched(git: Git): string {
  const { repository, line } = git;
  const ref = line.operands.length > 1 ? REMOTES + line.operands.join("/") : upstreamOf(git, branchOf(repository))?.ref;
  return refId(repository, ref ?? "");
}

/** `rebases` is undefined if neither a flag nor a setting decides it. */
function checkMayRebase(git: Git, rebases: boolean | undefined): void {
  const { line } = git;
  if (line.has("ff-only") || (settingOf(git, "pull.ff") === "only" && !line.has("r") && !line.has("no-rebase")))
    throw fatal(NO_FAST_FORWARD);
  if (rebases === false) throw mergeGap();
  if (rebases === undefined)
    throw exitError(`${hint(DIVERGED_ADVICE)}\nfatal: Need to specify how to reconcile divergent branches.`, 128);
}

/** Git runs the fetch as another program, and exits with 1 if that fails. */
function* fetchOrFail(git: Git, name: string, words: readonly string[]): GitSteps<Remote> {
  try {
    return yield* fetchFrom(git, name, words);
  } catch (caught) {
    throw caught instanceof Error && "code" in caught ? exitError(caught.message, 1) : caught;
  }
}

/** Returns the commit to merge. */
function* fetchForPull(git: Git): GitSteps<string> {
  const { repository, line } = git;
  const [name = defaultRemote(git), ...words] = line.operands;
  if (words.length > 1) throw notSimulatedError("merging several branches");
  const names = remoteNames(repository);
  const remote = line.operands.length > 0 || names.includes(name) ? yield* fetchOrFail(git, name, words) : undefined;
  const upstream = upstreamOf(git, branchOf(repository));
  if (words.length > 0 || (upstream?.remote === name && remote?.refs.has(upstream.merge) === true))
    return peel(repository.objects, refId(repository, "FETCH_HEAD"));
  return failWithoutBranch(git, name);
}

function failWithoutBranch(git: Git, name: string): never {
  const { repository, line } = git;
  const names = remoteNames(repository);
  const branch = branchOf(repository);
  const upstream = upstreamOf(git, branch);
  if (line.operands.length > 0 && branch !== undefined && upstream?.remote !== name)
    throw exitError(
      `You asked to pull from the remote '${name}', but did not specify\na branch. Because this is not the default configured remote\nfor your current branch, you must specify a branch on the command line.`,
      1,
    );
  if (upstream !== undefined)
    throw exitError(
      `Your configuration specifies to merge with the ref '${upstream.merge}'\nfrom the remote, but no such ref was fetched.`,
      1,
    );
  const action = line.has("r") ? "rebase against" : "merge with";
  const usage = `Please specify which branch you want to ${action}.\nSee git-pull(1) for details.\n\n    git pull <remote> <branch>\n`;
  if (branch === undefined) throw exitError(`You are not currently on a branch.\n${usage}`, 1);
  const command = `git branch --set-upstream-to=${names.length === 1 ? (names[0] ?? "") : "<remote>"}/<branch> ${branch}`;
  throw exitError(
    `There is no tracking information for the current branch.\n${usage}\nIf you wish to set tracking information for this branch you can do so with:\n\n    ${command}\n`,
    1,
  );
}
