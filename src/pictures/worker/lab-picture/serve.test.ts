import { grade, labOf, starterOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { createLabState } from "../../../runtime/simulation/lab-state.ts";
import { findLab, prepareLab, provideLab } from "../../../runtime/simulation/labs/labs.ts";
import { restoreFromCommands } from "../../../runtime/simulation/moment.ts";
import { drawCheck, servePicture } from "./serve.ts";
import { listSightings } from "./sightings.ts";
import { requestFor } from "../../../../test/labs/drawn-report.ts";
import { stoppedComponentsLab } from "../../../../test/labs/small-labs.ts";

function stateAfter(id: string, ...lines: string[]) {
  return restoreFromCommands(createLabState(findLab(id), 0, prepareLab(id).start), lines);
}

function liveAfter(id: string, ...lines: string[]) {
  const state = stateAfter(id, ...lines);
  const result = servePicture(state, state.head);
  return JSON.parse(result.kind === "data" ? result.json : "null").snapshot.pictures[0].states[0];
}

const stopped = stoppedComponentsLab();

test.each([
  [["kubectl get pods -A --field-selector=status.phase=Failed"], "unknown unknown unknown"],
  [["ssh control-plane ls /etc/kubernetes/manifests"], "down up unknown"],
  [["kubectl get po -A"], "down up unknown"],
  [["ssh worker-1", "systemctl is-active kubelet"], "unknown unknown down"],
  [["ssh control-plane", "systemctl is-active kubelet"], "unknown unknown unknown"],
])("after %j, the components are %s", (lines, states) => {
  provideLab(stopped);
  const { components } = liveAfter(stopped.id, ...lines);
  expect(components).toMatchObject(states.split(" ").map((state) => ({ state })));
});

test("the tunnel's MTU is uncovered by looking, and not by a blind repair", () => {
  const lab = labOf("pod-to-pod-cross-node/large-responses-hang")!;
  expect(liveAfter(lab.id, "ssh worker-1 ip link show vxlan0").tunnel).toBe(1350);
  const guess = { ...starterOf(lab), commands: ["kubectl rollout restart deployment client"] };
  const report = grade(lab, guess, { prepared: prepareLab(lab.id), count: 1 });
  const drawn = drawCheck(lab.id, requestFor(lab, guess, report), listSightings(stateAfter(lab.id, ...guess.commands)));
  expect(drawn).toMatchObject({ drawing: { isCovered: true } });
  expect(JSON.stringify(drawn)).not.toContain("1350");
});

test("a failed run has the status of its finding, and names the policy once the learner has found the sender", () => {
  const lab = labOf("in-and-out/closed-door")!;
  const starter = starterOf(lab);
  const doors = starter.files["doors.yaml"].replace("nginx", "workbook").replace("app: web", "app: shop");
  const answer = { ...starter, files: { ...starter.files, "doors.yaml": doors } };
  const report = grade(lab, answer, { prepared: prepareLab(lab.id), count: 1 });
  const drawnAfter = (line: string) =>
    JSON.stringify(drawCheck(lab.id, requestFor(lab, answer, report), listSightings(stateAfter(lab.id, line))));
  const covered = drawnAfter("kubectl get netpol");
  expect(covered).toContain("502");
  expect(covered).not.toContain('"kind":"policy"');
  expect(drawnAfter("kubectl get pods -n kube-system")).toContain('"kind":"policy"');
});
