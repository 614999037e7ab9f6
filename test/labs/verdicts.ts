// The file `verdicts.txt` in a lab's directory: the lab's version, what its reference does, and the verdict on every known answer.
import { existsSync, readFileSync } from "node:fs";
import type { Report } from "@workbook/labs";
import { verdictsFileOf } from "./load.ts";

/** The points and the failing checks, by the name of the answer. */
export type Verdicts = Readonly<Record<string, string>>;

export interface VerdictsFile {
  readonly version: number;
  /** The hash of the lab's data, as lock files have it. */
  readonly hash: string;
  readonly events: readonly string[];
  readonly verdicts: Verdicts;
  /** The bad days of each answer that did not play all. Its points are an upper bound, and its line says so. */
  readonly played?: Readonly<Record<string, string | undefined>>;
}

export function verdictOf({ points, maxPoints, findings, limit }: Report): string {
  const failed = findings.filter(({ passed }) => !passed).map(({ id }) => id);
  const limits = limit === undefined ? [] : [`(${limit.split(" ")[0]})`];
  return [`${points}/${maxPoints}`, ...failed, ...limits].join(" ");
}

const ARROW = " → ";

const PARTIAL = /^at most (.*) \(played only: .*\)$/;

export function formatVerdicts({ version, hash, events, verdicts, played = {} }: VerdictsFile): string {
  const lines = Object.entries(verdicts).map(
    ([name, verdict]) =>
      name + ARROW + (played[name] === undefined ? verdict : `at most ${verdict} (played only: ${played[name]})`),
  );
  return `${[`version ${version}, lock hash ${hash}`, ...events.map((event) => `- ${event}`), ...lines].join("\n")}\n`;
}

export function parseVerdicts(text: string): VerdictsFile {
  const [head = "", ...lines] = text.trimEnd().split("\n");
  const [, version = "0", hash = ""] = /^version (\d+), lock hash (\w+)$/.exec(head) ?? [];
  const verdicts = lines.flatMap((line) => {
    const at = line.lastIndexOf(ARROW);
    return at < 0 ? [] : [[line.slice(0, at), line.slice(at + ARROW.length).replace(PARTIAL, "$1")] as const];
  });
  const events = lines.filter((line) => line.startsWith("- ")).map((line) => line.slice(2));
  return { version: Number(version), hash, events, verdicts: Object.fromEntries(verdicts) };
}

export function readRecorded(id: string): VerdictsFile | undefined {
  const file = verdictsFileOf(id);
  return existsSync(file) ? parseVerdicts(readFileSync(file, "utf8")) : undefined;
}

/**
 * Why `current` may not replace `stored` unless the lab's version rises. Lock files trust a released version, so its data and its verdicts
 * are fixed. Answers may be added and removed, and the events may change.
 */
export function reasonsToRaise(
  stored: VerdictsFile | undefined,
  current: VerdictsFile,
  released = 0,
): readonly string[] {
  if (current.version > released) return [];
  if (current.version < released) return [`version ${current.version} is below the released one`];
  if (stored?.version !== released) return ["the verdicts of the released version are missing; restore them from Git"];
  const changed = Object.entries(current.verdicts).flatMap(([name, verdict]) => {
    const old = stored.verdicts[name] ?? verdict;
    return old === verdict ? [] : [`${name}: was ${old}, is ${verdict}`];
  });
  return [...(stored.hash === current.hash ? [] : ["its data changed, and with it the lock hash"]), ...changed];
}
