import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { labOf, type Mutation, type Trial } from "@workbook/labs";
import { afterAll, expect, test } from "vitest";
import { loadSavedTrials, verifyDocument } from "./saved-trials.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-kept-"));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const IDS = ["probes/slow-starter", "etcd/two-sales"] as const;
const labs = IDS.flatMap((id) => labOf(id) ?? []);

function mutationOf(of: string, mutants: number): Mutation {
  return { of, mutants, killed: mutants, same: [], signedOff: [], survivors: [], stale: [], checks: [] };
}

function trialOf(of: string): Trial {
  return { of, kind: "reference", name: "the reference passes", isRight: true, complaint: "" };
}

function kept(...documents: readonly unknown[]): ReturnType<typeof loadSavedTrials> {
  const names = documents.map((_, index) => `${index}.json`);
  documents.forEach((document, index) =>
    writeFileSync(join(home, `${index}.json`), typeof document === "string" ? document : JSON.stringify(document)),
  );
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home };
  return loadSavedTrials(names, terminal);
}

const document = verifyDocument(labs, [...IDS, "quiz/probes"].map(trialOf), [mutationOf(IDS[0], 7)]);

test("what was tried with mutants is kept, lab by lab; what was not is tried again", () => {
  const found = kept(document);
  expect([...found.keys()]).toEqual([IDS[0]]);
  expect(found.get(IDS[0])).toEqual({ mutation: mutationOf(IDS[0], 7), trials: [trialOf(IDS[0])] });
});

test("the first file that knows a lab counts", () => {
  const other = { ...document, mutations: [mutationOf(IDS[0], 9), mutationOf(IDS[1], 9)] };
  expect([...kept(document, other).values()].map(({ mutation }) => mutation.mutants)).toEqual([7, 9]);
});

test("a lab that is judged by something else by now, or that another engine tried, is tried again", () => {
  expect(kept({ ...document, labs: { [IDS[0]]: "0000000000000000" } }).size).toBe(0);
  expect(kept({ ...document, engine: "0.0.0" }).size).toBe(0);
});

test.each([
  ["no JSON", "{", "is no JSON"],
  ["another document", "{}", "workbook verify --mutants --json"],
])("%s is refused with its name", (_, text, complaint) => {
  expect(() => kept(text)).toThrow(complaint);
});
