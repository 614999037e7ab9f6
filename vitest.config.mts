import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Tests that call `vi.mock`. In a shared worker, the mock would miss modules that are already loaded and leak into later files. */
const MOCKING = ["src/cli/custom-labs/custom-labs.test.ts", "src/cli/teach-a-class.test.ts"];

/**
 * Small files that run for minutes, which Vitest would start last. A later one starts earlier: the kubectl transcripts start a process for
 * each command, which is slow once the worker's heap has grown.
 */
const LONG = ["blind-answers/answers", "whole-cluster", "labs", "parity/kubectl"];

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      LONG.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`));
    // oxlint-disable-next-line unicorn/no-array-sort -- the sequencer's own method
    return (await super.sort(files)).toSorted((one, other) => rank(other) - rank(one));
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
