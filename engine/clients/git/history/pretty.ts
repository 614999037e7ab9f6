// The "pretty formats" of git-log(1).
import { peel } from "../../../foundations/formats/git/objects.ts";
import { fatal, type Git, linesText, notSimulatedError } from "../context.ts";
import { branchOf, headId, refId, refsBelow, shortId, shortName, TAGS } from "../refs.ts";
import { bodyOf, type Commit, subjectOf } from "./commits.ts";
import { formatDate } from "./dates.ts";
import { addressOf, type Person } from "./people.ts";

export interface Format {
  /** A built-in format, or `format` or `tformat` with a template. */
  readonly name: string;
  readonly template: string;
}

export function formatOf({ line }: Git): Format {
  const [flag, value = ""] = line.given.findLast(([name]) => ["oneline", "pretty", "format"].includes(name)) ?? [];
  if (flag === "oneline") return { name: "oneline", template: "" };
  if (flag !== "format" && value === "") return { name: "medium", template: "" };
  const [, name, template = ""] = /^(t?format):(.*)$/s.exec(value) ?? [];
  if (name !== undefined) return { name, template };
  if (value === "" || value.includes("%")) return { name: "tformat", template: value };
  if (/^(?:oneline|short|medium|full|fuller)$/.test(value)) return { name: value, template: "" };
  if (/^(?:raw|email|mboxrd|reference)$/.test(value)) throw notSimulatedError(`the format ${value}`);
  throw fatal(`invalid --pretty format: ${value}`);
}

export function dateIn({ line, now }: Git, person: Person): string {
  return formatDate(person, line.value("date") ?? "default", now);
}

/** The commit's header and message. A `format` has no final newline. */
export function formatCommit(git: Git, commit: Commit, { name, template }: Format): string {
  if (name === "format" || name === "tformat")
    return expand(git, commit, template) + (name === "tformat" && template !== "" ? "\n" : "");
  const { line } = git;
  const { author, committer, message } = commit;
  const id = line.has("oneline") || line.has("abbrev-commit") ? shortId(commit.id) : commit.id;
  const title = id + (line.has("decorate") && !line.has("no-decorate") ? parenthesized(namesOf(git, commit)) : "");
  if (name === "oneline") return `${title} ${subjectOf(message)}\n`;
  const headers: Readonly<Record<string, readonly string[]>> = {
    short: [`Author: ${addressOf(author)}`],
    medium: [`Author: ${addressOf(author)}`, `Date:   ${dateIn(git, author)}`],
    full: [`Author: ${addressOf(author)}`, `Commit: ${addressOf(committer)}`],
    fuller: [
      `Author:     ${addressOf(author)}`,
      `AuthorDate: ${dateIn(git, author)}`,
      `Commit:     ${addressOf(committer)}`,
      `CommitDate: ${dateIn(git, committer)}`,
    ],
  };
  const shown = (name === "short" ? message.split("\n\n")[0] : message).trimEnd().split("\n");
  return linesText([`commit ${title}`, ...(headers[name] ?? []), "", ...shown.map((text) => `    ${text}`)]);
}

const parenthesized = (names: string): string => (names === "" ? "" : ` (${names})`);

function namesOf({ repository }: Git, { id }: Commit): string {
  const names = refsBelow(repository, "refs/")
    .filter((ref) => ref !== repository.head && refId(repository, ref) !== "")
    .filter((ref) => peel(repository.objects, refId(repository, ref)) === id)
    .map((ref) => (ref.startsWith(TAGS) ? "tag: " : "") + shortName(ref));
  const branch = branchOf(repository);
  const head = branch === undefined ? "HEAD" : `HEAD -> ${branch}`;
  return [...(headId(repository) === id ? [head] : []), ...names.toReversed()].join(", ");
}

const DATE_STYLES: Readonly<Record<string, string>> = {
  D: "rfc",
  r: "relative",
  t: "unix",
  i: "iso",
  I: "iso-strict",
  s: "short",
};

function personField(git: Git, person: Person, letter: string): string | undefined {
  const style = DATE_STYLES[letter];
  if (style !== undefined) return formatDate(person, style, git.now);
  const { name, email } = person;
  return { n: name, e: email, l: email.split("@")[0], d: dateIn(git, person) }[letter.toLowerCase()];
}

function expand(git: Git, commit: Commit, template: string): string {
  const { id, tree, parent, message } = commit;
  const fields: Readonly<Record<string, () => string>> = {
    H: () => id,
    h: () => shortId(id),
    T: () => tree,
    t: () => shortId(tree),
    P: () => parent,
    p: () => shortId(parent),
    s: () => subjectOf(message),
    b: () => bodyOf(message),
    B: () => message,
    d: () => parenthesized(namesOf(git, commit)),
    D: () => namesOf(git, commit),
    n: () => "\n",
    "%": () => "%",
  };
  const placeholder = /%(C(?:red|green|blue|reset|\((?!always)[^)]*\))|x[\dA-Fa-f]{2}|[ac][A-Za-z]|.)/g;
  return template.replaceAll(placeholder, (whole, code: string) => {
    // Git leaves colors out unless it writes to a terminal.
    if (/^C./.test(code)) return "";
    if (/^x../.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    const person = code.startsWith("a") ? commit.author : commit.committer;
    const value = code.length === 2 ? personField(git, person, code.slice(1)) : fields[code]?.();
    if (value === undefined) throw notSimulatedError(`the placeholder ${whole}`);
    return value;
  });
}
