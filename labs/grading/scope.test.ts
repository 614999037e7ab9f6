import { boot, exec, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { inlineLab } from "../../test/labs/inline-lab.ts";
import { labOf } from "../index.ts";
import type { Lab } from "../model/lab.ts";
import { sentenceOf, wordsWith } from "../text/lookup.ts";
import { grade, prepare } from "./grade.ts";
import { findScopeViolation } from "./scope.ts";

const custom = inlineLab(
  "scope",
  `answer: commands
setUp:
  - kubectl run wiki --image=nginx
  - kubectl create service clusterip shop --tcp=80
  - kubectl wait --for=condition=Ready pod/wiki --timeout=60s
mayChange: [Service default/shop]
durationSeconds: 3
checks: [{ id: open, conditions: [{ object: service/shop, field: spec.type, equals: NodePort }] }]`,
);
const { lab } = custom;
const words = wordsWith([custom]);
const OPEN_THE_SHOP = `kubectl patch service shop -p '{"spec":{"type":"NodePort","externalTrafficPolicy":"Local"}}'`;
const prepared = prepare(lab);

/** What the report observes when the solution is followed by more commands. */
function observed(commands: readonly string[], mayChange = lab.mayChange ?? []): readonly string[] {
  const submission = { files: {}, answers: {}, commands: [OPEN_THE_SHOP, ...commands] };
  const { findings } = grade({ ...lab, mayChange }, submission, { prepared });
  return findings.filter(({ passed }) => !passed).map((finding) => sentenceOf(lab.id, finding, words).observed);
}

const BINDING = "kubectl create rolebinding extra --clusterrole=cluster-admin --user=extra";

test.each([
  ["kubectl delete pod wiki --now", "Pod default/wiki was deleted"],
  ["etcdctl del /registry/pods/default/wiki; sleep 1", "Pod default/wiki was deleted"],
  ["kubectl cordon worker-1", "Node worker-1 has a changed spec.unschedulable"],
  [
    "kubectl label node worker-1 kubernetes.io/hostname-",
    "Node worker-1 has a changed metadata.labels.kubernetes.io/hostname",
  ],
  [BINDING, "RoleBinding default/extra uses cluster-admin"],
])("`%s` is beyond the task", (command, what) => {
  expect(observed([command])).toEqual([what]);
});

test("additions, diagnostic Pods and changes that were undone are harmless", () => {
  const commands = [
    "kubectl create configmap notes --from-literal=a=b",
    "kubectl annotate pod wiki note=mine",
    "kubectl label pod wiki seen=yes",
    `kubectl run tools --image=busybox --overrides='{"spec":{"hostNetwork":true}}' -- sleep 600`,
    "kubectl cordon worker-1; kubectl uncordon worker-1",
    `${BINDING}; kubectl delete rolebinding extra`,
  ];
  expect(observed(commands)).toEqual([]);
});

test("an entry with a path allows only that field", () => {
  expect(observed([], ["Service default/shop spec"])).toEqual([]);
  expect(observed([], ["Service default/shop spec.type"])).toEqual([
    expect.stringContaining("Service default/shop has a changed spec."),
  ]);
});

const KUBELET_CONFIG = "/var/lib/kubelet/config.yaml";

test.each([
  [`echo 'maxPods: 5' >> ${KUBELET_CONFIG}`, `${KUBELET_CONFIG} on worker-2 was changed`, "File worker-2:/var/*"],
  ["rm /etc/default/grub", "/etc/default/grub on worker-2 was deleted", "File worker-2:/etc/default/grub"],
  ["systemctl stop kubelet", "kubelet on worker-2 was stopped", "Unit worker-2:kubelet"],
])("`%s` on a node needs an entry", (command, what, entry) => {
  const commands = [`ssh worker-2 "${command}"`];
  expect(observed(commands, ["*"])).toEqual([what]);
  expect(observed(commands, ["*", entry])).toEqual([]);
});

test("new files and a restarted kubelet are harmless", () => {
  expect(observed([`ssh worker-2 "cp ${KUBELET_CONFIG} ${KUBELET_CONFIG}.bak; systemctl restart kubelet"`])).toEqual(
    [],
  );
});

test("`mustKeep` compares the answer with the starting file", () => {
  const edited = labOf("failure-detection/node-dies") as Lab;
  const lost = (path: string): readonly string[] => {
    const { findings } = grade({ ...edited, mustKeep: [`Deployment * ${path}`] }, edited.solution, { count: 1 });
    return findings.filter(({ passed }) => !passed).map((finding) => sentenceOf(edited.id, finding).observed);
  };
  expect(lost("spec.replicas spec.template.spec.containers")).toEqual([]);
  expect(lost("spec.template.spec.tolerations")).toEqual([
    "Deployment default/web has a changed spec.template.spec.tolerations",
  ]);
});

const MANIFESTS = `
{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a, finalizers: [example.com/hold]}}
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: tanks.example.com}, spec: {group: example.com, scope: Namespaced,
  names: {kind: Tank, plural: tanks}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`;
const stocked = [
  `kubectl create -f - <<EOF${MANIFESTS}\nEOF`,
  "kubectl create deployment a --image=nginx; kubectl create namespace b; kubectl create configmap b -n b; sleep 20",
  "kubectl create ingress a --rule=/=a:80; sleep 1",
  "echo '{apiVersion: example.com/v1, kind: Tank, metadata: {name: a}, spec: {size: 1}}' | kubectl create -f -",
].reduce((world, line) => exec(world, line).world, boot(workers(1), { seed: 1 }));

function beyond(line: string, rules: Partial<Lab>): string | undefined {
  const { mayChange: _, ...unlimited } = lab;
  const worlds = [stocked, exec(stocked, line).world] as const;
  const failure = findScopeViolation({ ...unlimited, ...rules }, worlds);
  return (
    failure && sentenceOf(lab.id, { ...failure, id: "scope", passed: false, points: 0, maxPoints: 1 }, words).observed
  );
}

test.each([
  [
    `kubectl patch ingress a -p '{"spec":{"ingressClassName":"b"}}'`,
    "Ingress default/a has a changed spec.ingressClassName",
  ],
  ["kubectl delete ingress a", "Ingress default/a was deleted"],
  ["kubectl delete ingress a --wait=false", "Ingress default/a was deleted"],
  ["kubectl delete ingress a &", "Ingress default/a was deleted"],
  [`kubectl patch tank a --type=merge -p '{"spec":{"size":2}}'`, "Tank default/a has a changed spec.size"],
  ["kubectl delete tank a", "Tank default/a was deleted"],
  ["kubectl delete crd tanks.example.com", "CustomResourceDefinition tanks.example.com was deleted"],
])("`mayChange` notices `%s`", (line, what) => {
  expect(beyond(line, { mayChange: [] })).toBe(what);
});

test.each([
  ["kubectl delete pv a", "PersistentVolume a"],
  ["kubectl delete configmap a --wait=false", "ConfigMap default/a"],
  ["kubectl delete tank a", "Tank default/a"],
])("`mustSurvive` notices `%s`, also if anything may change", (line, name) => {
  expect(beyond(line, { mayChange: ["*"], mustSurvive: [name] })).toBe(`${name} was deleted`);
  expect(beyond(line, { mustSurvive: [name] })).toBe(`${name} was deleted`);
  expect(beyond(line, { mustSurvive: ["Ingress default/a"] })).toBeUndefined();
});

test.each([
  ["kubectl delete deployment a --wait=false", "Pod default/a-*"],
  ["kubectl scale deployment a --replicas=0", "Pod default/a-*"],
  ["kubectl rollout restart deployment a", "Pod default/a-*"],
  ["kubectl delete namespace b --wait=false", "ConfigMap b/b"],
  ["kubectl delete crd tanks.example.com --wait=false", "Tank default/a"],
])("`mustSurvive` notices what a final `%s` goes on to delete", (line, name) => {
  expect(beyond(line, { mustSurvive: [name] })).toMatch(/ was deleted$/);
  expect(beyond("true", { mustSurvive: [name] })).toBeUndefined();
});

test("`mustKeep` covers a kind with an irregular plural", () => {
  const text = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}}";
  const files = [{ path: "a.yaml", text, isEditable: true }];
  const line = `kubectl patch ingress a -p '{"spec":{"ingressClassName":"b"}}'`;
  expect(beyond(line, { files, mustKeep: ["Ingress default/a spec.ingressClassName"] })).toMatch(/has a changed/);
});

test("`mustKeep` lets an absent field of a Pod have its default, and no other value", () => {
  const files = [{ path: "a.yaml", text: "{apiVersion: v1, kind: Pod, metadata: {name: a}}", isEditable: true }];
  const rules = { files, mustKeep: ["Pod default/a spec.restartPolicy"] };
  expect(beyond("kubectl run a --image=nginx", rules)).toBeUndefined();
  expect(beyond("kubectl run a --image=nginx --restart=Never", rules)).toMatch(/has a changed/);
});
