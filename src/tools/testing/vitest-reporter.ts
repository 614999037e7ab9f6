import type { Reporter, TestCase, TestModule } from "vitest/node";
import { describeError, reportResult } from "./results.ts";

export default class JournalReporter implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const file = module.relativeModuleId;
    const tests = [...module.children.allTests()];
    const inState = (...states: readonly string[]): readonly TestCase[] =>
      tests.filter((test) => states.includes(test.result().state));
    const describe = (test: TestCase): string =>
      describeError(`${file} > ${test.fullName}`, test.result().errors?.[0]?.message);
    // A file that cannot be loaded, or whose hook throws, fails without a failed test.
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    const flaky = inState("passed").filter((test) => test.diagnostic()?.flaky);
    const { collectDuration, duration } = module.diagnostic();
    // A test in the background mostly waits for a core, so `test/setup/low-priority.ts` measures its CPU time.
    const { cpuMillis = collectDuration + duration } = module.meta() as { readonly cpuMillis?: number };
    reportResult({
      file,
      seconds: cpuMillis / 1000,
      passed: inState("passed").length - flaky.length,
      skipped: inState("skipped").length,
      failed: [
        ...errors.map(({ message }) => describeError(file, message)),
        ...inState("failed", "pending").map(describe),
      ],
      flaky: flaky.map(describe),
    });
  }
}
