import { grade, labOf, starterOf, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../../cards/lab-cards.ts";
import { firstFailureOf } from "../../../workbench/findings/findings.ts";
import { startLocal } from "../../../worker/local.ts";
import { failureClip } from "./clips.ts";
import { showsTrouble } from "./cluster-facts.ts";

function recordStarter(id: string) {
  const lab = labOf(id)!;
  const starter = { ...starterOf(lab), answers: lab.solution.answers };
  const failure = firstFailureOf(benchCard(lab, words, 0), grade(lab, starter))!;
  return failureClip({ session: startLocal(id), signal: new AbortController().signal }, starter, failure);
}

async function drawReference(id: string) {
  const lab = labOf(id)!;
  const run = await startLocal(id).redraw({ submission: lab.solution }, []);
  return run?.kind === "passed" ? [run.before, run.after] : [undefined, undefined];
}

test("a failure that the Cluster view shows is held", async () => {
  const clip = await recordStarter("first-steps/fix-two-pods");
  expect(clip?.kind === "cluster" && showsTrouble(clip.frames.at(-1)!)).toBe(true);
});

test("a lab whose subject the Cluster view lacks gets no clip", async () => {
  expect(await recordStarter("compromised-pod/one-configmap")).toBeUndefined();
});

test.each([
  ["a slow repair runs on until the Pod is ready", "outages/dashboards-empty"],
  ["a lab that opens with a graph still draws its runs", "monitoring/the-slow-tier"],
])("%s", async (_, id) => {
  expect((await drawReference(id)).map((drawing) => drawing?.showsTrouble)).toEqual([true, false]);
});
