import type { Reporter, TestCase, TestResult } from "@playwright/test/reporter";
import { BROWSER_DIRECTORY } from "./inventory.ts";
import { readPlan, reportPass } from "./plan.ts";
import { unitId } from "./tiers.ts";

/** Reports each browser test that passes on its first try. */
export default class PassReporter implements Reporter {
  readonly #plan = readPlan() ?? [];

  onTestEnd(test: TestCase, { status, retry, duration }: TestResult): void {
    const [, , file, ...titles] = test.titlePath();
    const unit = this.#plan.find(({ id }) => id === unitId(`${BROWSER_DIRECTORY}${file}`, ...titles));
    if (unit !== undefined && status === "passed" && retry === 0) reportPass({ unit, seconds: duration / 1000 });
  }
}
