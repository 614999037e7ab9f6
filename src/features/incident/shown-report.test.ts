import type { Finding, Report } from "@workbook/labs";
import { expect, test } from "vitest";
import { shownPartOf } from "./shown-report.ts";

test("a check that lost its points to a broken rule is shown, and one that could not run is not", () => {
  const failed = { passed: false, points: 0, maxPoints: 2, facts: {} };
  const findings: readonly Finding[] = [
    { ...failed, id: "restored", reason: "forfeited", blockedBy: "protections" },
    { ...failed, id: "data", reason: "unverified", blockedBy: "lasting" },
    { ...failed, id: "protections", reason: "protections" },
  ];
  expect(shownPartOf({ findings } as Report).findings.map(({ id }) => id)).toEqual(["restored", "protections"]);
});
