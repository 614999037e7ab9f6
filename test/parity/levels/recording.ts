import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { readRecorded } from "../../labs/verdicts.ts";

export interface Recording {
  /** The level's lock hash, which ignores wording. */
  readonly pin: string;
  /** Of everything that the real nodes ran, which includes the answers. */
  readonly digest: string;
  readonly software: string;
  readonly substitutions: readonly string[];
  readonly runs: readonly Run[];
}

/** One answer, played once. */
export interface Run {
  readonly answer: string;
  /** The answer that ran before it on the same cluster. */
  readonly follows?: string;
  /** The answer's own commands that failed. */
  readonly errors?: readonly string[];
  readonly fails: readonly string[];
  /** By check, what the real nodes showed. */
  readonly saw: Readonly<Record<string, readonly string[]>>;
}

/** How often a level is played if its verdicts depend on timing. */
export const TIMED_ROUNDS = 3;

const RECORDINGS = join(import.meta.dirname, "../data/levels");

export function readRecording(id: string): Recording | undefined {
  const path = join(RECORDINGS, `${id}.yaml`);
  return existsSync(path) ? (parse(readFileSync(path, "utf8")) as Recording) : undefined;
}

export function writeRecording(id: string, recording: Recording): void {
  const path = join(RECORDINGS, `${id}.yaml`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, stringify(recording, { lineWidth: 0, aliasDuplicateObjects: false }));
}

export function pinOf(id: string): string {
  return readRecorded(id)?.hash ?? "";
}

/** The observed checks that an answer fails in the simulation. The level's tests keep its `verdicts.txt` up to date. */
export function simulatedFailures(id: string, { answer, saw }: Run): readonly string[] {
  const verdict = readRecorded(id)?.verdicts[answer];
  if (verdict === undefined) throw new Error(`${id}/verdicts.txt has no line "${answer}".`);
  const failures = verdict.split(" ").slice(1);
  const observed = failures.filter((check) => check in saw);
  // An answer must not pass only because the checks that it fails are not observed.
  return observed.length > 0 ? observed : failures;
}
