import { grade, labOf, type Report, words } from "@workbook/labs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { benchCard } from "../../cards/lab-cards.ts";
import { CheckRows } from "./check-rows.tsx";
import { listedChecksOf } from "./listed-checks.ts";

test("a refused answer passes no check, whatever held before", () => {
  const lab = labOf("monitoring/first-queries")!;
  const card = benchCard(lab, words, 0);
  const refused = { ...lab.solution, files: { ...lab.solution.files, "traffic.promql": "sum(" } };
  const props = { card, checks: listedChecksOf(card), met: card.checks, told: undefined, onTell: () => undefined };
  const statesOf = (report: Report | undefined) => {
    const html = renderToStaticMarkup(<CheckRows {...props} report={report} />);
    return [...html.matchAll(/data-check="\w+" data-state="([\w-]+)"/g)].map(([, state]) => state);
  };
  expect(statesOf(undefined)).toEqual(["passed", "passed", "passed"]);
  expect(statesOf(grade(lab, refused))).toEqual(["not-yet", "not-yet", "not-yet"]);
});
