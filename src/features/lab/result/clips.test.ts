import { grade, labOf, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { startLocal } from "../../../worker/local.ts";
import { benchCard } from "../../../cards/lab-cards.ts";
import { firstFailureOf } from "../../../workbench/findings/findings.ts";
import { type Clip, drawsChecks, failureClip, type Recorder } from "./clips.ts";
import { showsTrouble } from "./cluster-facts.ts";
import { compare } from "./comparison.ts";

/** A lab as it would be without a picture of its own. */
function setUp(id: string) {
  const lab = labOf(id)!;
  const card = { ...benchCard(lab, words, 0), picture: undefined };
  const recorder: Recorder = { session: startLocal(id), signal: new AbortController().signal };
  const files = Object.fromEntries(
    lab.files.flatMap(({ path, text, isEditable }) => (isEditable ? [[path, text]] : [])),
  );
  const starter = { files, answers: lab.solution.answers, commands: [] };
  return {
    failure: () => failureClip(recorder, starter, firstFailureOf(card, grade(lab, starter))!),
    ending: () => {
      const solved = { card, session: recorder.session, submission: lab.solution, report: grade(lab, lab.solution) };
      return compare(solved, () => recorder);
    },
  };
}

function endsInTrouble(clip: Clip | undefined): boolean | undefined {
  return clip?.kind === "cluster" ? showsTrouble(clip.frames.at(-1)!) : undefined;
}

test("a failure that the Cluster view shows is held, and the ending counts the repaired Pods", async () => {
  const { failure, ending } = setUp("first-steps/fix-two-pods");
  expect(endsInTrouble(await failure())).toBe(true);
  const { before, after } = await ending();
  expect([before?.clip, after.clip].map(endsInTrouble)).toEqual([true, false]);
  expect([before?.measure, after.measure]).toEqual([
    { kind: "pods", count: 1, total: 3 },
    { kind: "pods", count: 3, total: 3 },
  ]);
});

test("a lab whose subject the Cluster view lacks gets no clips, and counts its checks", async () => {
  const { failure, ending } = setUp("compromised-pod/one-configmap");
  expect(await failure()).toBeUndefined();
  const { before, after } = await ending();
  expect([before?.clip?.kind, after.clip?.kind]).toEqual([undefined, undefined]);
  expect(after.measure).toMatchObject({ kind: "checks", count: after.measure.total });
  expect(before?.measure.count).toBeLessThan(after.measure.count);
});

test("the ending of a slow repair runs on until the Pod is ready", async () => {
  const { before, after } = await setUp("outages/dashboards-empty").ending();
  expect([before?.clip, after.clip].map(endsInTrouble)).toEqual([true, false]);
});

test("a lab that opens with a graph still draws its checks", () => {
  const card = benchCard(labOf("monitoring/the-slow-tier")!, words, 0);
  expect([card.picture, drawsChecks(card)]).toEqual(["checks", true]);
});

test("two drawings of a run share their time axis", async () => {
  const { before, after } = await setUp("termination/deaf-pid-one").ending();
  const [first, second] = [before?.clip, after.clip].map((clip) =>
    clip?.kind === "picture" ? (clip.drawing.snapshot.pictures[0] as { window: unknown }).window : undefined,
  );
  expect(first).toBeDefined();
  expect(second).toEqual(first);
});
