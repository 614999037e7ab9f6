import { expect, test } from "vitest";
import type { KubernetesObject } from "../../../api/object.ts";
import { resourceKindOf } from "../../../api/resource-kind.ts";
import { decode } from "./decoding/decode.ts";
import { strategyOf } from "./index.ts";

type Parts = Readonly<Record<string, unknown>>;

/** Rows beside those that are recorded, read from pkg/printers/internalversion/printers.go. */
const rows: readonly (readonly [apiVersion: string, kind: string, object: Parts, cells: string])[] = [
  [
    "networking.k8s.io/v1",
    "Ingress",
    {
      spec: { ingressClassName: "nginx", tls: [{}], rules: [{ host: "a.b" }, {}, { host: "c.d" }] },
      status: { loadBalancer: { ingress: [{ ip: "10.0.0.9" }, { hostname: "lb.example.com" }, { ip: "10.0.0.9" }] } },
    },
    "x | nginx | a.b,c.d | 10.0.0.9,lb.example.com | 80, 443 | 60s",
  ],
  [
    "networking.k8s.io/v1",
    "Ingress",
    { spec: { rules: [{ host: "a.b" }, {}, { host: "c.d" }, { host: "e.f" }, {}] } },
    "x | <none> | a.b,c.d,e.f + 2 more... |  | 80 | 60s",
  ],
  [
    "networking.k8s.io/v1",
    "IngressClass",
    { spec: { controller: "a.b/c", parameters: { apiGroup: "k8s.example.com", kind: "Thing", name: "y" } } },
    "x | a.b/c | Thing.k8s.example.com/y | 60s",
  ],
  [
    "networking.k8s.io/v1",
    "IPAddress",
    { spec: { parentRef: { group: "Example.com", resource: "Gateways", name: "y" } } },
    "x | gateways.example.com/y | 60s",
  ],
  ["networking.k8s.io/v1", "IPAddress", {}, "x | <none> | 60s"],
  [
    "batch/v1",
    "Job",
    { spec: { parallelism: 3 }, status: { succeeded: 1 } },
    "x | Running | 1/1 of 3 |  | 60s |  |  | <none>",
  ],
  [
    "batch/v1",
    "Job",
    { spec: { completions: 2 }, status: { conditions: [{ type: "Suspended", status: "True" }] } },
    "x | Suspended | 0/2 |  | 60s |  |  | <none>",
  ],
  [
    "batch/v1",
    "Job",
    {
      spec: { completions: 2 },
      status: {
        startTime: "2026-11-20T12:00:10Z",
        completionTime: "2026-11-20T12:00:31Z",
        conditions: [
          { type: "FailureTarget", status: "True" },
          { type: "Failed", status: "True" },
        ],
      },
    },
    "x | Failed | 0/2 | 21s | 60s |  |  | <none>",
  ],
  [
    "batch/v1",
    "Job",
    { metadata: { deletionTimestamp: "2026-11-20T12:00:50Z" }, spec: { completions: 2 } },
    "x | Terminating | 0/2 |  | 60s |  |  | <none>",
  ],
  [
    "batch/v1",
    "CronJob",
    {
      spec: {
        schedule: "@daily",
        timeZone: "Europe/Paris",
        suspend: true,
        jobTemplate: { spec: { template: { spec: { containers: [{ name: "a", image: "b" }] } } } },
      },
      status: { active: [{}], lastScheduleTime: "2026-11-20T12:00:45Z" },
    },
    "x | @daily | Europe/Paris | True | 1 | 15s | 60s | a | b | <none>",
  ],
  [
    "autoscaling/v2",
    "HorizontalPodAutoscaler",
    {
      spec: {
        scaleTargetRef: { kind: "Deployment", name: "web" },
        maxReplicas: 3,
        metrics: [
          { type: "Resource", resource: { name: "memory", target: { averageValue: "100Mi" } } },
          { type: "Object", object: { target: { averageValue: "5" } } },
          { type: "Pods", pods: { target: { averageValue: "1k" } } },
        ],
      },
      status: {
        currentReplicas: 2,
        currentMetrics: [{ type: "Resource", resource: { name: "memory", current: { averageValue: "20Mi" } } }],
      },
    },
    "x | Deployment/web | memory: 20Mi/100Mi, <unknown>/5 (avg) + 1 more... | <unset> | 3 | 2 | 60s",
  ],
  [
    "autoscaling/v2",
    "HorizontalPodAutoscaler",
    {
      spec: {
        maxReplicas: 3,
        minReplicas: 2,
        metrics: [
          { type: "ContainerResource", containerResource: { name: "cpu", target: { averageUtilization: 50 } } },
          { type: "External", external: { target: { value: "30" } } },
        ],
      },
      status: {
        currentMetrics: [
          { type: "ContainerResource", containerResource: { name: "cpu", current: { averageUtilization: 7 } } },
          { type: "External", external: { current: { value: "12" } } },
        ],
      },
    },
    "x | / | cpu: 7%/50%, 12/30 | 2 | 3 | 0 | 60s",
  ],
  [
    "storage.k8s.io/v1",
    "VolumeAttributesClass",
    {
      metadata: { annotations: { "volumeattributesclass.alpha.kubernetes.io/is-default-class": "true" } },
      driverName: "a.b",
    },
    "x (default) | a.b | 60s",
  ],
  [
    "networking.k8s.io/v1",
    "IngressClass",
    {
      metadata: { annotations: { "ingressclass.kubernetes.io/is-default-class": "true" } },
      spec: { controller: "a.b/c" },
    },
    "x (default) | a.b/c | <none> | 60s",
  ],
  [
    "storage.k8s.io/v1",
    "StorageClass",
    {
      metadata: { annotations: { "storageclass.beta.kubernetes.io/is-default-class": "true" } },
      provisioner: "a.b/c",
      reclaimPolicy: "Retain",
      volumeBindingMode: "WaitForFirstConsumer",
      allowVolumeExpansion: true,
    },
    "x (default) | a.b/c | Retain | WaitForFirstConsumer | true | 60s",
  ],
  [
    "storage.k8s.io/v1",
    "CSIDriver",
    {
      spec: { attachRequired: false, tokenRequests: [{ audience: "a" }, { audience: "b" }], volumeLifecycleModes: [] },
    },
    "x | false | false | false | a,b | false | <none> | 60s",
  ],
  [
    "admissionregistration.k8s.io/v1",
    "ValidatingAdmissionPolicyBinding",
    { spec: { policyName: "p", paramRef: { namespace: "n", name: "c" } } },
    "x | p | n/c | 60s",
  ],
  [
    "admissionregistration.k8s.io/v1",
    "ValidatingAdmissionPolicyBinding",
    {
      spec: {
        policyName: "p",
        paramRef: {
          selector: {
            matchLabels: { b: "2", a: "1" },
            matchExpressions: [{ key: "c", operator: "In", values: ["d", "e"] }],
          },
        },
      },
    },
    "x | p | &LabelSelector{MatchLabels:map[string]string{a: 1,b: 2,},MatchExpressions:[]LabelSelectorRequirement{LabelSelectorRequirement{Key:c,Operator:In,Values:[d e],},},} | 60s",
  ],
  [
    "resource.k8s.io/v1",
    "ResourceClaim",
    { status: { allocation: {}, reservedFor: [{ resource: "pods", name: "p", uid: "u" }] } },
    "x | allocated,reserved | 60s",
  ],
  [
    "resource.k8s.io/v1",
    "ResourceClaim",
    { metadata: { deletionTimestamp: "2026-11-20T12:00:50Z" }, status: { reservedFor: [{}] } },
    "x | deleted | 60s",
  ],
  [
    "discovery.k8s.io/v1",
    "EndpointSlice",
    {
      addressType: "IPv4",
      ports: [{ port: 80 }, { name: "dns" }, { name: "" }],
      endpoints: [{ addresses: ["10.0.0.1", "10.0.0.2"] }, { addresses: ["10.0.0.3", "10.0.0.4"] }],
    },
    "x | IPv4 | 80,dns, | 10.0.0.1,10.0.0.2,10.0.0.3 + 1 more... | 60s",
  ],
  [
    "rbac.authorization.k8s.io/v1",
    "RoleBinding",
    {
      roleRef: { kind: "Role", name: "r" },
      subjects: [
        { kind: "User", name: "ann" },
        { kind: "ServiceAccount", name: "s" },
        { kind: "ServiceAccount", name: "t", namespace: "n" },
        { kind: "User", name: "bob" },
      ],
    },
    "x | Role/r | 60s | ann, bob |  | /s, n/t",
  ],
  [
    "certificates.k8s.io/v1",
    "CertificateSigningRequest",
    {
      spec: { signerName: "a.b/c", username: "ann", expirationSeconds: 7200 },
      status: { conditions: [{ type: "Approved" }, { type: "Failed" }] },
    },
    "x | 60s | a.b/c | ann | 120m | Approved,Failed",
  ],
  [
    "policy/v1",
    "PodDisruptionBudget",
    { spec: { maxUnavailable: "20%" }, status: { disruptionsAllowed: 1 } },
    "x | N/A | 20% | 1 | 60s",
  ],
  [
    "flowcontrol.apiserver.k8s.io/v1",
    "FlowSchema",
    { spec: { priorityLevelConfiguration: { name: "l" }, matchingPrecedence: 7 } },
    "x | l | 7 | <none> | 60s | ?",
  ],
  [
    "apps/v1",
    "ControllerRevision",
    {
      metadata: {
        ownerReferences: [{ apiVersion: "apps/v1", kind: "DaemonSet", name: "d", uid: "u", controller: true }],
      },
      revision: 3,
    },
    "x | daemonset.apps/d | 3 | 60s",
  ],
];

const NOW = Date.parse("2026-11-20T12:01:00Z");

test.each(rows)("%s %s: %j", (apiVersion, kind, { metadata = {}, ...parts }, cells) => {
  const resource = resourceKindOf(apiVersion, kind);
  if (resource === undefined) throw new Error(`${kind} is a kind`);
  const body = {
    ...parts,
    apiVersion,
    kind,
    metadata: { name: "x", creationTimestamp: "2026-11-20T12:00:00Z", ...(metadata as Parts) },
  };
  const decoded = decode(body as KubernetesObject, resource.schema, undefined);
  if (decoded.kind === "failed") throw new Error(decoded.message);
  expect(
    strategyOf(resource)
      .cells(decoded.value as KubernetesObject, NOW)
      .join(" | "),
  ).toBe(cells);
});
