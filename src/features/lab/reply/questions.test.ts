import {
  type Answer,
  grade,
  isSolvedBy,
  labOf,
  labs,
  observedAnswers,
  prepare,
  starterOf,
  words,
  wordsWith,
} from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { inlineLab } from "../../../../test/labs/inline-lab.ts";
import { benchCard } from "../../../cards/lab-cards.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { takesFilesOrCommands } from "../model/grade/check-roles.ts";
import { findPosition } from "../model/steps/position.ts";
import { requestDrawing } from "../model/evaluator/run-request.ts";
import type { LoopState, Result } from "../model/grade/state.ts";
import { isQuestion, listSteps } from "../model/steps/steps.ts";
import { findExperiment } from "./find-experiment.ts";
import { findCompleteAnswer } from "../model/steps/parts.ts";
import { replyToAnswer } from "./reply-to-answer.ts";
import { labQuestionsText } from "../text/lab-questions.ts";

const cardOf = (id: string): BenchCard => benchCard(labOf(id)!, words, 0);
const idsOf = (card: BenchCard) => listSteps(card).map(({ id }) => id);

/** Returns what the page shows for some answers, with the starter files and the real grade. */
function open(id: string, card = cardOf(id), lab = labOf(id)!) {
  const prepared = prepare(lab);
  return (answers: Record<string, Answer>, chosen?: string, skipped: string[] = []) => {
    const submission = { ...starterOf(lab), answers };
    const report = grade(lab, submission, { prepared, count: 1 });
    const result: Result = {
      submission,
      report,
      final: report,
      action: { number: 1, kind: "answer", reportBefore: undefined },
      isSolved: isSolvedBy(card, report),
      isTouched: false,
      observed: observedAnswers(lab, prepared.truth),
    };
    const position = findPosition(card, result, { chosen, skipped });
    const scene = { card, position, state: { result } as LoopState, showsRun: false, hasQuestionMark: false };
    return {
      current: position.current?.id,
      done: position.steps.filter(({ isDone }) => isDone).map((step) => step.id),
      reply: replyToAnswer(scene),
      drawn: requestDrawing(card, result, position)?.failure?.id,
      experiment: findExperiment(scene),
    };
  };
}

describe("the steps", () => {
  const cards = labs.filter(({ predictions }) => predictions.length > 0).map(({ id }) => cardOf(id));

  test("can all be answered with the reference, and no two have one id", () => {
    for (const card of cards) {
      const lacking = listSteps(card).filter(
        (step) => isQuestion(step) && !findCompleteAnswer(card.reference!.answers, step),
      );
      expect.soft(lacking.map(({ id }) => `${card.id} ${id}`)).toEqual([]);
      expect.soft([...new Set(idsOf(card))]).toEqual(idsOf(card));
    }
  });

  test("of a lab without files or commands are all questions", () => {
    const steps = cards.filter((card) => !takesFilesOrCommands(card)).flatMap(listSteps);
    expect(new Set(steps.map(isQuestion))).toEqual(new Set([true]));
  });

  test("follow the written ones, which can name rows", () => {
    const card = cardOf("kube-proxy/stale-node");
    const steps = { "fails/worker-2": "A", "still/new-service, fails/worker-1": "B" };
    expect(idsOf({ ...card, words: { ...card.words, steps } }).slice(0, 4)).toEqual([
      "still/pod-address",
      "fails/worker-2",
      "still/new-service",
      "fails/worker-1",
    ]);
  });
});

test("a prediction can be skipped, and a wrong one is a surprise in the lab's own picture", () => {
  const show = open("probes/database-down");
  expect(show({ restarted: "not-sure" })).toMatchObject({ current: "restarted", reply: { tone: "plain" } });
  expect(show({}, undefined, ["restarted"]).current).toBe("recovery");
  expect(show({ restarted: "1" }, "restarted")).toMatchObject({
    reply: { tone: "wait", lead: "Surprise!", text: expect.stringContaining("4 of the 4") },
    experiment: undefined,
  });
  expect(show({ recovery: "soon" }, "recovery").drawn).toBe("errors-end");
  expect(show({ restarted: "1", recovery: "late" })).toMatchObject({ current: "no-restarts", drawn: "errors-end" });
});

test("a run that would do later calculations waits for them", () => {
  const id = "scheduler/score-table";
  const show = open(id, { ...cardOf(id), kind: "calculation" });
  const { answers } = cardOf(id).reference!;
  expect(show({ "fit-a": answers["fit-a"] }, "fit-a")).toMatchObject({ done: ["fit-a"], experiment: undefined });
  expect(show(answers, "winner").experiment).toMatchObject({ first: 0 });
});

test("a row is judged by its own cells, and the table's run waits for the last row", () => {
  const id = "glossary/grand-trace";
  const show = open(id);
  const { answers } = cardOf(id).reference!;
  const rows = answers["on"] as Record<string, Record<string, string>>;
  const begun = { "leaves-controller": rows["leaves-controller"]!, "reaches-shop": { source: "node" } };
  expect(show({ on: begun }, "on/leaves-controller")).toMatchObject({
    done: ["on/leaves-controller"],
    reply: { lead: "Right.", text: undefined },
    experiment: undefined,
  });
  const on = {
    ...rows,
    "leaves-controller": { source: "controller", destination: "service" },
    "reaches-shop": { source: "browser", destination: "shop" },
  };
  expect(show({ on }, "on/leaves-controller").reply?.next).toContain("does not use the cluster IP");
  expect(show({ on }, "on/reaches-shop").reply?.next).toContain("connection");
  expect(show({ ...answers, on }).current).toBe("on/leaves-controller");
  expect(show(answers, "connections")).toMatchObject({ reply: { lead: "Solved." }, experiment: { first: 0 } });
  expect(show(answers).current).toBeUndefined();
});

describe("in a calculation", () => {
  const custom = inlineLab(
    "layers",
    `answer: predictions
predictions:
  - id: reads
    kind: table
    rows: [router, proxy]
    columns: [{ id: address, kind: mark }, { id: path, kind: mark }]
    answer: { router: [address], proxy: [address, path] }
  - { id: hosts, kind: number, unit: count, answer: 254 }
checks: [{ id: reads, prediction: reads }, { id: hosts, prediction: hosts }]`,
  );
  const solution = { ...custom.lab.solution, answers: { reads: { router: ["address"] }, hosts: "254" } };
  const lab = { ...custom.lab, solution };
  const card = benchCard(lab, wordsWith([custom]), 0);

  test("a row of marks is not right merely because nothing is marked yet", () => {
    const show = open(lab.id, card, lab);
    const mark = (router: Answer) => show({ reads: { router } }, "reads/router");
    expect(mark([])).toMatchObject({ done: [], reply: { text: labQuestionsText.missingOption() } });
    expect(mark(["address"]).done).toEqual(["reads/router"]);
  });

  test("a result is kept back, unless Help has no reference", () => {
    const { reference: _reference, ...withoutReference } = card;
    const tell = (shown: BenchCard) => String(open(lab.id, shown, lab)({ hosts: "12345" }, "hosts").reply?.text);
    expect(tell(card)).not.toContain("The answer is");
    expect(tell(withoutReference)).toContain("The answer is");
  });
});
