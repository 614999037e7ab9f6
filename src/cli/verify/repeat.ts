import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { type Lab, PINNED_SCHEDULES } from "@workbook/labs";
import { outputFile } from "../output/output-file.ts";
import { progressOn } from "../output/progress.ts";
import { readText } from "../input/submission-directory.ts";
import { EXIT, type Terminal } from "../terminal.ts";
import { poolOf } from "../threads/start-thread.ts";
import { verifyText } from "../text.ts";
import { performAll } from "../threads/pool.ts";
import type { TaskOutcome, ThreadTask } from "../threads/task.ts";

interface RepeatOptions {
  readonly labs: readonly Lab[];
  readonly times: number;
  /** The file of known digests to compare with and update. */
  readonly file: string | undefined;
  readonly threads: number | undefined;
}

/**
 * Implements `workbook verify --repeat N` and `--digests FILE`: grades every reference repeatedly, booting the cluster
 * each time. Exits with 4 if a lab yields more than one digest. Digests that differ from the file's are only listed and
 * updated, because an engine change may alter them.
 */
export async function repeatAll({ labs, times, file, threads }: RepeatOptions, terminal: Terminal): Promise<number> {
  const isOwn = (text: string): boolean => text.startsWith("# lab, seed, digest ");
  const write = file === undefined ? undefined : outputFile(file, terminal, { isOwn });
  const progress = progressOn(terminal, "repeated", labs.length);
  const tasks = labs.map((lab): ThreadTask => ({ kind: "repeat", lab: lab.id, times }));
  const outcomes = await performAll(tasks, {
    pool: poolOf(terminal),
    threads,
    silenceMillisMax: () => SILENCE_MILLIS_MAX,
    onShare: progress.show,
    onDone: (index, outcome) => terminal.out(`${lineOf(labs[index]?.id ?? "", times, outcome)}\n`),
  });
  progress.end();
  const digestsByLab = outcomes.map((outcome) => (outcome.kind === "repeated" ? outcome.digests : []));
  if (file !== undefined) {
    const path = resolve(terminal.workingDirectory, file);
    const known = existsSync(path) ? parseDigests(readText(path)) : new Map<string, string>();
    write?.(updateDigests(known, labs, digestsByLab, terminal));
  }
  if (outcomes.some((outcome) => outcome.kind !== "repeated")) return EXIT.engineFailed;
  return digestsByLab.every((digests) => digests.length === 1) ? EXIT.passed : EXIT.runsDiffer;
}

const SILENCE_MILLIS_MAX = 10 * 60 * 1000;

function lineOf(lab: string, times: number, outcome: TaskOutcome): string {
  if (outcome.kind !== "repeated") return `✗ ${lab}  ${"limit" in outcome ? outcome.limit : verifyText.engineFailed()}`;
  const { digests } = outcome;
  const runs = times === 1 ? "" : `${verifyText.runs({ count: times })} `;
  const count = verifyText.digests({ count: digests.length });
  return `${digests.length === 1 ? "✓" : "✗"} ${lab}  ${runs}${count}: ${digests.join(" ")}`;
}

/** Prints the changed digests and returns the file's new text. */
function updateDigests(
  known: ReadonlyMap<string, string>,
  labs: readonly Lab[],
  digestsByLab: readonly (readonly string[])[],
  terminal: Terminal,
): string {
  const current = labs.map((lab, index) => [`${lab.id} ${lab.seed}`, digestsByLab[index]?.[0] ?? "none"] as const);
  const changed = current.filter(([name, digest]) => known.get(name) !== digest);
  for (const [name, digest] of changed)
    terminal.out(
      `${verifyText.digestChanged({ name, before: known.get(name) ?? verifyText.newDigest(), after: digest })}\n`,
    );
  terminal.out(`${verifyText.digestsChanged({ count: changed.length, total: current.length })}\n`);
  const all = new Map([...known, ...current]);
  const lines = [...all].map(([name, digest]) => `${name} ${digest}`).toSorted();
  return `${FILE_HEADER}${lines.join("\n")}\n`;
}

const FILE_HEADER = `# lab, seed, digest of the reference over its first ${PINNED_SCHEDULES} schedules; written by \`workbook verify --digests FILE\`\n`;

/** The lines of such a file: `<lab> <seed>` → digest. */
export function parseDigests(text: string): Map<string, string> {
  const lines = text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return new Map(lines.map((line) => [line.slice(0, line.lastIndexOf(" ")), line.slice(line.lastIndexOf(" ") + 1)]));
}
