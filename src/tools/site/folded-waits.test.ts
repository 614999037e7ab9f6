import { expect, test } from "vitest";
import { foldedOutput, foldedWaits } from "./folded-waits.ts";

const APPLY = "kubectl apply -f web.yaml";
const WAIT = "kubectl wait --for=condition=Ready pod/web";

test.each([
  [WAIT, "", [1]],
  [WAIT, "fails", [1]],
  ["kubectl -n shop rollout status deployment/web --timeout=2m", "", [1]],
  ["sleep 2 # let kube-proxy catch up", "", [1]],
  [WAIT, "waits", []],
  [WAIT, "folded", []],
  [`${WAIT} --timeout=5s`, "fails", []],
  ["sleep 300 # collect five minutes of traffic", "", []],
  ["sleep 2; kubectl get pods", "", []],
  [`${WAIT} && kubectl logs web`, "", []],
  ["kubectl exec web -- sleep 2", "", []],
])("%s in a block marked %j folds %j", (line, meta, folded) => {
  expect(foldedWaits({ meta, text: `${APPLY}\n${line}` })).toEqual(folded);
});

test("a block is never left empty", () => {
  expect(foldedWaits({ meta: "", text: `sleep 2\n${WAIT}\n` })).toEqual([]);
});

test.each([
  ["", "pod/web condition met", [1], []],
  ["all", "pod/web created\npod/web condition met", [1, 2], [1]],
  ["all", "pod/web condition met\nerror: timed out waiting for the condition on pods/web", [], []],
])("no output is shown without its command: text %s, %j", (meta, text, commands, output) => {
  expect(foldedWaits({ meta: "", text: [APPLY, WAIT, WAIT].join("\n") }, { meta, text })).toEqual(commands);
  expect(foldedOutput({ meta, text })).toEqual(output);
});
