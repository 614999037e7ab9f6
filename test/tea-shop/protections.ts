// `npm run protections -- [NAME]…` removes one protection at a time from the project's final reference, plays all bad
// days, and requires that exactly the rows in protections.yaml turn red. It prints what the learner is told, and the
// drawing that shows it. Each one takes as long as a whole check.
import { readFileSync } from "node:fs";
import { sentenceOf, words } from "@workbook/labs";
import { parse } from "yaml";
import { applyDiff } from "../../labs/format/edits.ts";
import { trialGrader } from "../../labs/verify/trial-grader.ts";
import { checkedDrawing } from "../../src/worker/lab-picture/checked.ts";
import { loadLab } from "../labs/load.ts";

interface Protection {
  readonly red: readonly string[];
  readonly edits: Readonly<Record<string, string>>;
}

const protections = parse(readFileSync(`${import.meta.dirname}/protections.yaml`, "utf8")) as Readonly<
  Record<string, Protection>
>;
const { lab } = loadLab("project/git");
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
  const picture = checkedDrawing(lab, grader.begin, submission, report);
  console.log(`  picture: ${picture?.kind === "failed" ? picture.drawing.options.view : "none"}`);
  if (!isRight) process.exitCode = 1;
}

function withoutProtection(name: string): Pick<Protection, "red"> & { readonly files: Record<string, string> } {
  const protection = protections[name];
  if (protection === undefined) throw new Error(`protections.yaml has no ${name}.`);
  const files = { ...lab.solution.files };
  for (const [path, diff] of Object.entries(protection.edits)) {
    const result = applyDiff(files[path] ?? "", diff);
    if ("message" in result) throw new Error(`protections.yaml: ${name}: ${path}: ${result.message}`);
    files[path] = result.text;
  }
  return { files, red: protection.red };
}
