import { grade, labOf, words } from "@workbook/labs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { benchCard } from "../../../cards/lab-cards.ts";
import { CheckList } from "./check-panel.tsx";
import type { Attempt } from "../use-attempt.ts";

// It imports data that only a build of the site generates.
vi.mock("./misconception.tsx", () => ({ Misconception: () => null }));

test("a refused answer passes no check, whatever held before", () => {
  const lab = labOf("monitoring/first-queries")!;
  const card = benchCard(lab, words, 0);
  const checkedSubmission = { ...lab.solution, files: { ...lab.solution.files, "traffic.promql": "sum(" } };
  const attempt = { checkedSubmission, met: card.checks, attempts: 1 };
  const statesOf = (report: Attempt["report"]): readonly string[] => {
    const html = renderToStaticMarkup(<CheckList card={card} attempt={{ ...attempt, report } as Attempt} />);
    return [...html.matchAll(/data-check="\w+" data-state="([\w-]+)"/g)].map(([, state = ""]) => state);
  };
  expect(statesOf(undefined)).toEqual(["passed", "passed", "passed"]);
  expect(statesOf(grade(lab, checkedSubmission))).toEqual(["not-yet", "not-yet", "not-yet"]);
});
