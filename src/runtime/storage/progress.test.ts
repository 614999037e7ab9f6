import type { Answer } from "@workbook/labs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  type AnswerRecord,
  mergeAnswers,
  mergeSittings,
  type LabWork,
  mergeProgress,
  type Progress,
  PROGRESS_SCHEMA,
  withVersions,
} from "./progress.ts";
import { storageText } from "../../text/storage.ts";
import { readProgress } from "./read-progress.ts";

const texts = fc.dictionary(fc.constantFrom("web.yaml", "a", "b"), fc.string());
const answer: fc.Arbitrary<Answer> = fc.oneof(
  fc.string(),
  fc.array(fc.string()),
  fc.dictionary(fc.constantFrom("3", "kubelet"), fc.oneof(fc.string(), fc.array(fc.string()), texts)),
);
const answers = fc.dictionary(fc.constantFrom("wait", "table", "order"), answer);
const work: fc.Arbitrary<LabWork> = fc.record({
  version: fc.nat(3),
  passed: fc.boolean(),
  points: fc.nat(10),
  maxPoints: fc.nat(10),
  attempts: fc.nat(9),
  hints: fc.nat(3),
  files: texts,
  answers,
  commands: fc.array(fc.constantFrom("ls", "sleep 1"), { maxLength: 2 }),
  savedAt: fc.nat(5),
});
const lab = fc.tuple(work, fc.array(work, { maxLength: 2 })).map(([one, others]) => withVersions(one, others));
const item = fc
  .array(
    fc.record({
      at: fc.option(fc.nat(5)),
      isRight: fc.boolean(),
      isFirst: fc.boolean(),
      hash: fc.constantFrom("0123", "4567", null),
    }),
    { minLength: 1 },
  )
  .map((list) => mergeAnswers(list, []));
const points = fc.dictionary(fc.constantFrom("race", "drain"), fc.boolean());
const sittings = fc
  .array(fc.record({ begunAt: fc.nat(2), at: fc.nat(3), points, isSaved: fc.boolean() }), { minLength: 1 })
  .map((list) => mergeSittings(list, []));
const ids = fc.constantFrom("probes/a", "probes/b", "dns/c");
const progress: fc.Arbitrary<Progress> = fc.record({
  schema: fc.constant(PROGRESS_SCHEMA),
  labs: fc.dictionary(ids, lab),
  items: fc.dictionary(ids, item),
  sittings: fc.dictionary(ids, sittings),
  completed: fc.subarray(["cni", "etcd"]),
});

test("what is exported can be imported without loss", async () => {
  await fc.assert(
    fc.property(progress, (one) => {
      expect(readProgress(JSON.stringify(one))).toEqual({ kind: "read", progress: one, lost: [], isUpgraded: false });
    }),
  );
});

test("merging does not depend on the order", async () => {
  await fc.assert(
    fc.property(progress, progress, progress, (one, other, third) => {
      expect(mergeProgress(mergeProgress(one, other), third)).toEqual(mergeProgress(mergeProgress(third, other), one));
    }),
  );
});

test("merging twice changes nothing", async () => {
  await fc.assert(
    fc.property(progress, progress, (one, other) => {
      const merged = mergeProgress(one, other);
      expect(mergeProgress(merged, other)).toEqual(merged);
      expect(mergeProgress(one, one)).toEqual(one);
    }),
  );
});

describe("damage", () => {
  test.each([
    ["a text", "hello", storageText.noExport()],
    ["a list", "[]", storageText.noExport()],
    ["an unrelated object", `{"name":"shop"}`, storageText.noExport()],
    ["a recording", `{"schema":"workbook.recording/v1"}`, storageText.noExport()],
    ["half an export", `{"schema":"workbook.progress/v2","labs":{`, storageText.brokenExport()],
    ["another version", `{"schema":"workbook.progress/v9"}`, storageText.newerExport()],
  ])("%s is named", (_, text, why) => {
    expect(readProgress(text)).toEqual({ kind: "damaged", why });
  });

  test("one broken entry loses only itself", () => {
    const good: AnswerRecord[] = [{ at: 1, isRight: true, isFirst: true, hash: "h" }];
    const text = JSON.stringify({
      schema: PROGRESS_SCHEMA,
      labs: { "probes/x": { passed: "yes" } },
      items: { "probes/y": good },
    });
    expect(readProgress(text)).toMatchObject({
      lost: ["probes/x"],
      progress: { items: { "probes/y": good }, labs: {} },
    });
  });
});
