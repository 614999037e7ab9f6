import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { daysOfChecks, withOnlyDays } from "../../labs/grading/bad-days.ts";
import { grade, prepare } from "../../labs/grading/grade.ts";
import { casesOf } from "../../labs/verify/cases.ts";
import { drawReport } from "../labs/drawn-report.ts";

function pictureOf(stage, mistakeId) {
  const lab = labOf(`project/${stage}`);
  const prepared = prepare(lab);
  const { submission, refusedBy } = casesOf(lab).mistakes.find(({ id }) => id === mistakeId);
  const report = grade(withOnlyDays(lab, daysOfChecks(lab, [refusedBy])), submission, { prepared, count: 1 });
  return JSON.stringify(drawReport(lab, prepared, submission, report));
}

test.for([
  ["orders", "password-in-a-variable", ["variableStays", "password authentication failed"]],
  ["alerts", "all-requests", ["threshold", "noPage"]],
  ["database", "other-directory", ["claimElsewhere", "earlierLost"]],
  ["database", "weekly-backup", ["notNightly"]],
  ["git", "unprotected-claim", ["wasDeleted", "backups"]],
  ["https", "wrong-certificate", ['"onlyScheme":"http"', '"kind":"certificate","at":"HTTPRoute/shop"']],
  ["staging", "no-migration", ["neverRuns", "does not exist"]],
  ["sale", "no-budgets", ["allEvicted", "drain worker-2"]],
  ["git", "no-namespace", ["namespace not specified"]],
])("the picture of the stage %s shows the cause of %s", ([stage, mistake, marks]) => {
  const picture = pictureOf(stage, mistake);
  expect(marks.filter((mark) => !picture.includes(mark))).toEqual([]);
});
