import { boot, exec, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { evaluateCondition } from "../checks/goals.ts";
import shared from "../text/en.json" with { type: "json" };
import { fill } from "../text/words.ts";
import { conditionOf } from "./conditions.ts";
import type { ConditionSpec } from "./spec.ts";

const created = (object: object) => `echo '${JSON.stringify(object)}' | kubectl create -f -; sleep 1`;
const custom = (kind: string, plural: string, scope: string) => [
  created({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.example.com` },
    spec: {
      group: "example.com",
      scope,
      names: { kind, plural },
      versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }],
    },
  }),
  created({ apiVersion: "example.com/v1", kind, metadata: { name: "a" } }),
];
const lines = [
  "kubectl create deployment a --image=nginx --replicas=0",
  "kubectl create configmap a",
  created({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "pair", labels: { app: "pair" } },
    spec: {
      schedulerName: "none",
      automountServiceAccountToken: false,
      resources: { requests: { memory: "1Gi" } },
      containers: [
        { name: "a", image: "nginx", resources: { limits: { cpu: "100m" } } },
        { name: "b", image: "nginx", resources: { requests: { cpu: "50m" } } },
      ],
    },
  }),
  "kubectl run web --image=nginx; kubectl run box --image=busybox -- sleep 999; sleep 30",
  "kubectl create ingress a --rule=/=a:80",
  ...custom("Tank", "tanks", "Namespaced"),
  ...custom("Farm", "farms", "Cluster"),
];
const world = lines.reduce((next, line) => exec(next, line).world, boot(workers(1), { seed: 1 }));

test.each<[ConditionSpec, string | undefined]>([
  [{ object: "configmap/a", field: "data.size", equals: 1 }, "`data.size` is not set in configmaps/a"],
  [{ object: "configmap/a", cel: "object.data.size == '1'" }, "the field `data` is not set"],
  [{ object: "configmap/a", cel: "false", observed: "object.data" }, "the field `data` is not set"],
  [{ objects: "pods", namespace: "other", cel: "objects[0].spec.nodeName == 'a'" }, "no pods"],
  [
    { objects: "pods", namespace: "other", cel: "false", observed: "objects.map(p, p.metadata.name).join(', ')" },
    "no pods",
  ],
  [{ object: "deployment/a", field: "status.readyReplicas", equals: 1 }, "deployments/a has no ready replica"],
  [{ command: "true", matches: "a" }, "no output"],
  [{ object: "tanks.example.com/a", field: "metadata.name", equals: "a" }, undefined],
  [{ object: "tanks.example.com/a", absent: true }, "a still exists"],
  [{ object: "tanks.example.com/a", namespace: "other", absent: true }, undefined],
  [{ object: "farms.example.com/a", absent: true }, "a still exists"],
  [{ object: "ingress/a", absent: true }, "a still exists"],
  [{ object: "crd/tanks.example.com", field: "spec.scope", equals: "Namespaced" }, undefined],
  [{ amount: { app: "pair", of: "requests.memory", min: "1024Mi", max: "1Gi" } }, undefined],
  [{ amount: { app: "pair", of: "requests.cpu", max: "0.1" } }, "a Pod of pair has 150m as `requests.cpu`"],
  [{ amount: { app: "pair", of: "limits.cpu" } }, "a Pod of pair has no `limits.cpu`"],
  [{ amount: { app: "pair", of: "requests.cpu" }, namespace: "other" }, "no Pod in other has the label app=pair"],
  [{ noApiToken: "pair" }, undefined],
  [{ noApiToken: "a" }, "no Pod in default has the label app=a"],
])("%j observes %s", (spec, expected) => {
  const found = evaluateCondition(conditionOf(spec, "any"), world);
  expect(found && fill("{found}", { found }, shared.phrases)).toBe(expected);
});

test.each([
  ["default/box", 81, undefined],
  ["worker-1", 81, undefined],
  ["default/box", 80, "box can connect to web:80"],
  ["default/web", 81, expect.stringMatching(/^no connection can be tried from web: .*"nc".*not found/)],
  ["default/gone", 81, expect.stringMatching(/^no connection can be tried from gone: .*not found/)],
  ["worker-9", 81, expect.stringMatching(/^no connection can be tried from worker-9: /)],
])("a connection from %s to port %i that must fail observes %s", (from, port, expected) => {
  const found = evaluateCondition(
    conditionOf({ connection: { from, to: "default/web", port }, fails: true }, "any"),
    world,
  );
  expect(found && fill("{found}", { found }, shared.phrases)).toEqual(expected);
});

const holdsAsFailing = (spec: ConditionSpec): boolean =>
  evaluateCondition(conditionOf({ ...spec, fails: true }, "any"), world) === undefined;

test.each([
  "kubectl exec gone -- touch /a",
  "kubectl exec box -c gone -- false",
  "kubectl exec deployment/a -- false",
  "kubectl run early --image=nginx:9.9; kubectl exec early -- false",
  "kubectl logs gone | grep password",
  "kubectl logs gone 2>&1 | grep password",
  "kubectl exec gone -- false &>/dev/null",
  "kubectl get pod gone -o yaml | grep privileged",
  "kubectl get secret gone --as=ada --as-group=system:masters",
  "kubectl get pods --unknown",
  "kubectl get pods -Z | grep web",
  "kubectl get pods -o unknown",
  "kubectl get pods -o jsonpath={.a",
  "kubectl get pods --context gone",
  "kubectl get ponds",
  "kubectl auth can-i get ponds --as=ada",
  "kubectl gate pods",
  "kubectl apply -f gone.yaml",
  "echo 'a: [' | kubectl apply -f -",
  "echo 'a",
  `kubectl exec box -- sh -c "echo 'a"`,
  "kubectl exec box -- /gone",
  "grep --unknown a",
  "grep password gone.txt",
  "echo {} | jq -e '.['",
  "[ a -eq 1 ]",
  "ssh worker-9 false",
  "ssh worker-1 systemctl unknown",
  "helm status",
])("`%s` tests nothing, so it does not count as failing", (command) => {
  expect([holdsAsFailing({ command }), holdsAsFailing({ command, cel: "exitCode != 0" })]).toEqual([false, false]);
});

test.each<ConditionSpec>([
  { command: "kubectl -n default get pod gone" },
  { command: "kubectl describe pod gone > /dev/null" },
  { command: "kubectl exec gone -- true", contains: "NotFound" },
  { command: "kubectl get ponds", cel: "stderr.contains('resource type')" },
  { command: "kubectl get pods --as=ada" },
  { command: "kubectl auth can-i get pods --as=ada" },
  { command: "kubectl get pods | grep gone" },
  { command: "kubectl exec box -- cat /gone" },
  { command: "kubectl exec box -- wget -q -T 1 gone" },
  { command: "kubectl wait --for=delete pod/box --timeout=1s" },
  { command: "kubectl create configmap Invalid" },
])("%j counts as failing", (spec) => {
  expect(holdsAsFailing(spec)).toBe(true);
});
