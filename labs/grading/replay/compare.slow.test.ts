import { describe, expect, test } from "vitest";
import { inlineLab } from "../../../test/labs/inline-lab.ts";
import { compareBelief, compareSchedules, type Comparison } from "./compare.ts";
import { starterOf } from "../stage.ts";
import { labOf, misconceptions } from "../../index.ts";
import type { Lab } from "../../model/lab.ts";

function lab(id: string): Lab {
  const found = labOf(id);
  if (found === undefined) throw new Error(`no lab ${id}`);
  return found;
}

const APP = { name: "app", image: "workbook.example/web-app:1.0" };

/** Runs the Pod `app` with and without a belief. The steps observe the number `seen`. */
function believe(id: string, spec: object, steps: string): Comparison {
  const asIf = misconceptions.find((one) => one.id === id)?.asIf;
  if (asIf === undefined) throw new Error(`${id} has no model`);
  const fields = `answer: predictions
cluster: { workers: 1 }
setUp: [kubectl apply -f app.yaml, sleep 30]
durationSeconds: 45
faults: [{ atSeconds: 1, steps: [{ faults: [{ kind: container, namespace: default, pod: app, change: hang }] }] }]
predictions: [{ id: seen, kind: number, unit: count }]
checks: [{ id: seen, prediction: seen }]
runs:
  - steps:${steps}`;
  const start = { "app.yaml": JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "app" }, spec }) };
  const own = inlineLab("belief", fields, { start }).lab;
  return compareBelief(own, own.solution, asIf);
}

describe("a belief that is run", () => {
  test("gives the numbers that the belief works out, by the engine's own rules", () => {
    const app = { ...APP, livenessProbe: { httpGet: { path: "/healthz", port: 8080 }, periodSeconds: 10 } };
    const steps = `
      - faults: [{ kind: container, namespace: default, pod: app, change: hang }]
      - sleep 60
      - observe: seen
        cel: size(events.filter(e, e.reason == "Unhealthy" && e.id < events.filter(k, k.reason == "Killing")[0].id))`;
    const { real, changed, divergence } = believe("probes/one-failure-is-enough", { containers: [app] }, steps);
    expect([real.truth["seen"], changed.truth["seen"]]).toEqual([3, 1]);
    expect(divergence?.changed.at(-1)?.facts).not.toEqual(divergence?.real.at(-1)?.facts);
  });

  test.each([
    // 20 s of the hook and 15 s of the handler: 30 s of grace cut that short, unless the hook has its own time.
    { id: "termination/pre-stop-adds-to-grace", hook: 20, real: 137, believed: 0 },
    { id: "termination/hook-always-finishes", hook: 40, real: 137, believed: 0 },
  ])("$id gives the exit code $believed in place of $real", ({ id, hook, real, believed }) => {
    const env = [{ name: "DRAIN_SECONDS", value: "15" }];
    const app = { ...APP, env, lifecycle: { preStop: { exec: { command: ["sleep", String(hook)] } } } };
    const steps = `
      - kubectl delete pod app --wait=false
      - sleep 70
      - observe: seen
        cel: events.filter(e, e.reason == "ContainerExited")[0].facts.exitCode`;
    const runs = believe(id, { containers: [app], terminationGracePeriodSeconds: 30 }, steps);
    expect([runs.real.truth["seen"], runs.changed.truth["seen"]]).toEqual([real, believed]);
  });

  test.each([
    ["pods/pid-is-shared", "pidof web-app"],
    ["pods/volumes-are-everywhere", "ls /data"],
  ])("%s lets `%s` succeed in the other container", (id, command) => {
    const app = { ...APP, volumeMounts: [{ name: "data", mountPath: "/data" }] };
    const side = { name: "side", image: "busybox", command: ["sleep", "1d"] };
    const steps = `
      - kubectl exec app -c side -- ${command}
      - { observe: seen, cel: exitCode }`;
    const runs = believe(id, { containers: [app, side], volumes: [{ name: "data", emptyDir: {} }] }, steps);
    expect([runs.real.truth["seen"], runs.changed.truth["seen"]]).toEqual([1, 0]);
  });

  test("each one changes a manifest, and no manifest that it is not about", () => {
    const container = {
      name: "app",
      livenessProbe: { periodSeconds: 1 },
      readinessProbe: { periodSeconds: 2 },
      startupProbe: { periodSeconds: 3 },
      lifecycle: { preStop: { exec: { command: ["sleep", "5"] } } },
      volumeMounts: [{ name: "data", mountPath: "/data" }],
    };
    const containers = [container, { name: "beside" }];
    const initContainers = [{ name: "helper", restartPolicy: "Always" }];
    const pod = { kind: "Pod", spec: { restartPolicy: "Never", containers, initContainers } };
    const service = { kind: "Service", spec: { selector: { app: "web" } } };
    const models = misconceptions.flatMap(({ id, asIf }) => (asIf === undefined ? [] : [{ id, asIf }]));
    expect(models.length).toBeGreaterThanOrEqual(4);
    for (const { id, asIf } of models) {
      expect([id, asIf(pod)]).not.toEqual([id, pod]);
      expect([id, asIf(service)]).toEqual([id, service]);
    }
  });
});

describe("one thing changed, same seed", () => {
  const slow = lab("probes/slow-starter");

  test("names the first moment that differs, and what led to it", () => {
    const real = { hangAfterSeconds: 35, secondStartSeconds: 40, startSeconds: 40 };
    const { divergence } = compareSchedules(slow, starterOf(slow), [real, { ...real, startSeconds: 20 }]);
    expect(divergence?.atMillis).toBeGreaterThan(0);
    expect(divergence?.real.length).toBeGreaterThan(0);
    for (const chain of [divergence?.real ?? [], divergence?.changed ?? []]) {
      for (const [index, line] of chain.entries()) {
        if (index > 0) expect(line.cause).toBe(chain[index - 1]?.id);
      }
    }
  });

  test("nothing changed is nothing different", () => {
    const real = { hangAfterSeconds: 35, secondStartSeconds: 40, startSeconds: 40 };
    expect(compareSchedules(slow, slow.solution, [real, { ...real }]).divergence).toBeUndefined();
  });
});
