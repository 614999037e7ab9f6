import { isPrediction, labs, words } from "@workbook/labs";
import { expect, test } from "vitest";
import type { BenchCard } from "../runtime/protocol/card.ts";
import { withCommonText } from "../ui/loading/common-text.ts";
import { entriesOf } from "../features/lab/model/steps/entries.ts";
import { splitCommonText } from "../tools/site-data/common-text.ts";
import { definitionsIn } from "./glossary.ts";
import { makeCards } from "./lab-cards.ts";

const cards = (await makeCards({ terms: [] }))
  .filter(({ name }) => name.startsWith("bench-"))
  .map(({ data }) => data as BenchCard);

test("the page gets each card whole, although its file leaves out the common texts", async () => {
  const whole = cards.map((data, index) => ({ name: `bench-${index}.json`, data }));
  const files = new Map(splitCommonText(whole, words).map(({ name, data }) => [name, JSON.stringify(data)]));
  expect([...files.values()].join().length).toBeLessThan(JSON.stringify(cards).length / 2);
  const load = async (name: string) => JSON.parse(files.get(`${name}.json`)!);
  for (const [index, card] of cards.entries()) expect(await withCommonText(`bench-${index}`, load)).toEqual(card);
});

test("the editor keeps its place in the labs whose files come from a clone", () => {
  const clones = (id: string) => cards.find((card) => card.id === id)?.clonesFiles;
  const ids = ["delivery/resume-safely", "first-week/read-before-you-ship", "first-steps/run-a-pod"];
  expect(ids.map(clones)).toEqual([true, true, undefined]);
});

test("a stage that adds a directory opens on a file there", () => {
  expect(cards.flatMap(({ stage }) => stage?.openingPath ?? []).toSorted()).toEqual([
    "flux/shop.yaml",
    "monitoring/alerts.yaml",
    "restore/job.yaml",
    "staging/kustomization.yaml",
  ]);
});

test("every check of a prediction is shown with its question", () => {
  const lost = labs.flatMap(({ id, checks }) => {
    const known = cards.find((card) => card.id === id)?.questionOf ?? {};
    return checks.filter((check) => isPrediction(check) && !(check.id in known)).map((check) => `${id} ${check.id}`);
  });
  expect(lost).toEqual([]);
  expect(cards.find(({ id }) => id === "probes/database-down")?.questionOf?.["predict-recovery"]).toBe("recovery");
});

test("every question has an observed result to show, and a check that reads it", () => {
  const lacking = cards.flatMap((card) =>
    card.predictions
      .filter((question) => {
        const entries = entriesOf(question, card.reference?.answers[question.id], String);
        const isChecked = Object.values({ ...card.questionOf, ...card.answersOf })
          .flat()
          .includes(question.id);
        return entries.every(({ text }) => text === "") || !isChecked;
      })
      .map(({ id }) => `${card.id} ${id}`),
  );
  expect(lacking).toEqual([]);
});

test.each(labs.flatMap(({ id, foundInCluster }) => (foundInCluster ? [[id, foundInCluster] as const] : [])))(
  "%s has its observations",
  (id, observed) => {
    const own = cards.filter((card) => card.id === id);
    expect(own.flatMap((card) => card.predictions.map((one) => one.id))).toEqual(expect.arrayContaining([...observed]));
    expect(own.flatMap((card) => card.observations)).toEqual(observed);
  },
);

test("a term is found in any case, in the plural, and by its abbreviation", () => {
  const terms = ["Pod", "network policy", "certificate authority (CA)", "Service", "service"];
  const find = definitionsIn({ terms: terms.map((term) => ({ term, meaning: term, chinese: "", chapter: 1 })) });
  expect(["pods", "Network policies", "CA", "Services", "service", "not", "s"].map(find)).toEqual([
    "Pod",
    "network policy",
    "certificate authority (CA)",
    "Service",
    "service",
    undefined,
    undefined,
  ]);
});
