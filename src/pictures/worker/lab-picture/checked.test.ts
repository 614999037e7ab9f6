import { grade, labOf, starterOf, type Submission } from "@workbook/labs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { prepareLab } from "../../../runtime/simulation/labs/labs.ts";
import { groupText } from "../../drawings/kit/cluster/pod-group.tsx";
import type { AppsContent } from "../../drawings/workloads/apps/model.ts";
import { reachOf, type RequestsContent } from "../../drawings/traffic/requests/model.ts";
import type { Sketch } from "../../drawings/sketch/model.ts";
import { READERS } from "../../drawings/readers.ts";
import { drawCheck } from "./serve.ts";
import { requestFor } from "../../../../test/labs/drawn-report.ts";

function edited(id: string, path: string, edit: (text: string) => string): Submission {
  const starter = starterOf(labOf(id)!);
  return { ...starter, files: { ...starter.files, [path]: edit(starter.files[path]) } };
}

/** Without a check, it draws the whole report. */
function draw(id: string, answer: Submission, check?: string, seen: Parameters<typeof drawCheck>[2] = []) {
  const report = grade(labOf(id)!, answer, { prepared: prepareLab(id), count: 1 });
  const findings = report.findings.filter((finding) => check === undefined || finding.id === check);
  const drawn = drawCheck(id, requestFor(labOf(id)!, answer, { ...report, findings }), seen)!;
  if (drawn.kind === "error") throw new Error(drawn.message);
  return drawn.kind === "failed" ? drawn.drawing : drawn.after;
}

describe("a database outage", () => {
  const ID = "probes/database-down";
  const withThreshold = (count: number) =>
    edited(ID, "api.yaml", (text) => text.replace("failureThreshold: 2", `failureThreshold: ${count}`));
  const rowsOf = (threshold: number, check: string) =>
    (draw(ID, withThreshold(threshold), check).snapshot.pictures[0] as Sketch).charts![0].rows;

  test("fails a probe for as long as it lasts, even below the threshold, and so does a hang", () => {
    const [database, probe, pod] = rowsOf(100, "deadlock-seen");
    const faults = [database.bars!.at(-1)!, pod.bars!.at(-1)!];
    const crosses = probe.bars!.filter(({ style }) => style === "crosses");
    expect(crosses).toHaveLength(2);
    for (const [index, { from, to }] of faults.entries()) {
      expect(crosses[index].from).toBeGreaterThanOrEqual(from);
      expect(crosses[index].from).toBeLessThanOrEqual(from + 5000);
      expect(Math.abs(to - crosses[index].to)).toBeLessThanOrEqual(5000);
    }
  });

  test.each([
    [100, "withheld", "stillReady"],
    [100, "deadlock-seen", "stillHung"],
    [2, "no-restarts", "killedHealthy"],
    [2, "errors-end", "errorsGoOn"],
  ])("with a threshold of %i, the failure of %s rings %s", (threshold, check, key) => {
    const notes = rowsOf(threshold, check).flatMap((row) => row.notes ?? []);
    expect(notes.find(({ isAtFailure }) => isAtFailure)?.text).toMatchObject({ key });
  });

  test("leaves out the missing probe without a question mark", () => {
    expect(JSON.stringify(draw(ID, withThreshold(2)))).not.toMatch(/"key":"readiness"|uncoveredBy/);
  });
});

describe("a request that a policy drops", () => {
  const ID = "in-and-out/closed-door";
  const admitting = (peers: string) =>
    edited(ID, "doors.yaml", (text) =>
      text.replace("nginx", "workbook").replace("app: web", "app: shop").replace("{ podSelector: {} }", peers),
    );
  const reachesIn = ({ snapshot }: ReturnType<typeof draw>) =>
    (snapshot.pictures[0] as RequestsContent).lanes.map((lane) => reachOf(lane));

  test("ends at the wall only once the learner has found its sender", () => {
    const answer = admitting("{ podSelector: {} }");
    const covered = draw(ID, answer);
    expect(covered.hasQuestionMark).toBe(true);
    expect(reachesIn(covered)).toEqual(["covered", "onward"]);
    const seen = [{ command: "kubectl get pods -A", reads: ["api /api/v1/pods"], output: "ingress-controller-1" }];
    expect(reachesIn(draw(ID, answer, "open", seen))).toEqual(["dropped", "onward"]);
  });

  test("stays in the solved picture if it must fail", () => {
    const system = "{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }";
    expect(reachesIn(draw(ID, admitting(`{ podSelector: {} }, ${system}`)))).toEqual(["onward", "onward", "dropped"]);
  });
});

test("the label of a deleted Pod does not deny that it was created", () => {
  const answer = { files: {}, answers: {}, commands: ["kubectl delete pod shop"] };
  const { apps } = draw("first-steps/run-a-pod", answer).snapshot.pictures[0] as AppsContent;
  expect(groupText(apps.find(({ name }) => name === "shop")!)).toBe("missing");
});

test("a reader's exception reaches the page", () => {
  const read = vi.spyOn(READERS["apps"], "read").mockImplementation(() => {
    throw new TypeError("no Pods");
  });
  onTestFinished(() => read.mockRestore());
  const { id, solution } = labOf("first-steps/run-a-pod")!;
  expect(drawCheck(id, { submission: solution })).toEqual({ kind: "error", message: "no Pods" });
});
