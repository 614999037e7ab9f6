// A task, a hint or a message must not recommend a command or a flag that is not simulated.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { advance, boot, exec, kubeadmCluster, notSimulatedSince, open, outcomeOf } from "@workbook/engine";
import { expect, test } from "vitest";
import { parse } from "yaml";

const LABS = join(import.meta.dirname, "../../labs");
const TEXTS = ["chapters/*/*/task.md", "chapters/*/*/text/en.yaml", "{exams,incidents}/**/text/{en.yaml,en/*.yaml}"];

/** Code that only names a command or a flag, or needs its lab's cluster to be complete. */
const NOT_TO_BE_TYPED: ReadonlySet<string> = new Set([
  "crictl stop",
  "docker build --secret",
  "docker export",
  "ip addr add",
  "ip addr del",
  "ip route del",
  "ip route replace",
  "kubeadm certs renew",
  "kubeadm upgrade",
  "ssh worker-1 'crictl stopp $(crictl pods -q --name shop)'",
  "ssh worker-1 crictl stopp",
  "sum by",
  "sysctl -w",
  "traceroute -T",
]);

const start = exec(
  advance(boot(kubeadmCluster(2), { seed: 1 }), { for: 30_000 }),
  "kubectl run tools --image=nicolaka/netshoot -- sleep 3600; sleep 30",
).world;

const quoted = (line: string): string => `'${line.replaceAll("'", String.raw`'\''`)}'`;

/** A text seldom says where its command runs, so one host that simulates it is enough. */
const HOSTS: readonly ((line: string) => string)[] = [
  (line) => line,
  (line) => `ssh control-plane ${quoted(line)}`,
  (line) => `kubectl exec tools -- sh -c ${quoted(line)}`,
];

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** The code spans and the lines of shell blocks that may be commands. A placeholder becomes a name. */
function commandsIn(file: string): readonly string[] {
  const source = readFileSync(join(LABS, file), "utf8");
  const texts = file.endsWith(".md") ? [source] : stringsIn({ ...(parse(source) as object), simplified: [] });
  return texts
    .flatMap((text) => [...text.matchAll(/```(\w*)\n([^]*?)```|`([^`\n]+)`/g)])
    .flatMap(([, language, block = "", span]) => span ?? (language === "sh" ? block.split("\n") : []))
    .map((code) => code.trim().replaceAll(/<<[\w.]+>>|(?<![%$])\{\w+\}/g, "name"))
    .filter((code) => /^[a-z][\w-]* \S/.test(code) && !NOT_TO_BE_TYPED.has(code));
}

/** Why the command cannot be used, or undefined if some host takes it or none has such a program. */
function gapIn(command: string): string | undefined {
  let gap: string | undefined;
  for (const onHost of HOSTS) {
    const { world, command: id } = open(start, onHost(command));
    const after = advance(world, { for: 500 });
    const { stderr } = outcomeOf(after, id);
    const [found] = notSimulatedSince(start, after);
    const problem = found?.what ?? /unknown (?:shorthand )?flag.*|(?:unrecognized|invalid) option.*/.exec(stderr)?.[0];
    if (problem === undefined && !/: (?:command )?not found/.test(stderr)) return undefined;
    if (gap === undefined || gap.startsWith("this program")) gap = problem ?? gap;
  }
  // The reader replaces a word in capitals.
  return command.match(/\b[A-Z]{3,}\b/g)?.some((word) => gap?.includes(word)) === true ? undefined : gap;
}

test("a flag that is not simulated is found", () => {
  expect(["tc filter show", "kubectl get pods --wide", "kubectl get pods"].map(gapIn)).toEqual([
    "filter",
    "unknown flag: --wide",
    undefined,
  ]);
});

test("every command in a task, a hint or a message is simulated", () => {
  const files = globSync(TEXTS, { cwd: LABS });
  const fileOf = new Map(files.flatMap((file) => commandsIn(file).map((command) => [command, file] as const)));
  expect(fileOf.size).toBeGreaterThan(500);
  const gaps = [...fileOf].flatMap(([command, file]) => {
    const gap = gapIn(command);
    return gap === undefined ? [] : [`${file}: ${command}: ${gap}`];
  });
  expect(gaps).toEqual([]);
});
