// The reporters of Vitest and Playwright append a line for each finished test file to the journal that `TEST_JOURNAL` names.
// A run sums the journals up, and `npm run test:all` continues from them.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";

export interface TestFileResult {
  readonly file: string;
  readonly seconds: number;
  readonly passed: number;
  readonly skipped: number;
  /** Describes each test that failed. */
  readonly failed: readonly string[];
  /** Describes each test that passed only on a retry. */
  readonly flaky: readonly string[];
}

const MESSAGE_LINES = 6;
const LINE_LENGTH = 200;
const SLOWEST_FILES = 20;

export function reportResult(result: TestFileResult): void {
  appendFileSync(process.env["TEST_JOURNAL"] ?? "", `${JSON.stringify(result)}\n`);
}

/** A test's name, and the beginning of its error. */
export function describeError(name: string, message = ""): string {
  const lines = stripVTControlCharacters(message).match(/.*\S.*/g) ?? [];
  return [name, ...lines.slice(0, MESSAGE_LINES).map((line) => `  ${line.slice(0, LINE_LENGTH)}`)].join("\n");
}

export interface Stage {
  readonly name: string;
  readonly journal: string;
  /** Undefined if the runner chooses them. */
  readonly files?: readonly string[] | undefined;
  /** Runs the files that have not passed yet, and resolves to the runner's exit code. */
  readonly start: (outstanding: readonly string[]) => Promise<number>;
}

/** Includes the earlier passes in the journal. A crash, an empty run or an error outside the tests counts as one failure. */
export async function completeStage({ name, journal, files, start }: Stage): Promise<readonly TestFileResult[]> {
  const passes = readJournal(journal).filter(({ failed, flaky }) => failed.length + flaky.length === 0);
  const keepOnlyPasses = (): void => writeFileSync(journal, passes.map((one) => `${JSON.stringify(one)}\n`).join(""));
  keepOnlyPasses();
  const outstanding = files?.filter((file) => !passes.some((pass) => pass.file === file));
  const exitCode = outstanding?.length === 0 ? 0 : await start(outstanding ?? []);
  const results = readJournal(journal).filter(({ file }) => files?.includes(file) ?? true);
  const hasRun = files?.length === 0 || results.some(({ passed, flaky }) => passed + flaky.length > 0);
  if (results.some(({ failed }) => failed.length > 0) || (exitCode === 0 && hasRun)) return results;
  // Any of the files that have just passed may have caused it.
  keepOnlyPasses();
  const cause = exitCode === 0 ? "No test ran." : `The runner exited with ${exitCode}. Its output is above.`;
  return [...results, failure(name, cause)];
}

export function failure(file: string, message: string): TestFileResult {
  return { file, seconds: 0, passed: 0, skipped: 0, failed: [describeError(file, message)], flaky: [] };
}

/** Leaves out a last line that an interruption has cut off. */
export function readJournal(journal: string): readonly TestFileResult[] {
  const lines = existsSync(journal) ? readFileSync(journal, "utf8").split("\n").slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line) as TestFileResult);
}

export function describeTimes(name: string, results: readonly TestFileResult[]): string {
  const total = Math.round(results.reduce((sum, { seconds }) => sum + seconds, 0));
  const slowest = results.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_FILES);
  const lines = slowest.map(({ file, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${file}`);
  return [`${name}: ${results.length} files took ${total} s of their workers. The slowest:`, ...lines].join("\n");
}

/** The flaky and the failed tests come last, because often only the end of a log is kept. The counts are the last line. */
export function summarize(results: readonly TestFileResult[]): string {
  const flaky = results.flatMap((result) => result.flaky).map((text) => `Flaky: ${text}`);
  const failed = results.flatMap((result) => result.failed).map((text) => `Failed: ${text}`);
  const sum = (key: "passed" | "skipped"): number => results.reduce((total, result) => total + result[key], 0);
  const counts = [`${sum("passed")} passed`, `${failed.length} failed`];
  if (flaky.length > 0) counts.push(`${flaky.length} flaky`);
  if (sum("skipped") > 0) counts.push(`${sum("skipped")} skipped`);
  return [...flaky, ...failed, counts.join(", ")].join("\n");
}
