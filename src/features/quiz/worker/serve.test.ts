import { judgeTypedAnswer, type QuestionRun, transcriptText } from "@workbook/labs";
import { expect, test } from "vitest";
import { completeAnswer, serveJudge } from "./serve.ts";

const FILE = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: theme\n  namespace: shop\ndata:\n  color: teal\n";
const GET = "kubectl get configmap theme -n shop";
const LABEL = "kubectl label configmap theme -n shop";
const cluster = {
  files: { "theme.yaml": FILE },
  setup: ["kubectl create namespace shop", "kubectl apply -f theme.yaml"],
};
const show: QuestionRun = {
  ...cluster,
  task: {
    prints: ["teal"],
    diagnoses: { namespace: "NotFound" },
    right: [`${GET} -o yaml`],
    wrong: ["kubectl get pods", GET, "kubectl get configmap theme", `${GET} -o jsonpath={.kind}`],
  },
};
const change: QuestionRun = {
  ...cluster,
  steps: [`${GET} --show-labels`],
  marks: ["season=winter"],
  task: { right: [`${LABEL} season=winter`], wrong: [] },
};
const fix: QuestionRun = {
  ...cluster,
  steps: [`${GET} -o yaml | grep 'color: amber'`],
  marks: ["amber"],
  task: { file: "theme.yaml", right: [{ teal: "amber" }], wrong: [{ teal: "umber" }] },
};

function shownFor(run: QuestionRun, answer: string): string {
  const judged = serveJudge(run, answer);
  return "transcript" in judged ? transcriptText(judged.transcript) : "";
}

test.each([
  "kubectl get pods",
  GET,
  "kubectl get nodes | grep nothing",
  "ssh worker-1 ip route",
  "cat theme.yaml",
  "helm list",
  "kubectl run probe --rm -i --restart=Never --image=busybox:1.37 -- hostname",
  "kubectl logs -n kube-system -l k8s-app=kube-dns",
  "kubectl label --help",
  "kubectl auth can-i delete pods",
  `${LABEL} a=b --dry-run=server`,
])("%s is a look, which earns no point in a grade", (line) => {
  expect([serveJudge(show, line).kind, serveJudge(change, line).kind]).toEqual(["look", "look"]);
  expect(judgeTypedAnswer(show, line).verdict.kind).toBe("wrong");
});

test.each([
  ["kubectl describe cm thme -n shop", "slip"],
  ["kubectl get cm colors -n shop", "slip"],
  ["kubctl get nodes", "slip"],
  ["kubectl get nodes --wide", "slip"],
  ["kubectl describe cm theme", "wrong"],
  ["k -n shop get cm/theme -o jsonpath='{.kind}'", "wrong"],
  ["kubectl delete cm theme -n shop; kubectl get --help", "wrong"],
])("where output is wanted, %s is %s", (line, kind) => {
  expect(serveJudge(show, line).kind).toBe(kind);
});

test.each([
  [`${LABEL} season=witner`, "slip"],
  [`${LABEL} season:winter`, "slip"],
  [`${LABEL} season=summer`, "wrong"],
  ["kubectl label configmap theme season=winter", "wrong"],
  ["kubectl uncordon worker-1", "wrong"],
  ["ssh worker-1 touch /tmp/winter", "wrong"],
  ["ssh worker-1 touch /tmp/winter; kubectl get --help", "wrong"],
])("where a change is wanted, %s is %s", (line, kind) => {
  expect(serveJudge(change, line).kind).toBe(kind);
});

test.each([
  ["color: teal", "color:amber", "slip"],
  ["  color", "\tcolor", "slip"],
  ["  namespace", "   namespace", "slip"],
  ["\ndata", "\ndatas", "slip"],
  ["teal", "ambre", "slip"],
  ["teal", "umber", "wrong"],
  ["teal", "pink", "wrong"],
])("a fix that turns %j into %j is %s", (before, after, kind) => {
  expect(serveJudge(fix, FILE.replace(before, after)).kind).toBe(kind);
});

test("wrong indentation is a mistake in a question about indentation", () => {
  const run = { ...fix, setup: [], files: { "theme.yaml": FILE.replace("  namespace", "   namespace") } };
  expect(serveJudge(run, FILE.replace("  namespace", "    namespace")).kind).toBe("wrong");
});

test("a look shows only its own output", () => {
  expect(shownFor(change, "ls")).toBe("$ ls\n  theme.yaml");
});

test("a wrong fix shows the output that the last step's filter discarded", () => {
  expect(shownFor(fix, FILE.replace("teal", "pink"))).toContain("color: pink");
});

test("Tab completes the names in the question's cluster", () => {
  expect(completeAnswer(show, "kubectl -n shop get cm th").insert).toBe("eme ");
  expect(completeAnswer(show, "kubectl -n shop get cm ").options).toEqual(["kube-root-ca.crt", "theme"]);
  expect(completeAnswer(show, "ssh w").insert).toBe("orker-1 ");
});
