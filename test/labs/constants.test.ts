/**
 * The rules of Kubernetes 1.36 that the engine holds as data, in one place: what the documentation says beside what the engine has. A row
 * whose source says something else is a defect of one of the two.
 */
import { describe, expect, test } from "vitest";
import { boot, request, workers } from "@workbook/engine";
import {
  MONITOR_GRACE_MILLIS,
  STARTUP_GRACE_MILLIS,
} from "../../engine/control-plane/controllers/node-lifecycle/health.ts";
import { MONITOR_PERIOD_MILLIS } from "../../engine/control-plane/controllers/node-lifecycle/reconcile.ts";
import {
  LARGE_ZONE,
  EVICTION_RATE,
  SECONDARY_EVICTION_RATE,
  UNHEALTHY_PERCENT,
} from "../../engine/control-plane/controllers/node-lifecycle/zones.ts";
import { majorityOf } from "../../engine/control-plane/raft/quorum.ts";
import { SYNC_PERIOD_MILLIS_MIN } from "../../engine/network/kube-proxy/kube-proxy.ts";
import { podCidrOf } from "../../engine/cluster/boot/topology.ts";
import * as measured from "./pod-constants.ts";

const DOCS = "https://kubernetes.io/docs";

type Row = readonly [rule: string, found: unknown, documented: unknown, source: string];

const held: readonly Row[] = [
  ["nodes are looked at every 5 s", MONITOR_PERIOD_MILLIS, 5000, `${DOCS}/concepts/architecture/nodes/`],
  [
    "a silent node is Unknown after 50 s",
    MONITOR_GRACE_MILLIS,
    50_000,
    "https://github.com/kubernetes/kubernetes/pull/126287",
  ],
  ["a new node has 60 s", STARTUP_GRACE_MILLIS, 60_000, "https://github.com/kubernetes/kubernetes/pull/126287"],
  ["nodes are evicted at 0.1 per second", EVICTION_RATE / 100, 0.1, `${DOCS}/concepts/architecture/nodes/`],
  ["in a sick zone at 0.01", SECONDARY_EVICTION_RATE / 100, 0.01, `${DOCS}/concepts/architecture/nodes/`],
  ["a zone is sick at 55 %", UNHEALTHY_PERCENT, 55, `${DOCS}/concepts/architecture/nodes/`],
  ["and large above 50 nodes", LARGE_ZONE, 50, `${DOCS}/concepts/architecture/nodes/`],
  ["kube-proxy syncs at most once a second", SYNC_PERIOD_MILLIS_MIN, 1000, `${DOCS}/reference/networking/virtual-ips/`],
  ["a node's pod range is a /24", podCidrOf(17), "10.244.17.0/24", `${DOCS}/setup/best-practices/cluster-large/`],
  ["etcd's quorum is floor(n/2)+1", [1, 2, 3, 4, 5].map(majorityOf), [1, 2, 2, 3, 3], "https://etcd.io/docs/v3.6/faq/"],
];

test.each(held)("%s", (_, found, documented, source) => {
  expect(source).toMatch(/^https:/);
  expect(found).toEqual(documented);
});

const LIFE = `${DOCS}/concepts/workloads/pods/pod-lifecycle/`;
const PROBES = `${DOCS}/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/`;
const NODES = `${DOCS}/concepts/architecture/nodes/`;
const SEARCH = "search d.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n";

type Measured = readonly [rule: string, measure: () => unknown, documented: unknown, source: string];

/** What a Pod lives by is measured in the world, and no constant is read. Seconds, where nothing else is said. */
const lived: readonly Measured[] = [
  ["a node's Lease is renewed every 10 s, an unchanged status told every 5 min", measured.heartbeats, [10, 300], NODES],
  ["a probe runs every 10 s, and its third failure kills", measured.probePeriodAndThreshold, [10, 3], PROBES],
  ["a probe is waited for 1 s", measured.probeTimeout, "1s", PROBES],
  ["crashes wait 10, 20, 40 … 300 s", measured.restartBackOffs, ["10s", "20s", "40s", "1m20s", "2m40s", "5m0s"], LIFE],
  ["and nothing after ten minutes without one", measured.waitAfterTenMinutes, 0, LIFE],
  ["TERM at once, KILL after 30 s: exit code 137", measured.endWhenIgnoringTerm, [0, 30, 137], LIFE],
  ["a hook takes the whole grace, and 2 s are left", measured.endAfterLongHook, [30, 32, 137], LIFE],
  ["TERM without a handler is exit code 143", measured.endByDefaultAction, [0, 0, 143], LIFE],
  [
    "a lost node keeps its Pods for 300 s",
    () => measured.deadNode().keepsPodsFor,
    300,
    `${DOCS}/concepts/scheduling-eviction/taint-and-toleration/`,
  ],
  [
    "a node takes 110 Pods and has a /24",
    measured.podsOfNode,
    "110 /24",
    `${DOCS}/setup/best-practices/cluster-large/`,
  ],
  [
    "names with less than 5 dots are searched for",
    measured.resolvConf,
    SEARCH,
    `${DOCS}/concepts/services-networking/dns-pod-service/`,
  ],
];

test.each(lived)("%s", (_, measure, documented, source) => {
  expect(source).toMatch(/^https:/);
  expect(measure()).toEqual(documented);
});

test("restarts wait as long as the status says, and up to half as long again; after ten minutes without a crash they begin anew", () => {
  const least = [0, 10, 20, 40, 80, 160, 300, 300, 660, 10, 20];
  const waits = measured.waitsBetweenStarts();
  expect(waits.length).toBeGreaterThanOrEqual(least.length);
  for (const [index, seconds] of least.entries()) {
    expect(waits[index], `wait ${index + 1}`).toBeGreaterThanOrEqual(seconds);
    expect(waits[index], `wait ${index + 1}`).toBeLessThanOrEqual(Math.min(seconds * 1.5, seconds + 62) + 3);
  }
});

test("a node that has gone is noticed 40 to 56 s later: after its grace, at the next look", () => {
  const { noticedAfter } = measured.deadNode();
  expect(noticedAfter).toBeGreaterThanOrEqual(40);
  expect(noticedAfter).toBeLessThanOrEqual(56);
});

const world = boot(workers(1), { seed: 1 });

function created(path: string, body: unknown): unknown {
  return request(world, { method: "POST", path, body }).response.body;
}

const container = { name: "c", image: "nginx", livenessProbe: { tcpSocket: { port: 80 } } };
const pods = "/api/v1/namespaces/default/pods";
const template = { metadata: { labels: { a: "b" } }, spec: { containers: [{ name: "c", image: "nginx" }] } };

describe("what an object gets when it says nothing", () => {
  test("probes: period 10 s, timeout 1 s, one success, three failures", () => {
    const pod = created(pods, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "p" },
      spec: { containers: [container] },
    });
    const probe = { periodSeconds: 10, timeoutSeconds: 1, successThreshold: 1, failureThreshold: 3 };
    expect(pod).toMatchObject({ spec: { containers: [{ livenessProbe: probe }], terminationGracePeriodSeconds: 30 } });
  });

  test("pods tolerate a lost node for 300 s", () => {
    const pod = created(pods, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "p" },
      spec: { containers: [container] },
    });
    const toleration = { operator: "Exists", effect: "NoExecute", tolerationSeconds: 300 };
    expect(pod).toMatchObject({
      spec: {
        tolerations: [
          { key: "node.kubernetes.io/not-ready", ...toleration },
          { key: "node.kubernetes.io/unreachable", ...toleration },
        ],
      },
    });
  });

  test("deployments: 25 % and 25 %, a deadline of 600 s, 10 old ReplicaSets", () => {
    const deployment = created("/apis/apps/v1/namespaces/default/deployments", {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "d" },
      spec: { selector: { matchLabels: { a: "b" } }, template },
    });
    expect(deployment).toMatchObject({
      spec: {
        replicas: 1,
        progressDeadlineSeconds: 600,
        revisionHistoryLimit: 10,
        strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: "25%", maxUnavailable: "25%" } },
      },
    });
  });

  test("session affinity lasts 10800 s", () => {
    const service = created("/api/v1/namespaces/default/services", {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "s" },
      spec: { ports: [{ port: 80 }], sessionAffinity: "ClientIP" },
    });
    expect(service).toMatchObject({ spec: { sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } } } });
  });

  test("node ports lie between 30000 and 32767", () => {
    const service = created("/api/v1/namespaces/default/services", {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "s" },
      spec: { type: "NodePort", ports: [{ port: 80 }] },
    }) as { readonly spec: { readonly ports: readonly { readonly nodePort: number }[] } };
    const nodePort = service.spec.ports[0]?.nodePort ?? 0;
    expect(nodePort).toBeGreaterThanOrEqual(30_000);
    expect(nodePort).toBeLessThanOrEqual(32_767);
  });
});
