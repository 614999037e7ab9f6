import { describe, expect, test } from "vitest";
import { compareBelief, compareSchedules } from "./compare.ts";
import { starterOf } from "../stage.ts";
import { labOf, misconceptions } from "../../index.ts";
import type { Lab } from "../../model/lab.ts";

function lab(id: string): Lab {
  const found = labOf(id);
  if (found === undefined) throw new Error(`no lab ${id}`);
  return found;
}

describe("a belief that is run", () => {
  const detection = lab("probes/detection-time");
  const belief = misconceptions.find(({ id }) => id === "probes/one-failure-is-enough");

  test("gives the numbers that the belief works out, by the engine's own rules", () => {
    const asIf = belief?.asIf;
    if (asIf === undefined) throw new Error("it has no model");
    const { real, changed, divergence } = compareBelief(detection, detection.solution, asIf);
    // Faults are tried every half second: what is measured is up to that much below the longest wait.
    expect(Number(real.truth["hang"])).toBeCloseTo(31, -0.5);
    expect(Number(real.truth["unready"])).toBeCloseTo(15, -0.5);
    // Liveness every 10 s with a timeout of 1 s, and readiness every 5 s: the first failure decides.
    expect(Number(changed.truth["hang"])).toBeCloseTo(11, -0.5);
    expect(Number(changed.truth["unready"])).toBeCloseTo(5, -0.5);
    expect(divergence?.changed.at(-1)?.facts).not.toEqual(divergence?.real.at(-1)?.facts);
  });

  test.each([
    // 20 s of the hook and 15 s of the handler: 30 s of grace cut that short, unless the hook has its own time.
    {
      id: "termination/pre-stop-adds-to-grace",
      of: "termination/when-does-it-die",
      real: { "hook-and-slow": 30 },
      believed: { "hook-and-slow": 35 },
    },
    {
      id: "termination/hook-always-finishes",
      of: "termination/when-does-it-die",
      real: { "long-hook": 32 },
      believed: { "long-hook": 40 },
    },
    {
      id: "termination/all-at-once",
      of: "termination/sidecar-last",
      real: { late: { logger: { code: "137" } } },
      believed: { late: { logger: { code: "0" } } },
    },
    {
      id: "pods/pid-is-shared",
      of: "pods/shared-or-private",
      real: { seen: { processes: { seen: "no" } } },
      believed: { seen: { processes: { seen: "yes" } } },
    },
    {
      id: "pods/volumes-are-everywhere",
      of: "pods/shared-or-private",
      real: { seen: { volume: { seen: "no" } } },
      believed: { seen: { volume: { seen: "yes" } } },
    },
  ])("$id gives another world in $of", ({ id, of, real, believed }) => {
    const asIf = misconceptions.find((one) => one.id === id)?.asIf;
    if (asIf === undefined) throw new Error("it has no model");
    const runs = compareBelief(lab(of), lab(of).solution, asIf);
    expect(runs.real.truth).toMatchObject(real);
    expect(runs.changed.truth).toMatchObject(believed);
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
