import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { ScoreReport } from "./result.tsx";

vi.mock("@docusaurus/Link", () => ({ default: "a" }));
vi.mock("../../workbench/practice/read-chapter.tsx", () => ({ ReadChapter: "span" }));

const SCORE = { points: 9, maxPoints: 10, percent: 90, seconds: 60 };

const RESULT = {
  ...SCORE,
  id: "paper/cks",
  exam: "cks",
  title: "A paper",
  minutes: 120,
  passPercent: 67,
  passed: true,
  domains: ["setup", "runtime"].map((id) => ({ ...SCORE, id, title: id, weight: 50 })),
  tasks: [],
  readNext: [],
};

test("the result of a partial paper lists what it leaves out instead of a verdict", () => {
  const verdict = /You reached|data-passed/;
  expect(renderToStaticMarkup(<ScoreReport result={RESULT} />)).toMatch(verdict);
  const partial = renderToStaticMarkup(<ScoreReport result={{ ...RESULT, leftOut: ["Sandboxes"] }} />);
  expect(partial).not.toMatch(verdict);
  expect(partial).toMatch(/CKS papers here are partial.*<li>Sandboxes<\/li>/);
});

test("the summary does not call the plain sum of the points weighted", () => {
  const shown = renderToStaticMarkup(<ScoreReport result={{ ...RESULT, points: 6, maxPoints: 7, percent: 83 }} />);
  expect(shown).toMatch(/83%.*6 of 7 points, and the percentage counts each task by its weight/);
});
