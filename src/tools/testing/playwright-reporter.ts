import type { Reporter, Suite, TestCase } from "@playwright/test/reporter";
import { describeError, reportResult } from "./results.ts";

export default class JournalReporter implements Reporter {
  #unreported = new Set<Suite>();

  onBegin(_: unknown, root: Suite): void {
    this.#unreported = new Set(root.suites.flatMap((project) => project.suites));
  }

  /** A file with a failure waits for the end, because a retry may follow. */
  onTestEnd(): void {
    for (const suite of this.#unreported)
      if (suite.allTests().every((test) => ["expected", "skipped"].includes(outcomeOf(test)))) this.#report(suite);
  }

  onEnd(): void {
    for (const suite of this.#unreported) this.#report(suite);
  }

  #report(suite: Suite): void {
    this.#unreported.delete(suite);
    const file = `test/e2e/${suite.title}`;
    const tests = suite.allTests();
    const having = (outcome: string): readonly TestCase[] => tests.filter((test) => outcomeOf(test) === outcome);
    const describe = ({ location, title, results }: TestCase): string =>
      describeError(`${file}:${location.line} > ${title}`, results[0]?.error?.message ?? "It did not finish.");
    reportResult({
      file,
      seconds: tests.flatMap(({ results }) => results).reduce((sum, { duration }) => sum + duration, 0) / 1000,
      passed: having("expected").length,
      skipped: having("skipped").length,
      failed: having("unexpected").map(describe),
      flaky: having("flaky").map(describe),
    });
  }
}

/** Playwright also calls a test skipped if it has not run, or was interrupted. */
function outcomeOf(test: TestCase): ReturnType<TestCase["outcome"]> {
  return test.outcome() === "skipped" && test.expectedStatus !== "skipped" ? "unexpected" : test.outcome();
}
