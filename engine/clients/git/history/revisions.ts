// The revisions and ranges of gitrevisions(7). Not modeled: the reflog, and searches by message.
import { peel, readObject, treeEntries, treeOf } from "../../../foundations/formats/git/objects.ts";
import { exitError, fatal, type Git, notSimulatedError } from "../context.ts";
import { pathFilter, pathInRepository } from "../paths.ts";
import { branchOf, fullName, headId, HEADS, refId, upstreamOf } from "../refs.ts";
import { ancestry, readCommit } from "./commits.ts";

/** The id of any object; undefined if the word names none. */
export function resolveRevision(git: Git, word: string): string | undefined {
  if (/^:\/|\^[!@-]|\^\{(?!(?:commit|tree)?\})|@\{(?!(?:u|upstream)\})/.test(word))
    throw notSimulatedError(`the revision ${word}`, "use a name, an id, ~N or ^");
  if (word.includes(":")) return resolveFile(git, word);
  const [, name = "", suffixes = ""] = /^([^~^]*)(.*)$/s.exec(word) ?? [];
  const steps = suffixes.match(/\^\{\w*\}|[~^]\d*/g) ?? [];
  if (steps.join("") !== suffixes) return undefined;
  const id = steps.reduce((from, step) => (from === "" ? "" : follow(git, from, step)), resolveName(git, name));
  return id === "" ? undefined : id;
}

/** The ref that a name means, which may end in `@{upstream}`. */
export function refOf(git: Git, name: string): string | undefined {
  const [, named] = /^(.*)@\{(?:u|upstream)\}$/.exec(name) ?? [];
  if (named === undefined) return fullName(git.repository, name);
  const branch = ["", "HEAD"].includes(named) ? branchOf(git.repository) : named;
  if (branch === undefined) throw fatal("HEAD does not point to a branch");
  if (!git.repository.refs.has(HEADS + branch)) throw fatal(`no such branch: '${branch}'`);
  const upstream = upstreamOf(git, branch);
  if (upstream === undefined) throw fatal(`no upstream configured for branch '${branch}'`);
  return upstream.ref;
}

function resolveName(git: Git, name: string): string {
  const { repository } = git;
  if (name === "HEAD" || name === "@") return headId(repository);
  const ref = refOf(git, name);
  if (ref !== undefined) return refId(repository, ref);
  const prefix = name.toLowerCase();
  const found = /^[\da-f]{4,40}$/.test(prefix)
    ? [...repository.objects.keys()].filter((id) => id.startsWith(prefix))
    : [];
  if (found.length > 1) throw fatal(`short object ID ${name} is ambiguous`);
  return found[0] ?? "";
}

function follow({ repository }: Git, from: string, step: string): string {
  const { objects } = repository;
  const id = peel(objects, from);
  const { kind } = readObject(objects, id);
  if (step === "^{}") return id;
  if (step === "^{tree}") return kind === "blob" ? "" : treeOf(objects, id);
  if (kind !== "commit") return "";
  if (step === "^{commit}" || step === "^0") return id;
  const count = Number(step.slice(1) || 1);
  if (step.startsWith("~")) return ancestry(repository, id)[count] ?? "";
  return count === 1 ? readCommit(repository, id).parent : "";
}

function resolveFile(git: Git, word: string): string | undefined {
  const { objects, index, work } = git.repository;
  const revision = word.slice(0, word.indexOf(":"));
  const typed = word.slice(revision.length + 1);
  const path = /^\.\.?\//.test(typed) ? pathInRepository(git, typed) : typed;
  if (revision === "") {
    const problem = work.has(path)
      ? "exists on disk, but not in the index"
      : "does not exist (neither on disk nor in the index)";
    if (!index.has(path)) throw fatal(`path '${path}' ${problem}`);
    return index.get(path)?.id;
  }
  const top = resolveRevision(git, `${revision}^{tree}`);
  if (top === undefined) throw fatal(`invalid object name '${revision}'.`);
  let id = top;
  for (const name of path.split("/").filter(Boolean)) {
    const object = readObject(objects, id);
    const entry = object.kind === "tree" ? treeEntries(object).find(([other]) => other === name)?.[1] : undefined;
    if (entry === undefined)
      throw fatal(`path '${path}' ${work.has(path) ? "exists on disk, but not" : "does not exist"} in '${revision}'`);
    id = entry.id;
  }
  return id;
}

export function resolveCommit(git: Git, word: string): string | undefined {
  if (word.startsWith(":/")) return resolveRevision(git, word);
  return word.includes(":") ? undefined : resolveRevision(git, `${word}^{commit}`);
}

export interface Range {
  /** `..`, `...`, or `^` for a single excluded commit, which is both ends. */
  readonly operator: string;
  readonly ends: readonly [string, string];
}

export function resolveRange(git: Git, word: string): Range | undefined {
  const [, from = "", operator, to = ""] = /^([^:]*?)(\.\.\.?)([^:]*)$/.exec(word) ?? [];
  if (word === ".." || (operator === undefined && !word.startsWith("^"))) return undefined;
  const names = operator === undefined ? [word.slice(1), word.slice(1)] : [from || "HEAD", to || "HEAD"];
  const [first, second] = names.map((name) => resolveCommit(git, name));
  return first === undefined || second === undefined ? undefined : { operator: operator ?? "^", ends: [first, second] };
}

const SEPARATE =
  "Use '--' to separate paths from revisions, like this:\n'git <command> [<revision>...] -- [<file>...]'";

export function unknownArgument(word: string): Error {
  return fatal(`ambiguous argument '${word}': unknown revision or path not in the working tree.\n${SEPARATE}`);
}

/** Splits the operands of log, show, diff and reset. Without `--`, a path must exist in the working tree. */
export function revisionsAndPaths(git: Git): Readonly<Record<"revisions" | "paths", readonly string[]>> {
  const { operands } = git.line;
  const isRevision = (word: string): boolean => (resolveRange(git, word) ?? resolveRevision(git, word)) !== undefined;
  const count = [...operands.map((word) => isRevision(word)), false].indexOf(false);
  const rest = operands.slice(count);
  if (git.paths !== undefined && rest.length > 0) throw fatal(`bad revision '${rest[0] ?? ""}'`);
  const files = [...git.repository.work.keys()];
  const exists = (word: string): boolean => /[*?[]|^\.$/.test(word) || files.some(pathFilter(git, [word]));
  const missing = rest.find((word) => word === "" || !exists(word));
  if (missing !== undefined && missing === rest[0]) throw unknownArgument(missing);
  if (missing !== undefined) {
    const advice = "Use 'git <command> -- <path>...' to specify paths that do not exist locally.";
    throw exitError(`fatal: ${missing}: no such path in the working tree.\n${advice}`, 128);
  }
  const revisions = operands.slice(0, count);
  const both = revisions.find((word) => git.paths === undefined && /^[\w/-]+$/.test(word) && exists(word));
  if (both !== undefined) throw fatal(`ambiguous argument '${both}': both revision and filename\n${SEPARATE}`);
  return { revisions, paths: git.paths ?? rest };
}
