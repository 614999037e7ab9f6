import type { Completion } from "../protocol/session.ts";

/** The completion candidates that the current world offers. */
export interface Vocabulary {
  readonly programs: readonly string[];
  readonly verbs: readonly string[];
  readonly kinds: readonly string[];
  readonly files: readonly string[];
  /** Returns the names of the objects of a kind, which may be spelled in any way that kubectl accepts. */
  readonly namesOf: (kind: string, namespace?: string) => readonly string[];
}

/** Returns the Tab completion at the cursor. */
export function completionOf(text: string, cursor: number, vocabulary: Vocabulary): Completion {
  const words = text
    .slice(0, cursor)
    .split(/[|;&]\s*/)
    .at(-1)
    ?.trimStart()
    .split(/\s+/) ?? [""];
  const word = words.at(-1) ?? "";
  const matches = [...new Set(candidates(words, vocabulary))]
    .filter((candidate) => candidate.startsWith(word))
    .toSorted();
  const [only] = matches;
  if (only === undefined) return { insert: "", options: [] };
  if (matches.length === 1)
    return { insert: `${only.slice(word.length)}${/[/=]$/.test(only) ? "" : " "}`, options: [] };
  return { insert: commonPrefix(matches).slice(word.length), options: matches };
}

const flagsThatTakeNamespaces = ["-n", "--namespace"];
const flagsThatTakeValues = [...flagsThatTakeNamespaces, "-c", "--container", "-l", "--selector", "-o", "--output"];
const flagsThatTakeFiles = ["-f", "--filename", "--patch-file"];
const verbsWithPods = ["logs", "exec", "port-forward", "attach", "cp", "debug"];
const flags = [
  "--all-namespaces",
  "--container=",
  "--filename=",
  "--follow",
  "--namespace=",
  "--output=",
  "--previous",
  "--replicas=",
  "--selector=",
  "--timeout=",
  "--watch",
  "--for=",
  "--dry-run=",
  "--force",
  "--grace-period=",
];

/** The words that can follow the start of a line. */
const SUBCOMMANDS: ReadonlyMap<string, string> = new Map([
  [
    "git",
    "add blame branch checkout clone commit config diff fetch init log ls-files merge mv pull push remote reset restore rev-parse revert rm show status switch tag",
  ],
  ["flux", "create diff events get install reconcile resume suspend trace"],
  ["flux get", "all kustomizations sources"],
  ["flux get sources", "git"],
  ["flux diff", "kustomization"],
  ...["create", "reconcile", "resume", "suspend"].flatMap(
    (verb) =>
      [
        [`flux ${verb}`, "kustomization source"],
        [`flux ${verb} source`, "git"],
      ] as const,
  ),
  ["git remote", "add get-url remove set-url"],
]);

function candidates(words: readonly string[], vocabulary: Vocabulary): readonly string[] {
  if (words.length === 1) return vocabulary.programs;
  const word = words.at(-1) ?? "";
  const previous = words.at(-2) ?? "";
  if (words[0] === "ssh" && words.length === 2) return vocabulary.namesOf("nodes");
  const subcommands = SUBCOMMANDS.get(words.slice(0, -1).join(" "));
  if (subcommands !== undefined) return subcommands.split(" ");
  if (!["kubectl", "k"].includes(words[0] ?? "")) return vocabulary.files;
  if (flagsThatTakeFiles.includes(previous)) return vocabulary.files;
  if (flagsThatTakeNamespaces.includes(previous)) return vocabulary.namesOf("namespaces");
  if (word.startsWith("-")) return flags;
  return kubectlCandidates(words.slice(1), vocabulary);
}

function kubectlCandidates(words: readonly string[], { verbs, kinds, namesOf }: Vocabulary): readonly string[] {
  const isPositional = (word: string, index: number): boolean =>
    !word.startsWith("-") && !flagsThatTakeValues.includes(words[index - 1] ?? "");
  const positionals = words.filter((word, index) => index === words.length - 1 || isPositional(word, index));
  const namespace = words.find((_, index) => flagsThatTakeNamespaces.includes(words[index - 1] ?? ""));
  const [verb = ""] = positionals;
  if (positionals.length === 1) return verbs;
  if (verb === "rollout" && positionals.length === 2)
    return ["history", "pause", "restart", "resume", "status", "undo"];
  const word = positionals.at(-1) ?? "";
  if (verbsWithPods.includes(verb)) return namesOf("pods", namespace);
  const slash = word.indexOf("/");
  if (slash > 0) {
    const kind = word.slice(0, slash);
    return namesOf(kind, namespace).map((name) => `${kind}/${name}`);
  }
  const kindAt = verb === "rollout" ? 2 : 1;
  return positionals.length - 1 <= kindAt ? kinds : namesOf(positionals[kindAt] ?? "", namespace);
}

function commonPrefix(words: readonly string[]): string {
  let start = words[0] ?? "";
  for (const word of words) {
    while (!word.startsWith(start)) start = start.slice(0, -1);
  }
  return start;
}
