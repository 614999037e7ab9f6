import type { Reporter, TestModule } from "vitest/node";
import { readPlan, reportPass } from "./plan.ts";

/** Reports the units of each file in which nothing failed, not even on a first try. */
export default class PassReporter implements Reporter {
  readonly #plan = readPlan() ?? [];

  onTestModuleEnd(module: TestModule): void {
    const tests = [...module.children.allTests()];
    const isUnsure = tests.some((test) => test.result().state === "pending" || test.diagnostic()?.flaky);
    if (!["passed", "skipped"].includes(module.state()) || isUnsure) return;
    const units = this.#plan.filter(({ file }) => file === module.relativeModuleId);
    const { collectDuration, duration } = module.diagnostic();
    // A test in the background mostly waits for a core, so `test/setup/low-priority.ts` measures its CPU time.
    const { cpuMillis = collectDuration + duration } = module.meta() as { readonly cpuMillis?: number };
    for (const unit of units) reportPass({ unit, seconds: cpuMillis / 1000 / units.length });
  }
}
