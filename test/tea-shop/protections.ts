// `node test/tea-shop/protections.ts [NAME]…` removes one protection at a time from the project's final reference, plays all bad
// days, and requires that exactly the rows in protections.yaml turn red. It prints what the learner is told, and the
// drawing that shows it. Each one takes as long as a whole check.
import { sentenceOf, words } from "@workbook/labs";
import { trialGrader } from "../../labs/verify/trial-grader.ts";
import { checkedDrawing } from "../../src/pictures/worker/lab-picture/checked.ts";
import { lab, protections, withoutProtection } from "./without-protection.ts";
import { requestFor } from "../labs/drawn-report.ts";

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(protections);
const trials = names.map((name) => ({ name, ...withoutProtection(name) }));
const grader = trialGrader(lab);

for (const { name, files, red } of trials) {
  const submission = { ...lab.solution, files };
  const report = grader.grade(submission);
  const failures = report.findings.filter(({ passed }) => !passed);
  const found = failures.map(({ id }) => id);
  const isRight = found.toSorted().join() === red.toSorted().join();
  console.log(
    `${isRight ? "ok" : "WRONG"} ${name}: ${found.join(" ")}${isRight ? "" : ` (expected ${red.join(" ")})`}`,
  );
  for (const failure of failures) console.log(`  ${failure.id}: ${sentenceOf(lab.id, failure, words).observed}`);
  const picture = checkedDrawing(lab, grader.begin, requestFor(lab, submission, report));
  console.log(`  picture: ${picture?.kind === "failed" ? picture.drawing.options.view : "none"}`);
  if (!isRight) process.exitCode = 1;
}
