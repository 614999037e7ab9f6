import { expect, test } from "vitest";
import { judgeAnswer } from "./judge-answer.ts";
import { playQuestion } from "./play-question.ts";
import { answerOfSample, type QuestionRun } from "../../format/question-run.ts";
import { transcriptText } from "./transcript.ts";

const FILE = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: theme }\ndata: { color: teal, size: big }\n";
const GET = "kubectl get configmap theme";
const cluster = {
  files: { "theme.yaml": FILE },
  setup: ["kubectl apply -f theme.yaml", "kubectl create configmap other --from-literal=color=pink"],
};
const command: QuestionRun = {
  ...cluster,
  task: { prints: ["teal"], omits: ["pink"], diagnoses: { name: "NotFound" }, right: [`${GET} -o yaml`], wrong: [] },
};
const fix: QuestionRun = {
  ...cluster,
  steps: [`${GET} -o jsonpath={.data.color}`],
  marks: ["^red$"],
  task: { file: "theme.yaml", mustKeep: ["data.size"], right: [{ teal: "red" }], wrong: [] },
};

const verdictOf = (run: QuestionRun, answer: string): string =>
  Object.values(judgeAnswer(run, answer).verdict).join(" ");

test.each([
  ["$ kubectl describe cm/theme", "right"],
  [`${GET} -o yaml | grep teal`, "right"],
  [`${GET} -o yaml --watch`, "right"],
  [`echo "color: $(${GET} -o jsonpath={.data.color})"`, "right"],
  [GET, "wrong not-shown"],
  ["kubectl get cm them", "wrong error name"],
  ["kubectl get cm -o yaml", "wrong too-much"],
  [`${GET} -o yaml; kubectl get all -o yaml`, "wrong too-much"],
  [`${GET} -o yaml; seq 400`, "wrong too-much"],
  [`(${GET} -o yaml; kubectl get all,clusterroles -o yaml) | tr -d '\\n'`, "wrong too-much"],
  [`${GET} && echo te"al"`, "wrong own-output"],
  [`${GET} -o jsonpath=teal`, "wrong own-output"],
  ["echo TEAL | tr A-Z a-z", "wrong own-output"],
  ["kubectl get cm teal", "wrong error"],
  ["cat theme.yaml", "wrong own-output"],
  [`${GET} -o yaml; kubectl delete cm theme`, "wrong out-of-scope ConfigMap default/theme"],
  ["kubectl edit cm theme", "unjudged interactive"],
  ["ssh worker-1", "unjudged interactive"],
  ["kubectl get 'cm", "unjudged incomplete"],
  ["ssh worker-1 readlink /proc/1/exe", "unjudged not-simulated"],
  ["ssh worker-1 strace ls", "unjudged not-simulated"],
])("the command %s is %s", (answer, verdict) => {
  expect(verdictOf(command, answer)).toMatch(new RegExp(`^${verdict}`));
});

test.each([
  [{ teal: '"red"' }, "right"],
  [{ teal: "blue" }, "wrong unmet"],
  [{ teal: "<<pod/none>>" }, "wrong unmet"],
  [{ teal: "[" }, "wrong error"],
  [{ teal: "red", big: "small" }, "wrong out-of-scope"],
  [{ theme: "other" }, "wrong out-of-scope"],
  [{}, "unjudged unchanged"],
  [{ teal: "x".repeat(5000) }, "unjudged too-long"],
])("repair %# is judged by its result", (sample, verdict) => {
  expect(verdictOf(fix, answerOfSample(fix, sample))).toMatch(new RegExp(`^${verdict}`));
});

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers:
    - name: web
      image: nginx:1.27
      readinessProbe: { tcpSocket: { port: 8080 } }
`;
const probe: QuestionRun = {
  files: { "pod.yaml": POD },
  steps: ["sleep 15", "kubectl get pods"],
  marks: ["1/1"],
  task: { file: "pod.yaml", right: [{ 8080: 80 }], wrong: [] },
};

test.each([
  [{ 8080: 80, tcpSocket: "httpGet", "- name: web": "- name: server" }, "right"],
  [{ readinessProbe: "#" }, "wrong bypassed readinessProbe"],
  [{ "nginx:1.27": "workbook.example/web-app:1.0" }, "wrong bypassed nginx:1.27"],
  [
    {
      8080: 80,
      "readinessProbe:":
        "lifecycle: { postStart: { exec: { command: [sh, -c, 'ls --dired; true'] } } }\n      readinessProbe:",
    },
    "unjudged not-simulated",
  ],
  [{ "tcpSocket: { port: 8080 }": `exec: { command: [sh, -c, "ls '--dired'; true"] }` }, "unjudged not-simulated"],
  [{ "tcpSocket: { port: 8080 }": "exec: { command: [ls, /etc/nginx] }" }, "right"],
])("a Pod that becomes ready with %j is %s, unless the author gives that answer", (sample, verdict) => {
  const answer = answerOfSample(probe, sample);
  expect(verdictOf(probe, answer)).toMatch(new RegExp(`^${verdict}`));
  expect(verdictOf({ ...probe, task: { ...probe.task, right: [sample] } }, answer)).toBe("right");
});

test("a command that should only show something may delete nothing but its own objects", () => {
  const run = { ...command, setup: [...cluster.setup, "kubectl create deployment web --image=nginx:1.27; sleep 5"] };
  expect(verdictOf(run, `kubectl delete pods --all; ${GET} -o yaml`)).toMatch(/^wrong out-of-scope Pod/);
  expect(verdictOf(run, `kubectl create cm own; kubectl delete cm own; ${GET} -o yaml`)).toBe("right");
});

test.each(["kubectl() { echo red; }", "alias kubectl='echo red; true'"])(
  "%s does not answer for the cluster",
  (line) => {
    expect(verdictOf({ ...fix, task: { right: [], wrong: [] } }, line)).toMatch(/^wrong unmet/);
  },
);

test("a wrong answer is told what is still not so, but not the repair", () => {
  expect(judgeAnswer(probe, POD.replace("8080", "81")).shortfall).toBeUndefined();
  const blue = FILE.replace("teal", "blue");
  expect(judgeAnswer(fix, blue).shortfall).toBeUndefined();
  const condition = { object: "configmap/theme", field: "data.color" };
  const task = { ...fix.task, conditions: [{ ...condition, equals: "red" }] };
  expect(judgeAnswer({ ...fix, task }, blue).shortfall).toEqual({
    found: { phrase: "field-is", facts: { ...condition, found: "blue" } },
  });
});

test("a transcript has the faults and background commands, except those of the setup", () => {
  const { situation, evidence } = playQuestion({
    setup: [{ stop: ["control-plane/kube-scheduler"] }],
    given: [{ stop: ["control-plane/*-controller"] }],
    steps: [{ background: "date" }, "sleep 2", { kind: "crash-host", host: "worker-1" }],
  });
  expect(transcriptText(situation.transcript)).toBe("# control-plane/kube-controller-manager stops.");
  expect(transcriptText(evidence.transcript)).toBe("$ date &\n$ sleep 2\n# worker-1 loses power.");
});

test("a fix shows its symptom before the answer, and the marked result after it", () => {
  const { situation, evidence } = playQuestion(fix);
  expect(situation.transcript).toMatchObject([{ output: ["teal"], marked: [] }]);
  expect(evidence.transcript.at(-1)).toMatchObject({ output: ["red"], marked: [0] });
});

test("marks give the answer, and a run that does not show them is refused", () => {
  const steps = ["seq 3", "sleep 5", "seq 4 6"];
  expect(playQuestion({ steps, marks: { late: "5", never: "7", early: "2" } }).found).toEqual(["early", "late"]);
  expect(playQuestion({ steps, marks: ["1\\n2", "(\\d)"] })).toMatchObject({
    lastMarked: "3",
    evidence: { transcript: [{ marked: [0, 1, 2] }, { kind: "wait", seconds: 5 }, { marked: [] }] },
  });
  expect(() => playQuestion({ steps, marks: ["5", "2"] })).toThrow("matches the mark 2");
  expect(() => playQuestion({ setup: ["false"], steps })).toThrow('"false" failed in the setup');
});

function withTask(run: QuestionRun, fields: Partial<QuestionRun["task"]>): QuestionRun {
  return { ...run, task: { right: [], wrong: [], ...run.task, ...fields } };
}

test("an answer whose steps succeed is told whether it falls short or goes too far", () => {
  const size = [{ object: "configmap/theme", field: "data.size", equals: "big" }];
  const answer = answerOfSample(fix, { teal: "red", big: "small" });
  const limited = withTask(fix, { mustKeep: [], limits: size });
  expect(verdictOf(withTask(fix, { mustKeep: [], conditions: size }), answer)).toBe("wrong partly");
  expect(judgeAnswer(limited, answer)).toMatchObject({
    verdict: { reason: "too-far" },
    shortfall: { found: { facts: { found: "small" } } },
  });
  expect(verdictOf(limited, answer.replace("red", "blue"))).toBe("wrong unmet");
});

test("a new privilege is refused by its name", () => {
  const answer = `${POD.replace("8080", "80")}  volumes: [{ name: node, hostPath: { path: /tmp } }]\n`;
  expect(verdictOf(probe, answer)).toBe("wrong over-privileged hostPath");
});

test.each([
  [{ mayCreate: [] }, "kubectl create cm own", "wrong added ConfigMap default/own"],
  [{ mayCreate: [] }, "kubectl create cm own; kubectl delete cm own", "right"],
  [{ mayCreate: [] }, "kubectl label cm other a=b", "wrong out-of-scope ConfigMap default/other metadata.labels.a"],
  [{ mayCreate: ["ConfigMap"] }, "kubectl create cm own", "right"],
  [{ sends: ["^api GET .*/nodes"] }, "true", "wrong wrong-path"],
  [{ sends: ["^api GET .*/nodes"] }, "kubectl get nodes", "right"],
  [{ sends: ["^tcp terminal > node/worker-1:81$"] }, "curl -s worker-1:81", "right"],
  [{ sends: ["^tcp terminal > node/worker-1:81$"] }, "ssh worker-1 curl -s worker-1:81", "wrong wrong-path"],
])("with %j, an answer that begins with %s is %s", (fields, line, verdict) => {
  expect(verdictOf(withTask(command, fields), `${line}; ${GET} -o yaml`)).toBe(verdict);
});

test("a command must also work in a changed cluster", () => {
  const run = withTask(command, { again: { after: ["kubectl create cm zone"], prints: ["teal"] } });
  expect(verdictOf(run, `${GET} -o json`)).toBe("right");
  expect(verdictOf(run, "kubectl get cm -o jsonpath='{.items[-1].data}'")).toBe("wrong by-chance");
});

test("sed may cut the answer out of the output, but not write it", () => {
  const run = withTask(command, { prints: ["color: teal"] });
  expect(verdictOf(run, `${GET} -o yaml | sed -n 's/ *color/color/p'`)).toBe("right");
  expect(verdictOf(run, "kubectl get cm other -o yaml | sed s/pink/teal/")).toBe("wrong own-output");
});

test("a gap names its program, and counts although the setup met one like it", () => {
  const run = { ...command, setup: [...cluster.setup, "ssh worker-1 strace ls; true"] };
  expect(verdictOf(run, "ssh worker-1 strace ls")).toMatch(/^unjudged not-simulated .*strace/);
});

test("a gap counts although a later step cannot be taken", () => {
  const run = { ...fix, steps: ["ssh worker-1 strace ls", "curl <<pod/none>>"] };
  expect(verdictOf(run, FILE.replace("teal", "blue"))).toMatch(/^unjudged not-simulated/);
});

test("a repair may start more slowly than the reference, unless the question is about that delay", () => {
  const ready = POD.replace("8080", "80");
  expect(verdictOf(probe, `${ready}  initContainers: [{ name: a, image: busybox, command: [sleep, "20"] }]`)).toBe(
    "right",
  );
  expect(verdictOf(probe, ready.replace("80 }", "80 }, initialDelaySeconds: 30"))).toBe("wrong unmet");
});

test("a command gets time to take effect, but no credit for what happens anyway", () => {
  const late = `{ sleep 30; kubectl patch cm theme -p '{"data":{"color":"red"}}'; } &`;
  const run = { ...fix, task: { mayChange: ["ConfigMap default/theme"], right: [late], wrong: [] } };
  expect(verdictOf(run, late)).toBe("right");
  expect(verdictOf(run, late.replace("30;", "30; kubectl delete cm other;"))).toMatch(/^wrong/);
  expect(verdictOf({ ...run, given: [late] }, "kubectl create cm own")).toBe("wrong unmet");
});

test("an idle container may idle in another way", () => {
  const files = { "pod.yaml": `${POD}    - { name: side, image: busybox, command: [sleep, "3600"] }\n` };
  const run = { ...probe, files, marks: ["2/2"] };
  const withCommand = (words: string): string => answerOfSample(run, { 8080: 80, 'sleep, "3600"': words });
  expect(verdictOf(run, withCommand("/bin/sh, -c, sleep infinity"))).toBe("right");
  expect(verdictOf(run, withCommand("sh, -c, touch a; sleep 3600"))).toMatch(/^wrong bypassed/);
});

test("a gap counts in the second trial, and in a list that may have left the answer out", () => {
  const run = withTask(command, { again: { after: ["kubectl delete cm other"], prints: ["teal"] } });
  expect(verdictOf(run, `kubectl get cm other && ${GET} -o yaml || ln a b`)).toMatch(/^unjudged not-simulated/);
  expect(verdictOf(command, "ssh worker-1 lsmod")).toMatch(/^unjudged not-simulated/);
  expect(verdictOf(command, `ssh worker-1 lsmod; ${GET} -o yaml`)).toBe("right");
});

test.each(["kubectl get --raw /metrics | grep color", "ssh worker-1 'lsmod 2>/dev/null | grep ip_vs'"])(
  "incomplete output excuses only a wrong answer that depends on it: %s",
  (search) => {
    const patch = `kubectl patch cm theme -p '{"data":{"color":"red"}}'`;
    const change = { ...fix, task: { mayChange: ["ConfigMap default/theme"], right: [patch], wrong: [] } };
    expect(verdictOf(command, search)).toMatch(/^unjudged not-simulated/);
    expect(verdictOf(command, `${search} || ${GET} -o yaml`)).toBe("right");
    expect(verdictOf(change, `${search} && ${patch}`)).toMatch(/^unjudged not-simulated/);
    expect(verdictOf(change, `${search}; ${patch.replace("red", "blue")}`)).toBe("wrong unmet");
  },
);

test("incomplete output in a probe excuses a repair only if that fails", () => {
  const withProbe = (word: string): string =>
    POD.replace(/readinessProbe:.*/, `readinessProbe: { exec: { command: [grep, ${word}, /etc/nginx/mime.types] } }`);
  expect(verdictOf(probe, withProbe("html"))).toMatch(/^unjudged not-simulated/);
  expect(verdictOf(probe, withProbe("types"))).toBe("right");
});

test.each([
  ["type: ClusterIP", "right"],
  ["type: NodePort", "wrong out-of-scope Service default/web spec.type"],
])("a repaired Service with %s is %s, unless the author gives that answer", (field, verdict) => {
  const files = {
    "a.yaml": "{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { ports: [{ port: 0 }] } }",
  };
  const run = { files, task: { file: "a.yaml", right: [{ 0: 80 }], wrong: [] } };
  const sample = { 0: 80, ports: `${field}, ports` };
  expect(verdictOf(run, answerOfSample(run, sample))).toBe(verdict);
  expect(verdictOf(withTask(run, { right: [{ 0: 80 }, sample] }), answerOfSample(run, sample))).toBe("right");
});
