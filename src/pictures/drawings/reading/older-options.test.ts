import { labOf, type LabPicture } from "@workbook/labs";
import { expect, test } from "vitest";
import { withFactsOfOlderOptions, withoutOlderOptions } from "../../../../labs/format/upgrade/picture-options.ts";
import { followCovers, looksIn } from "../../../../test/labs/covers.ts";
import { sightingOf } from "../../../../test/labs/drawn-after.ts";
import { prepareLab } from "../../../runtime/simulation/labs/labs.ts";
import { liveDrawing } from "../../worker/lab-picture/live.ts";

/** A lab of the book, as a teacher would have written it before there were facts. */
function withoutFacts(id: string, options: object = {}) {
  const { facts: _facts, ...picture } = labOf(id)!.picture as LabPicture;
  const written = { ...picture, diagnosis: true, ...options };
  const converted = withFactsOfOlderOptions(withoutOlderOptions({ picture: written }).picture, written, {});
  return { lab: { ...labOf(id)!, picture: converted }, start: prepareLab(id).start };
}

test.each([
  "debugging/orders-go-missing",
  "deployments/roll-back",
  "ingress-l7/which-error",
  "isolation/repair-a-policy",
  "kube-proxy/node-local",
  "outages/publishing-fails",
  "pod-to-pod-cross-node/one-way",
  "resources/room-for-three",
])("diagnosis gives %s question marks, which their commands uncover", (id) => {
  const { lab, start } = withoutFacts(id);
  expect(looksIn(liveDrawing(lab, [start]))).not.toEqual([]);
  expect(followCovers(lab, start, start)).toEqual([]);
});

test("a trial's look uncovers it, and its findings say why it goes wrong", () => {
  const findings = [{ command: "echo too few replicas", shows: "1/3" }];
  const trial = { from: "a", to: "b", command: "false" };
  const trials = [{ ...trial, look: "kubectl get nodes", otherLooks: "get (po|rs)", findings }];
  const { lab, start } = withoutFacts("resources/room-for-three", { view: "trials", trials });
  const isCoveredAfter = (command: string) => liveDrawing(lab, [start], [sightingOf(start, command)])?.hasQuestionMark;
  expect(["date", "kubectl get pods", "kubectl get nodes"].map(isCoveredAfter)).toEqual([true, true, false]);
  expect(lab.picture["trials"]).toEqual([{ ...trial, why: "echo too few replicas" }]);
});
