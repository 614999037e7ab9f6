import { expect, test } from "vitest";
import { addCounts, countPlaywright, countVitest, summarize } from "./test-counts.mjs";

test("the summary names each flaky and failed test of both runners, and ends with the counts", () => {
  const assertionResults = [
    { fullName: "sums", status: "passed" },
    { fullName: "waits", status: "passed", failureMessages: ["too late"] },
    { fullName: "rounds", status: "failed", failureMessages: ["\u001B[31mexpected 2\u001B[39m\n\nreceived 3"] },
  ];
  const testResults = [{ name: "a.test.ts", status: "failed", assertionResults }];
  const spec = (title, status) => ({
    file: "b.e2e.ts",
    line: 4,
    title,
    tests: [{ status, results: [{ error: { message: "Timeout" } }] }],
  });
  const suites = [{ suites: [{ specs: [spec("opens", "unexpected"), spec("closes", "flaky")] }] }];
  const total = addCounts([
    countVitest({ numPassedTests: 2, numFailedTests: 1, testResults }, 1),
    countPlaywright({ stats: { flaky: 1, unexpected: 1 }, suites }, 1),
  ]);
  expect(summarize(total).split("\n")).toEqual([
    "Flaky: a.test.ts > waits",
    "  too late",
    "Flaky: b.e2e.ts:4 > closes",
    "  Timeout",
    "Failed: a.test.ts > rounds",
    "  expected 2",
    "  received 3",
    "Failed: b.e2e.ts:4 > opens",
    "  Timeout",
    "1 passed, 2 failed, 2 flaky",
  ]);
});

test("the summary names a file that cannot be loaded", () => {
  const testResults = [{ name: "a.test.ts", status: "failed", message: "No such module", assertionResults: [] }];
  expect(summarize(countVitest({ numPassedTests: 3, testResults }, 1))).toContain(
    "Failed: a.test.ts\n  No such module",
  );
});

test("the summary names a runner that wrote no report", () => {
  expect(summarize(countPlaywright(undefined, 137))).toMatch(
    /^Failed: Playwright exited with 137 .*\n0 passed, 1 failed$/,
  );
});
