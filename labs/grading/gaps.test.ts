import { expect, test } from "vitest";
import { compileLab, type CustomLab } from "../format/compile.ts";
import { grade, prepare } from "./grade.ts";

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
