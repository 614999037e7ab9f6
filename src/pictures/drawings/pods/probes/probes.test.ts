import { grade, labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { sightingOf } from "../../../../../test/labs/drawn-after.ts";
import { prepareLab } from "../../../../runtime/simulation/labs/labs.ts";
import { phraseText } from "../../../text/sketch.ts";
import { liveDrawing } from "../../../worker/lab-picture/live.ts";
import { drawCheck } from "../../../worker/lab-picture/serve.ts";
import type { Sketch } from "../../sketch/model.ts";
import { requestFor } from "../../../../../test/labs/drawn-report.ts";

/** The texts in the chart of the solution, after an edit. */
function textsOf(id: string, from: string | RegExp, to: string): string {
  const lab = labOf(id)!;
  const files = Object.entries(lab.solution.files).map(([path, text]) => [path, text.replace(from, to)] as const);
  const answer = { ...lab.solution, files: Object.fromEntries(files) };
  const drawn = drawCheck(lab.id, requestFor(lab, answer, grade(lab, answer, { prepared: prepareLab(id), count: 2 })))!;
  if (drawn.kind === "error") throw new Error(drawn.message);
  const { charts } = (drawn.kind === "failed" ? drawn.drawing : drawn.after).snapshot.pictures[0] as Sketch;
  const marks = charts![0].rows.flatMap(({ bars = [], notes = [] }) => [...bars, ...notes]);
  return marks.map(({ text }) => phraseText(text)).join("\n");
}

test("Pods that stay ready in an outage are drawn without the later hang", () => {
  const texts = textsOf("probes/database-down", "/ready", "/livez");
  expect(texts).toContain("still ready");
  expect(texts).not.toContain("hung");
});

test.each([
  [30, /evicted, but its node came back/],
  [90, /ready after 15\d s/],
  [240, /not ready within 200 s/],
])("a toleration of %i s on a lost node is drawn as %s", (seconds, note) => {
  const texts = textsOf("failure-detection/node-dies", "Seconds: 90", `Seconds: ${seconds}`);
  expect(texts).toMatch(note);
  expect(texts).toContain("unreachable");
});

test("blank dashboards are not explained until the learner has looked", () => {
  const lab = labOf("outages/dashboards-empty")!;
  const drawnAfter = (command: string) =>
    JSON.stringify(liveDrawing(lab, [prepareLab(lab.id).start], [sightingOf(prepareLab(lab.id).start, command)]));
  expect(drawnAfter("date")).not.toMatch(/writeAheadLog|replayed|cpuLimit|startup/);
  expect(drawnAfter("kubectl logs deploy/metrics")).toContain("replayed");
  expect(drawnAfter("kubectl describe pods | grep Startup")).toContain("startup");
});

test("a container that has exited cannot hang", () => {
  const lab = labOf("probes/database-down")!;
  const drawn = drawCheck(
    lab.id,
    requestFor(lab, lab.solution, grade(lab, lab.solution, { prepared: prepareLab(lab.id), count: 1 })),
  );
  expect(drawn?.kind).toBe("passed");
  expect(JSON.stringify(drawn)).not.toContain('"seconds":-');
});
