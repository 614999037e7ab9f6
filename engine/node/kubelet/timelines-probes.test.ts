import { describe, expect, test } from "vitest";
import { restart, stop } from "../../foundations/kernel/faults.ts";
import type { World } from "../../foundations/kernel/world.ts";
import {
  api,
  disturb,
  events,
  KUBELET,
  oneNode,
  podOf,
  programs,
  run,
  shell,
  type Spec,
  podTimeline,
  withPod,
} from "../../../test/parity/kubelet/one-node.ts";

/** A file that is there from the start until the fault, and comes back when the fault is over. */
function script(faultAt: number, healedAt = 3600): string {
  return `touch /tmp/ok; sleep ${faultAt}; rm /tmp/ok; sleep ${healedAt - faultAt}; touch /tmp/ok; sleep 3600`;
}

const check = { exec: { command: ["cat", "/tmp/ok"] } };

/** When the API first hears of the change that the pattern describes, in seconds since the pod came. */
function whenever(world: World, pattern: RegExp): number {
  return Number(
    podTimeline(world)
      .find((line) => pattern.test(line))
      ?.split(" ")[0],
  );
}

function first(world: World, reason: string): number {
  return Number(events(world, reason)[0]?.split(" ")[0]);
}

// Chapter 24, lab 1; source: configure-liveness-readiness-startup-probes: a fault is believed after failureThreshold probes in a row, one each period.
describe("from the fault to the verdict", () => {
  test.each([
    ["defaults: period 10 s, threshold 3", {}, 10, 3],
    ["period 5 s, threshold 1", { periodSeconds: 5, failureThreshold: 1 }, 5, 1],
    ["period 2 s, threshold 5", { periodSeconds: 2, failureThreshold: 5 }, 2, 5],
    ["a long initial delay is over by then", { initialDelaySeconds: 20, periodSeconds: 5, failureThreshold: 2 }, 5, 2],
  ])("liveness, %s: killed within threshold × period", (_, fields, period, threshold) => {
    const spec = { ...shell(script(33), { livenessProbe: { ...check, ...fields } }), terminationGracePeriodSeconds: 1 };
    const killedAt = first(run(withPod(oneNode(), spec), 120_000), "Killing");
    expect(killedAt).toBeGreaterThanOrEqual(33 + (threshold - 1) * period);
    expect(killedAt).toBeLessThanOrEqual(33.4 + threshold * period);
  });

  test.each([
    ["defaults", {}, 10, 3],
    ["period 5 s, threshold 2", { periodSeconds: 5, failureThreshold: 2 }, 5, 2],
    ["period 1 s, threshold 1", { periodSeconds: 1, failureThreshold: 1 }, 1, 1],
  ])("readiness, %s: unready within threshold × period, and never restarted", (_, fields, period, threshold) => {
    const world = run(withPod(oneNode(), shell(script(33), { readinessProbe: { ...check, ...fields } })), 120_000);
    const afterReady = podTimeline(world).findIndex((line) => line.includes("running ready"));
    const unreadyAt = Number(
      podTimeline(world)
        .slice(afterReady)
        .find((line) => line.includes("running unready"))
        ?.split(" ")[0],
    );
    expect(unreadyAt).toBeGreaterThanOrEqual(33 + (threshold - 1) * period);
    expect(unreadyAt).toBeLessThanOrEqual(33.4 + threshold * period);
    expect(podOf(world)?.status.containerStatuses?.[0]?.restartCount).toBe(0);
  });

  test.each([
    ["one success", 1],
    ["three successes in a row", 3],
  ])("readiness comes back after %s (successThreshold)", (_, successThreshold) => {
    const probe = { ...check, periodSeconds: 5, failureThreshold: 1, successThreshold };
    const world = run(withPod(oneNode(), shell(script(22, 42), { readinessProbe: probe })), 120_000);
    const unready = podTimeline(world).findLastIndex((line) => line.includes("running unready"));
    const readyAt = Number(
      podTimeline(world)
        .slice(unready)
        .find((line) => line.includes("running ready"))
        ?.split(" ")[0],
    );
    expect(readyAt).toBeGreaterThanOrEqual(42 + (successThreshold - 1) * 5);
    expect(readyAt).toBeLessThanOrEqual(42.4 + successThreshold * 5);
  });

  test("a hung server costs the timeout too: threshold × period + timeout", () => {
    const livenessProbe = {
      httpGet: { path: "/healthz", port: 8080 },
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 2,
    };
    const spec = {
      terminationGracePeriodSeconds: 1,
      containers: [{ name: "c", image: "workbook.example/web-app:1", livenessProbe }],
    };
    const killedAt = first(run(disturb(run(withPod(oneNode(), spec), 33_000), "hang"), 120_000), "Killing");
    expect(killedAt).toBeGreaterThanOrEqual(33 + 10 + 5);
    expect(killedAt).toBeLessThanOrEqual(33 + 20 + 5.5);
  });
});

// Source: prober worker.go, run: one loop makes every probe, and its ticker keeps at most one tick meanwhile.
test.each([
  ["every", 5],
  ["every", 10],
  ["when-noticed", 3],
  ["when-noticed", 10],
])("probes that time out after 10 s never overlap (heartbeats %s, period %i s)", (heartbeats, periodSeconds) => {
  const livenessProbe = { httpGet: { path: "/healthz", port: 8080 }, periodSeconds, timeoutSeconds: 10 };
  const spec = { containers: [{ name: "c", image: "workbook.example/web-app:1", livenessProbe }] };
  const hung = disturb(run(withPod(oneNode({ heartbeats }), spec), 29_000), "hang");
  expect(first(run(hung, 120_000), "Killing")).toBeCloseTo(30 + 3 * 10, 0);
});

// Source: pod lifecycle docs, "When should you use a startup probe?".
describe("the startup probe", () => {
  const up = (second: number): string => `sleep ${second}; touch /tmp/ok; sleep 3600`;

  test("holds liveness back until its first success", () => {
    const probes = {
      startupProbe: { ...check, periodSeconds: 10, failureThreshold: 30 },
      livenessProbe: { ...check, periodSeconds: 1, failureThreshold: 1 },
    };
    const world = run(withPod(oneNode(), shell(up(45), probes)), 120_000);
    expect(events(world, "Killing")).toEqual([]);
    expect(whenever(world, /running ready/)).toBeGreaterThanOrEqual(45);
    expect(whenever(world, /running ready/)).toBeLessThanOrEqual(55.5);
  });

  test("kills after failureThreshold × period, as liveness does", () => {
    const spec = {
      ...shell("sleep 3600", { startupProbe: { ...check, periodSeconds: 4, failureThreshold: 5 } }),
      terminationGracePeriodSeconds: 1,
    };
    const killedAt = first(run(withPod(oneNode(), spec), 60_000), "Killing");
    expect(killedAt).toBeGreaterThanOrEqual(16);
    expect(killedAt).toBeLessThanOrEqual(20.5);
    expect(events(run(withPod(oneNode(), spec), 60_000), "Killing")[0]).toContain(
      "Container c failed startup probe, will be restarted",
    );
  });
});

test("probes of one container keep to their own grids, exactly a period apart (prober worker.go)", () => {
  const world = run(
    withPod(
      oneNode(),
      shell("sleep 3600", { livenessProbe: { exec: { command: ["false"] }, periodSeconds: 7, failureThreshold: 9 } }),
    ),
    60_000,
  );
  const times = api(world)
    .told.filter(
      (it) =>
        it.object.kind === "Event" && (it.object as unknown as { readonly reason: string }).reason === "Unhealthy",
    )
    .map((it) => it.at);
  const gaps = times.slice(1).map((at, index) => at - (times[index] ?? 0));
  expect(gaps.length).toBeGreaterThanOrEqual(6);
  expect(gaps.every((gap) => gap === 7000)).toBe(true);
});

// Source: probe docs, "grpc", "tcpSocket"; test/parity/data/kubelet-kubectl/09.
test.each([
  ["a gRPC server that serves", { grpc: { port: 50_051 } }, "ready"],
  ["a gRPC service that it does not know", { grpc: { port: 50_051, service: "nope" } }, "unready"],
  ["an open port", { tcpSocket: { port: 50_051 } }, "ready"],
  ["a closed port", { tcpSocket: { port: 1 } }, "unready"],
])("readiness of %s", (_, probe, wanted) => {
  const spec = {
    containers: [
      { name: "c", image: "workbook.example/grpc-server:1", readinessProbe: { ...probe, periodSeconds: 1 } },
    ],
  };
  expect(podTimeline(run(withPod(oneNode(), spec), 15_000)).at(-1)).toMatch(new RegExp(`running ${wanted} r0$`));
});

test("a readiness gate waits for somebody else's condition (pod lifecycle docs, Pod readiness)", () => {
  const spec: Spec = { ...shell("sleep 600"), readinessGates: [{ conditionType: "example.com/ok" }] };
  const world = run(withPod(oneNode(), spec), 5000);
  const of = (type: string): string | undefined =>
    podOf(world)?.status.conditions?.find((it) => it.type === type)?.status;
  expect([of("ContainersReady"), of("Ready")]).toEqual(["True", "False"]);
});

describe("a kubelet that is restarted", () => {
  const spec = shell(script(3600), {
    readinessProbe: { ...check, periodSeconds: 5 },
    livenessProbe: { ...check, periodSeconds: 5 },
  });

  test("changes nothing in the API (test/parity/data/kubelet/34)", () => {
    const before = run(withPod(oneNode(), spec), 20_000);
    const after = run(restart(before, KUBELET, programs), 80_000);
    expect(podTimeline(after).slice(podTimeline(before).length)).toEqual([]);
  });

  test("resumes the probes of a container that is not ready yet", () => {
    const late = shell(script(3600), {
      readinessProbe: { ...check, initialDelaySeconds: 10, periodSeconds: 2 },
      volumeMounts: [{ name: "scratch", mountPath: "/scratch" }],
    });
    // With a volume to mount, the kubelet sets the Pod's status before it adds the probes.
    const before = run(withPod(oneNode(), { ...late, volumes: [{ name: "scratch", emptyDir: {} }] }), 5000);
    const after = run(restart(before, KUBELET, programs), 20_000);
    expect([before, after].map((world) => podOf(world)?.status?.containerStatuses?.[0]?.ready)).toEqual([false, true]);
  });

  test("kills nothing while it is away, and finds out afterwards", () => {
    const before = run(
      withPod(oneNode(), {
        ...shell(script(25), { livenessProbe: { ...check, periodSeconds: 5 } }),
        terminationGracePeriodSeconds: 1,
      }),
      20_000,
    );
    const away = run(stop(before, KUBELET, programs), 60_000);
    expect(events(away, "Killing")).toEqual([]);
    const back = run(restart(away, KUBELET, programs), 90_000);
    expect(first(back, "Killing")).toBeGreaterThan(60);
  });
});
