// Commits. Merges are not simulated, so a commit has at most one parent.
import { headerOf, messageIn, readObject, writeObject } from "../../../foundations/formats/git/objects.ts";
import type { Git, Repository } from "../context.ts";
import { refId, shortId, shortName, upstreamOf } from "../refs.ts";
import { formatPerson, parsePerson, type Person } from "./people.ts";

export interface Commit {
  readonly id: string;
  readonly tree: string;
  /** Empty for a root commit. */
  readonly parent: string;
  readonly author: Person;
  readonly committer: Person;
  readonly message: string;
}

export function readCommit({ objects }: Repository, id: string): Commit {
  const object = readObject(objects, id);
  return {
    id,
    tree: headerOf(object, "tree"),
    parent: headerOf(object, "parent"),
    author: parsePerson(headerOf(object, "author")),
    committer: parsePerson(headerOf(object, "committer")),
    message: messageIn(object),
  };
}

export function writeCommit({ objects }: Repository, commit: Omit<Commit, "id">): Commit {
  const { tree, parent, author, committer, message } = commit;
  const people = `author ${formatPerson(author)}\ncommitter ${formatPerson(committer)}`;
  const text = `tree ${tree}\n${parent === "" ? "" : `parent ${parent}\n`}${people}\n\n${message}`;
  return { ...commit, id: writeObject(objects, { kind: "commit", text }) };
}

/** The commit and its ancestors, newest first. */
export function ancestry({ objects }: Repository, tip: string): readonly string[] {
  const ids: string[] = [];
  for (let id = tip; id !== ""; id = headerOf(readObject(objects, id), "parent")) ids.push(id);
  return ids;
}

/** Empty if the histories are unrelated. */
export function mergeBase(repository: Repository, tips: readonly [string, string]): string {
  const others = new Set(ancestry(repository, tips[1]));
  return ancestry(repository, tips[0]).find((id) => others.has(id)) ?? "";
}

export function subjectOf(message: string): string {
  return message.split("\n\n")[0].trimEnd().replaceAll("\n", " ");
}

export function bodyOf(message: string): string {
  return message.split("\n\n").slice(1).join("\n\n");
}

export function oneLine(repository: Repository, id: string): string {
  return `${shortId(id)} ${subjectOf(readCommit(repository, id).message)}`;
}

/** Joins the paragraphs of `-m`, and cleans their whitespace as git-stripspace(1) does. */
export function cleanMessage(paragraphs: readonly string[]): string {
  const lines = paragraphs
    .join("\n\n")
    .split("\n")
    .map((line) => line.trimEnd());
  const text = lines
    .filter((line, index) => line !== "" || (lines[index - 1] ?? "") !== "")
    .join("\n")
    .trimEnd();
  return text === "" ? "" : `${text}\n`;
}

export interface Tracking {
  readonly name: string;
  readonly isGone: boolean;
  readonly ahead: number;
  readonly behind: number;
}

/** How a branch differs from its upstream; undefined without one. */
export function trackingOf(git: Git, branch: string | undefined): Tracking | undefined {
  const { repository } = git;
  const upstream = upstreamOf(git, branch);
  if (upstream === undefined) return undefined;
  const theirs = new Set(ancestry(repository, refId(repository, upstream.ref)));
  const ours = ancestry(repository, refId(repository, `refs/heads/${branch ?? ""}`));
  const ahead = ours.filter((id) => !theirs.has(id)).length;
  return { name: shortName(upstream.ref), isGone: theirs.size === 0, ahead, behind: theirs.size - ours.length + ahead };
}

/** `ahead 1, behind 2`, or nothing. */
export function distanceText({ isGone, ahead, behind }: Tracking): string {
  if (isGone) return "gone";
  return [ahead > 0 ? [`ahead ${ahead}`] : [], behind > 0 ? [`behind ${behind}`] : []].flat().join(", ");
}
