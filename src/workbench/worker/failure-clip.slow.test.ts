import { viewFacts } from "@workbook/engine";
import { givenBy, grade, labOf, recordFailure, starterOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { loadFixtureLab } from "../../../test/parity/verdicts/fixture-labs.ts";
import { beginCheck, provideLab } from "../../runtime/simulation/labs/labs.ts";
import { startLocal } from "../../worker/local.ts";
import { failureClip, showsTrouble, viewsAroundFailure } from "./failure-clip.ts";

function recordStarter(id: string) {
  const lab = labOf(id)!;
  const starter = { ...starterOf(lab), answers: lab.solution.answers };
  const failure = grade(lab, starter, { count: 1 }).findings.find(({ drawn }) => drawn);
  expect(failure).toBeDefined();
  return failureClip({ lab: id, submission: starter, failure });
}

async function drawReference(id: string) {
  const lab = labOf(id)!;
  const run = await startLocal(id).redraw({ submission: lab.solution }, []);
  return run?.kind === "passed" ? [run.before, run.after] : [undefined, undefined];
}

test("a failure that the Cluster view shows is held", () => {
  expect(showsTrouble(recordStarter("scheduler/stuck-pending")!.at(-1)!)).toBe(true);
});

test("a lab whose subject the Cluster view lacks gets no clip", () => {
  expect(recordStarter("scheduler/score-table")).toBeUndefined();
});

test("the recording of a failed check runs the graded files, and counts the message's lost requests", () => {
  const { lab } = loadFixtureLab("termination/zero-lost-requests");
  provideLab(lab);
  const submission = starterOf(lab);
  const failure = grade(lab, submission, { count: 1 }).findings.find(({ id }) => id === "no-lost")!;
  const { start, frames } = recordFailure(givenBy(beginCheck(lab.id, submission)), failure.id, failure.drawn ?? {});
  const { clients } = viewFacts.cluster(frames.at(-1)!.world);
  expect(frames).toContainEqual(expect.objectContaining({ kind: "mark", at: start.simulation.now + failure.at! }));
  expect(clients.reduce((sum, { failed }) => sum + failed, 0)).toBe(failure.facts["lost"]);
});

test("a clip draws the components that a grade leaves idle as running", () => {
  const lab = labOf("probes/slow-starter")!;
  const submission = starterOf(lab);
  const failure = grade(lab, submission, { count: 1 }).findings.find(({ drawn }) => drawn);
  const { components, services } = viewsAroundFailure(lab, { submission, failure }).at(-1)!;
  expect(components.filter(({ isUp }) => !isUp)).toEqual([]);
  expect(services.flatMap(({ unrouted = [] }) => unrouted)).toEqual([]);
});

test.each([
  ["a slow repair runs on until the Pod is ready", "outages/dashboards-empty"],
  ["a lab that opens with a graph still draws its runs", "monitoring/the-slow-tier"],
])("%s", async (_, id) => {
  expect((await drawReference(id)).map((drawing) => drawing?.showsTrouble)).toEqual([true, false]);
});
