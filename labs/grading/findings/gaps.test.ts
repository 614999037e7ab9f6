import { expect, test } from "vitest";
import type { World } from "@workbook/engine";
import { fork } from "../../checks/fork.ts";
import { atTheEnd } from "../../checks/temporal.ts";
import { exec } from "../../checks/unrecorded.ts";
import { compileLab, type CustomLab } from "../../format/compile.ts";
import { labOf } from "../../index.ts";
import type { Lab } from "../../model/lab.ts";
import { begin, grade, prepare, reportOf, step } from "../grade.ts";
import { starterOf } from "../stage.ts";

/** Grades commands in a lab whose only check fails, and returns what is reported as not simulated. */
function grader(fields: object, condition: object = {}): (...commands: string[]) => string {
  const definition = JSON.stringify({
    schema: "workbook.lab/v1",
    answer: "commands",
    cluster: { workers: 1 },
    settleSeconds: 20,
    checks: [{ id: "one", title: "One", conditions: [{ expected: "it", object: "pod/absent", ...condition }] }],
    ...fields,
  });
  const { lab } = compileLab({ name: "gaps", definition, task: "# A\n\nB", start: {} }) as CustomLab;
  const prepared = prepare(lab);
  return (...commands) =>
    grade(lab, { files: {}, answers: {}, commands }, { prepared })
      .notSimulated.map(({ command, what }) => `${command}: ${what}`)
      .join("\n");
}

const create = (manifest: string): string => `echo '${manifest}' | kubectl create -f -`;

/** A Pod that has a configuration file. */
const configured = (image: string, directory: string, file: string): string =>
  `kubectl create configmap a --from-literal='${file}'; ` +
  create(`{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {volumes: [{name: a, configMap: {name: a}}],
    containers: [{name: a, image: ${image}, volumeMounts: [{name: a, mountPath: ${directory}}]}]}}`);

const BROKEN_NGINX = configured("nginx", "/etc/nginx/conf.d", "a.conf=upstream a { server unix:/a; }");
const gapsOf = grader({});

test.each([
  ["the log of a server that cannot start", BROKEN_NGINX, /^nginx: "unix:\/a"/],
  [
    "the log of a server that starts",
    configured("haproxy", "/usr/local/etc/haproxy", "haproxy.cfg=frontend a\n  bind :8080\n  compression algo gzip\n"),
    /compression/,
  ],
  [
    "the log of a request",
    `${configured("nginx", "/etc/nginx/conf.d", "a.conf=server { resolver 10.96.0.10; location / { proxy_pass http://$host; } }")}
     sleep 20; kubectl exec a -- curl -H 'Host: kubernetes.io' localhost`,
    /^nginx: names outside the cluster: kubernetes.io$/,
  ],
  [
    "an Event of the kubelet",
    create(`{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {volumes: [{name: a, nfs: {server: a, path: /a}}],
      containers: [{name: a, image: nginx, volumeMounts: [{name: a, mountPath: /a}]}]}}`),
    /Pod a: volumes of the type nfs/,
  ],
  [
    "a condition",
    `kubectl run a --image=nginx --port=443 --expose; ${create(`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.a.example},
      spec: {group: a.example, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: a}}}`)}`,
    /APIService v1.a.example: the API that/,
  ],
])("a gap is found in %s", (_, command, gap) => {
  expect(gapsOf(command)).toMatch(gap);
});

test("a gap is found in what a failed check has started", () => {
  const after = ["kubectl scale deployment a --replicas=1", "sleep 20"];
  const answer = "kubectl create deployment a --replicas=0 --image=busybox -- wget --unknown a";
  expect(grader({}, { after })(answer)).toMatch(/--unknown/);
});

test("an Event that the learner wrote is no gap", () => {
  const event = `{apiVersion: v1, kind: Event, metadata: {name: a}, involvedObject: {namespace: default}, message: "not simulated: a"}`;
  expect(gapsOf(create(event))).toBe("");
});

test.each([
  ["set-up", { setUp: [BROKEN_NGINX] }],
  ["set-up, after a delay", { setUp: ["kubectl run a --image=busybox -- sh -c 'sleep 50; wget --unknown a'"] }],
  ["fault", { durationSeconds: 20, faults: [{ atSeconds: 1, says: "a", command: BROKEN_NGINX }] }],
])("an answer is not flagged for a gap of the lab's %s", (_, fields) => {
  expect(grader(fields)("sleep 30")).toBe("");
});

const QUESTION = "kubectl top pods --show-swap";

test("a command that only reads is a gap only if something depends on it", () => {
  expect(gapsOf(QUESTION)).toBe("");
  expect(gapsOf(`${QUESTION} > pods.txt`)).toMatch(/show-swap/);
  expect(gapsOf(`${QUESTION} && kubectl run absent --image=nginx`)).toMatch(/show-swap/);
  const readsOutput = labOf("components/modernise") as Lab;
  expect(grade(readsOutput, { files: {}, answers: {}, commands: [QUESTION] }).notSimulated).toHaveLength(1);
});

test("a wrong prediction is not excused by a gap", () => {
  const lab = labOf("controllers-tour/relabel-a-pod") as Lab;
  const report = grade(lab, { ...lab.solution, answers: {}, commands: [...lab.solution.commands, "strace ls"] });
  expect(report).toMatchObject({ passed: false, notSimulated: [] });
});

test("a gap is left out if only schedules that passed have met it", () => {
  const lab = labOf("first-steps/run-a-pod") as Lab;
  const grading = step(begin(lab, starterOf(lab), { seed: lab.seed, count: 1 }), 1);
  const [failing] = grading.outcomes.values();
  const meeting = (what: string) => ({ ...failing!, notSimulated: [{ command: "a", what }] });
  const outcomes = new Map([
    ["failed", meeting("relevant")],
    ["passed", { ...meeting("irrelevant"), decisions: [] }],
  ]);
  expect(reportOf({ ...grading, outcomes }).notSimulated).toEqual([{ command: "a", what: "relevant" }]);
});

const ROUTED = {
  cluster: { workers: 1, addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] },
  setUp: [
    "kubectl run a --image=nginx --port=80 --expose; sleep 40",
    create(`{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: a},
      spec: {gatewayClassName: workbook, listeners: [{name: a, port: 80, protocol: HTTP}]}}`),
  ],
};

const ROUTE = create(`{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: a},
  spec: {parentRefs: [{name: a}], rules: [{backendRefs: [{name: a, port: 80}], timeouts: {request: 5s}, filters: [
    {type: ResponseHeaderModifier, responseHeaderModifier: {set: [{name: Strict-Transport-Security, value: max-age=9}]}},
    {type: URLRewrite, urlRewrite: {hostname: b}}]}]}}`);

test.each([
  ["kubectl get pods", "absent", []],
  ["curl -s 203.0.113.10", "absent", ["urlRewrite"]],
  ["curl -sI 203.0.113.10", "max-age", ["responseHeaderModifier", "urlRewrite"]],
  ["curl -s 203.0.113.10", "Gateway Timeout", ["timeouts", "urlRewrite"]],
])("if `%s` lacks %j, a route's gaps are %j", (command, contains, fields) => {
  const gaps = grader(ROUTED, { object: undefined, command, contains })(ROUTE);
  expect(gaps.match(/\w+(?= has no effect)/g) ?? []).toEqual(fields);
});

test("a keyword is named once, however many lines have it", () => {
  const servers = "server a 10.0.0.1:80 slowstart 1s\n server b 10.0.0.2:80 slowstart 1s\n";
  const answer = configured("haproxy", "/usr/local/etc/haproxy", `haproxy.cfg=listen a\n bind :8080\n ${servers}`);
  expect(gapsOf(answer)).toMatch(/^haproxy: 'slowstart' in \S+$/);
});

const withServers = grader({ setUp: ["kubectl run cache --image=redis; kubectl run web --image=nginx; sleep 40"] });

test.each([
  ["ssh worker-1 lsmod", /modules other than/],
  ["ssh worker-1 lsmod 2>/dev/null", /modules other than/],
  ["ssh worker-1 'ss -tan 2>&1 | grep ESTAB'", /established/],
  ["kubectl exec cache -- redis-cli info replication", /the other fields/],
  ["kubectl exec cache -- redis-cli info memory", /info memory/],
  ["kubectl exec cache -- sh -c 'redis-cli info | grep evicted'", /the other sections/],
  ["kubectl exec web -- grep wasm /etc/nginx/mime.types", /the list of types/],
  ["kubectl run a --rm -it --restart=Never --image=nginx -- cat /etc/nginx/mime.types", /the list of types/],
  ["kubectl get --raw /metrics | grep apiserver_request", /the metrics of kube-apiserver/],
  ["kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics", /the kubelet's/],
])("incomplete output is a gap only if it is used: %s", (line, gap) => {
  expect(withServers(line)).toBe("");
  expect(withServers(line, `${line} > found.txt`)).toMatch(gap);
});

test("incomplete output is a gap in a script, after a login, and if a check reads it", () => {
  expect(gapsOf("echo 'ssh worker-1 lsmod > found.txt' > a.sh", "sh a.sh")).toMatch(/^lsmod: modules other than.*$/);
  expect(gapsOf("ssh worker-1", "lsmod")).toBe("");
  expect(gapsOf("ssh worker-1", "lsmod &> found.txt")).toMatch(/modules other than/);
  const readsOutput = labOf("components/modernise") as Lab;
  const submission = { files: {}, answers: {}, commands: ["kubectl get --raw /metrics"] };
  expect(grade(readsOutput, submission).notSimulated).toMatchObject([{ what: "the metrics of kube-apiserver" }]);
});

const SEARCH = 'command: [sh, -c, "redis-cli info | grep evicted"]';

test.each([
  ["a probe", `readinessProbe: {exec: {${SEARCH}}}`],
  ["a hook", `lifecycle: {postStart: {exec: {${SEARCH.replace("redis", "sleep 3; redis")}}}}`],
  ["a container's script", SEARCH.replace("redis", "redis-server & sleep 3; redis")],
])("incomplete output is a gap in %s", (_, field) => {
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: redis, ${field}}]}}`;
  expect(gapsOf(create(pod), "timeout 30 kubectl get pods -w")).toMatch(/^redis-cli info: the other/);
  expect(grader({}, { after: ["kubectl create -f a.yaml", "sleep 30"] })(`echo '${pod}' > a.yaml`)).toMatch(
    /the other/,
  );
});

test("incomplete output is no gap in an answer that passes, or in a check's own command", () => {
  const line = "ssh worker-1 lsmod > found.txt";
  expect(gapsOf(line, "kubectl run absent --image=nginx")).toBe("");
  expect(grader({}, { after: [`test ! -e begun || ${line}`] })("touch begun")).toBe("");
});

test("a dump is no gap, because it restores all that is simulated", () => {
  const start = "kubectl run db --image=postgres --env=POSTGRES_PASSWORD=a; sleep 60";
  const dumps = ["", "-Fc"].map((format) => `kubectl exec db -- pg_dump -U postgres ${format} > dump`);
  expect(gapsOf(start, ...dumps)).toBe("");
});

test.each([
  ["branch", (world: World, line: string) => [line, "true"].map((step) => fork(world, [step]))],
  ["are not recorded", exec],
])("a gap is found in a failed check whose steps %s", (_, run) => {
  const check = atTheEnd(({ world }) => {
    run(world, "sh script");
    return { kind: "failed", reason: "running", facts: {} };
  });
  const lab = { ...labOf("first-steps/run-a-pod"), checks: [{ id: "running", points: 1, ...check }] } as Lab;
  const { notSimulated } = grade(lab, { files: {}, answers: {}, commands: ["echo ln a b > script"] });
  expect(notSimulated).toMatchObject([{ command: "ln a b" }]);
});
