import { expect, test } from "vitest";
import { explainWait } from "../../src/workbench/terminal/explain-wait.ts";
import { type LocalSession, startLocal } from "../../src/worker/local.ts";
import { waitingText } from "../../src/workbench/text/waiting.ts";

function sentenceOf(session: LocalSession): string | undefined {
  const wait = session.state().frame?.wait;
  return wait && explainWait(wait).reason;
}

/** Enters the line, and returns what the page says two seconds later. */
function after(session: LocalSession, line: string): string | undefined {
  session.command(line);
  for (let frame = 0; frame < 22; frame++) session.pass(100);
  return sentenceOf(session);
}

const HOLD = `kubectl create configmap held; kubectl patch configmap held -p '{"metadata":{"finalizers":["example.com/a"]}}'`;
const STUBBORN = "kubectl run slow --image=busybox:1.37 -- sleep 999; kubectl wait --for=condition=Ready pod/slow";
const GUARDED =
  "kubectl create deployment web --image=nginx:1.27; kubectl create pdb web --selector=app=web --min-available=1; kubectl rollout status deployment/web";

test.each([
  ["", "sleep 600", "`sleep` is waiting"],
  ["", "kubectl wait --for=condition=Gone pod/shop --timeout=1h", "waiting for `condition=Gone`"],
  ["", "kubectl get pods -w | grep shop", "to show what happens next"],
  ["", "kubectl logs -f shop", "to show what happens next"],
  ["", "watch kubectl get pods", "again and again"],
  ["", "while true; do kubectl get pods; sleep 1; done", "again and again"],
  ["", "kubectl port-forward pod/shop 8080:80", "waiting for connections"],
  ["", "kubectl exec shop -- sleep 600", "a command in it"],
  ["", "ssh worker-1 curl 10.99.0.9", "the other machine"],
  ["", "kubectl create deployment typo --image=httpd:24; kubectl rollout status deploy/typo", "the rollout"],
  ["", "timeout 600 kubectl wait --for delete pod/shop --timeout=1h", "waiting for `delete`"],
  [HOLD, "kubectl delete configmap held", waitingText.finalizers({ name: "held", holder: "example.com/a" })],
  [HOLD, "kubectl delete configmap held --wait=false; sleep 600", "`sleep` is waiting"],
  [STUBBORN, "kubectl delete pod slow", waitingText.pod({ name: "slow" })],
  [GUARDED, "kubectl drain -l kubernetes.io/os --pod-selector=app=web", "does not allow evicting the Pod `web-"],
])("%#: the page says why %s %s waits, and how to stop it", (before, line, reason) => {
  const session = startLocal("first-steps/run-a-pod");
  if (before !== "") {
    session.command(before);
    while (session.state().frame?.ended !== 1) session.pass(500);
  }
  const sentence = after(session, line);
  expect(sentence).toContain(reason);
  expect(sentence).toContain("Ctrl+C");
  session.interrupt();
  session.pass(100);
  expect(sentenceOf(session)).toBeUndefined();
});

test("the deletion of a claim names the Pod that uses it", () => {
  const session = startLocal("stateful/start-one-empty");
  const scale = "kubectl scale sts ledger --replicas=3; kubectl rollout status sts/ledger";
  session.command(scale);
  while (session.state().frame?.ended !== 1) session.pass(500);
  expect(after(session, "kubectl delete pvc data-ledger-2")).toContain("while the Pod `ledger-2` uses it");
});

test("a further terminal's command is explained too", () => {
  const session = startLocal("first-steps/run-a-pod");
  session.command("kubectl get pods -w", undefined, 1);
  session.pass(1000);
  expect(sentenceOf(session)).toContain("to show what happens next");
});
