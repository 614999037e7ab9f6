// The built-in labs that static/example-labs expresses as lab.yaml give the built-in verdicts.
import { join } from "node:path";
import { labs, prepare, type Submission } from "@workbook/labs";
import { expect, test } from "vitest";
import { gradeWithoutShrinking } from "../../labs/verify/verify-custom-lab.ts";
import { casesOf } from "../../labs/verify/cases.ts";
import { builtInExamples, examples } from "../../src/cli/custom-labs/examples.ts";
import { readAnswers, readLabs } from "../../src/cli/custom-labs/lab-directory.ts";
import { top } from "../structure/tree.ts";

const pairs = readLabs(join(top, "static/example-labs")).flatMap(({ source, lab: custom }) =>
  labs.filter(({ id }) => id.endsWith(`/${source.name}`)).map((builtIn) => ({ id: builtIn.id, builtIn, custom })),
);

test("every released example can still be copied", () => {
  const released = ["run-a-pod", "write-a-deployment", "fix-two-pods", "expose-an-app", "fix-a-service"];
  expect([...examples().keys()]).toEqual(
    expect.arrayContaining([...released, "zero-lost-requests", "recover-from-a-hang"]),
  );
});

test("every built-in lab without code is a valid custom lab", () => {
  for (const [id, directory] of builtInExamples()) {
    const custom = readLabs(directory)[0]!;
    expect(readAnswers(custom).mistakes.length, id).toBeGreaterThan(custom.lab.level === undefined ? 5 : 1);
  }
});

test.each(pairs)("$id", ({ builtIn, custom }) => {
  const prepared = prepare(custom);
  const failed = (submission: Submission): readonly string[] =>
    gradeWithoutShrinking(custom, submission, prepared, 1)
      .findings.filter(({ passed }) => !passed)
      .map((finding) => (finding.reason === "out-of-scope" ? "others" : finding.id));
  const { alternatives, mistakes } = casesOf(builtIn);
  for (const right of [{ id: "reference", submission: builtIn.solution }, ...alternatives])
    expect.soft(failed(right.submission), right.id).toEqual([]);
  // The format has no prediction questions.
  const practical = mistakes.filter(({ refusedBy }) => !refusedBy.startsWith("predict-"));
  expect(practical.length).toBeGreaterThanOrEqual(6);
  for (const { id: name, submission, refusedBy, reason } of practical)
    expect.soft(failed(submission), name).toContain(reason === "out-of-scope" ? "others" : refusedBy);
});
