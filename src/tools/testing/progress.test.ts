import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describeProgress } from "./progress.ts";
import { failure } from "./results.ts";

test("the progress counts the finished and the failed files, also while a line is being written", () => {
  using home = mkdtempDisposableSync(join(tmpdir(), "workbook-progress-"));
  const failed = failure("a.test.ts", "wrong");
  const lines = [failed, { ...failed, failed: [] }].map((result) => `${JSON.stringify(result)}\n`);
  writeFileSync(join(home.path, "modules"), `${lines.join("")}{"file":`);
  const stages = ["modules", "browser"].map((name) => ({
    name,
    journal: join(home.path, name),
    files: ["a", "b", "c"],
  }));
  expect(describeProgress(stages)).toBe("Test files: modules 2 of 3 (1 failed), browser 0 of 3");
});
