// `git push`, with `push.default=simple`.
import { peel, readObject } from "../../../foundations/formats/git/objects.ts";
import { exitError, fatal, type Git, type GitSteps, hint, linesText, notSimulatedError } from "../context.ts";
import { ancestry } from "../history/commits.ts";
import { refOf, resolveRevision } from "../history/revisions.ts";
import {
  branchOf,
  HEADS,
  isValidName,
  refId,
  refsBelow,
  REMOTES,
  setUpstream,
  shortId,
  shortName,
  TAGS,
  upstreamOf,
} from "../refs.ts";
import { isEnabled } from "../settings.ts";
import { findRemote, isOnLaptop, missingRemote, type Remote, sendUpdates, urlOf } from "../transport.ts";
import { defaultRemote } from "./fetch.ts";
import { NO_DESTINATION, noBranchText, noUpstreamText, otherNameText, rejectionAdvice } from "./push-messages.ts";

interface Update {
  /** The local ref or revision; empty for a deletion. */
  readonly source: string;
  readonly ref: string;
  readonly from: string;
  readonly to: string;
  readonly isForced: boolean;
}

export function* push(git: Git): GitSteps<void> {
  const { repository, line } = git;
  const [name = defaultRemote(git)] = line.operands;
  const url = urlOf(git, name);
  if (line.operands.length === 0 && url === name) throw fatal(NO_DESTINATION);
  const refspecs = refspecsOf(git, name);
  const found = yield* findRemote(git, url, repository.root);
  if (found === undefined && isOnLaptop(url)) throw missingRemote(url);
  const remote: Remote = found ?? { url, head: "", refs: new Map(), objects: new Map() };
  yield* applyUpdates(git, { ...remote, name }, updatesOf(git, remote, refspecs));
}

function* applyUpdates(
  git: Git,
  remote: Remote & { readonly name: string },
  updates: readonly Update[],
): GitSteps<void> {
  const { repository, line } = git;
  const { name, url } = remote;
  const changed = updates.filter(({ from, to }) => from !== to);
  const rejected = changed.filter((update) => rejectionOf(git, name, update) !== undefined);
  const accepted = changed.filter((update) => !rejected.includes(update));
  const reports = [...(line.has("q") ? [] : accepted), ...rejected].map((update) => reportOf(git, name, update));
  const reasons = rejected.map((update) => ({ ref: update.ref, reason: rejectionOf(git, name, update) ?? "" }));
  if (accepted.length > 0 && !line.has("n")) yield* sendUpdates(git, remote, accepted);
  if (reports.length > 0) git.warn(linesText([`To ${url}`, ...reports]));
  if (changed.length === 0 && !line.has("q")) git.warn("Everything up-to-date\n");
  if (url !== name && !line.has("n"))
    for (const update of updates) if (!rejected.includes(update)) track(git, name, update);
  if (rejected.length === 0) return;
  const advice = rejectionAdvice(reasons, repository.head);
  throw exitError(`error: failed to push some refs to '${url}'${advice === "" ? "" : `\n${hint(advice)}`}`, 1);
}

function refspecsOf(git: Git, name: string): readonly string[] {
  const { repository, line } = git;
  const words = line.operands.slice(1);
  if (line.has("d") && words.length === 0) throw fatal("--delete doesn't make sense without any refs");
  if (line.has("d")) return words.map((word) => `:${word}`);
  const extra = [
    ...(line.has("all") ? refsBelow(repository, HEADS) : []),
    ...(line.has("tags") ? refsBelow(repository, TAGS) : []),
  ];
  if (words.length > 0 || line.has("all") || line.has("tags")) return [...words, ...extra];
  const branch = branchOf(repository);
  if (branch === undefined) throw fatal(noBranchText(name));
  const upstream = upstreamOf(git, branch);
  if (name !== defaultRemote(git)) return [repository.head];
  if (upstream === undefined && isEnabled(git, "push.autoSetupRemote") !== true)
    throw fatal(noUpstreamText(name, branch));
  if (upstream !== undefined && upstream.merge !== repository.head)
    throw fatal(otherNameText(name, shortName(upstream.merge)));
  return [repository.head];
}

function updatesOf(git: Git, remote: Remote, refspecs: readonly string[]): readonly Update[] {
  const { repository, line } = git;
  const { objects } = repository;
  const named = refspecs.map((refspec) => updateOf(git, remote, refspec));
  const commits = new Set(named.flatMap(({ to }) => (to === "" ? [] : ancestry(repository, peel(objects, to)))));
  const followed = (line.has("follow-tags") ? refsBelow(repository, TAGS) : []).filter((ref) => {
    const id = refId(repository, ref);
    return !remote.refs.has(ref) && readObject(objects, id).kind === "tag" && commits.has(peel(objects, id));
  });
  const all = new Map(
    [...named, ...followed.map((ref) => updateOf(git, remote, ref))].map((update) => [update.ref, update]),
  );
  // Git lists the remote's own refs first.
  return [...new Set([...remote.refs.keys(), ...all.keys()])].flatMap((ref) => all.get(ref) ?? []);
}

function updateOf(git: Git, remote: Remote, refspec: string): Update {
  const [word, target] = refspec.replace(/^\+/, "").split(":");
  const failure = (problem: string): Error =>
    exitError(`error: ${problem}\nerror: failed to push some refs to '${remote.url}'`, 1);
  if (/\*|^\+?:?$/.test(refspec)) throw notSimulatedError(`the refspec ${refspec}`);
  const to = word === "" ? "" : resolveRevision(git, word);
  if (to === undefined) throw failure(`src refspec ${word} does not match any`);
  const ref = destinationOf(git, remote, { word, target });
  if (ref === undefined && word === "") throw failure(`unable to delete '${target ?? ""}': remote ref does not exist`);
  if (ref === undefined || !canHold(git, ref, to))
    throw notSimulatedError(`the refspec ${refspec}`, "write COMMIT:refs/heads/BRANCH");
  if (to === "" && ref === remote.head) throw notSimulatedError("deleting the remote's default branch");
  const isForced = refspec.startsWith("+") || git.line.has("f");
  return { source: refOf(git, word) ?? word, ref, from: remote.refs.get(ref) ?? "", to, isForced };
}

function canHold({ repository }: Git, ref: string, id: string): boolean {
  const kind = id === "" ? "commit" : readObject(repository.objects, id).kind;
  return isValidName(ref) && (kind === "commit" || (kind === "tag" && ref.startsWith(TAGS)));
}

function destinationOf(
  git: Git,
  { refs }: Remote,
  { word, target }: { word: string; target: string | undefined },
): string | undefined {
  const source = word === "HEAD" ? git.repository.head : (refOf(git, word) ?? "");
  const prefixOf = (ref: string): string | undefined => [HEADS, TAGS].find((prefix) => ref.startsWith(prefix));
  if (target === undefined) return prefixOf(source) === undefined ? undefined : source;
  if (prefixOf(target) !== undefined) return target;
  return [HEADS + target, TAGS + target].find((ref) => refs.has(ref)) ?? prefixOf(source)?.concat(target);
}

const trackingRef = (name: string, ref: string): string => ref.replace(HEADS, `${REMOTES}${name}/`);

function rejectionOf({ repository, line }: Git, name: string, { ref, from, to, isForced }: Update): string | undefined {
  if (isForced || from === "" || to === "") return undefined;
  if (line.has("force-with-lease"))
    return refId(repository, trackingRef(name, ref)) === from ? undefined : "stale info";
  if (ref.startsWith(TAGS)) return "already exists";
  if (!repository.objects.has(from)) return "fetch first";
  return ancestry(repository, to).includes(from) ? undefined : "non-fast-forward";
}

function reportOf(git: Git, name: string, update: Update): string {
  const { source, ref, from, to } = update;
  const row = (summary: string, note = ""): string =>
    ` ${summary.padEnd(19)} ${source === "" ? "" : `${shortName(source)} -> `}${shortName(ref)}${note && ` (${note})`}`;
  const rejection = rejectionOf(git, name, update);
  if (rejection !== undefined) return row("! [rejected]", rejection);
  if (to === "") return row("- [deleted]");
  if (from === "") return row(`* [new ${ref.startsWith(TAGS) ? "tag" : "branch"}]`);
  const isForward = ref.startsWith(HEADS) && ancestry(git.repository, to).includes(from);
  return isForward
    ? row(`  ${shortId(from)}..${shortId(to)}`)
    : row(`+ ${shortId(from)}...${shortId(to)}`, "forced update");
}

function track(git: Git, name: string, { source, ref, to }: Update): void {
  const { repository, line } = git;
  if (!ref.startsWith(HEADS)) return;
  if (to === "") return void repository.refs.delete(trackingRef(name, ref));
  repository.refs.set(trackingRef(name, ref), to);
  const local = source === "HEAD" ? repository.head : source;
  const isAutomatic =
    line.operands.length < 2 &&
    upstreamOf(git, shortName(local)) === undefined &&
    isEnabled(git, "push.autoSetupRemote") === true;
  if (!local.startsWith(HEADS) || !(line.has("u") || isAutomatic)) return;
  const message = setUpstream(repository, shortName(local), trackingRef(name, ref));
  if (!line.has("q")) git.print(message);
}
