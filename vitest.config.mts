import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Tests that call `vi.mock`. In a shared worker, the mock would miss modules that are already loaded and leak into later files. */
const MOCKING = ["src/cli/custom-labs/custom-labs.test.ts", "src/cli/teach-a-class.test.ts"];

/** Small files that run for minutes. Vitest starts large files first, so these would run last, with the other workers idle. */
const LONG = /\/test\/(?:labs|whole-cluster|parity\/kubectl|blind-answers\/answers)\.test\.ts$/;

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification): number => Number(LONG.test(moduleId));
    // oxlint-disable-next-line unicorn/no-array-sort -- the sequencer's own method
    return (await super.sort(files)).toSorted((one, other) => isLong(other) - isLong(one));
  }
}

export default defineConfig({
  test: {
    sequence: { sequencer: LongFirst },
    projects: [
      {
        extends: true,
        test: {
          name: "shared",
          include: ["{engine,labs,src,test}/**/*.test.{ts,tsx}"],
          exclude: ["**/node_modules/**", "test/e2e/**", ...MOCKING],
        },
      },
      { extends: true, test: { name: "isolated", include: MOCKING, isolate: true } },
    ],
    environment: "node",
    testTimeout: 60_000,
    // Nothing keeps state in modules, so files can share them: otherwise each would load and warm up the engine again.
    isolate: false,
    // Many tests wait for programs that they started; Vitest alone would leave a machine of two cores with one worker.
    maxWorkers: Math.max(2, availableParallelism() - 1),
    setupFiles: ["test/property-seed.ts"],
  },
});
