import { setTranslation } from "../../src/cli/language.ts";
import { run } from "../../src/cli/main.ts";
import { type Pool, processPool } from "../../src/cli/threads/start-thread.ts";
import { inThreadPool } from "./in-thread-pool.ts";

export interface WorkbookResult {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

/** Runs the `workbook` command in this process, and collects what it prints. */
export async function runWorkbook(
  workingDirectory: string,
  argv: readonly string[],
  environment: Readonly<Record<string, string>> = {},
  pool: Pool = inThreadPool,
): Promise<WorkbookResult> {
  const printed = { out: "", error: "" };
  const code = await run(argv, {
    out: (text) => void (printed.out += text),
    error: (text) => void (printed.error += text),
    environment,
    workingDirectory,
    pool,
  });
  // Later tests share this module state, and some call a reporter directly.
  setTranslation(undefined);
  return { code, ...printed };
}

/** The same with the processes that enforce the limits. */
export function runWithProcesses(
  workingDirectory: string,
  argv: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<WorkbookResult> {
  return runWorkbook(workingDirectory, argv, environment, processPool);
}
