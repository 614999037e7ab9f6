import * as fc from "fast-check";
import { expect, test } from "vitest";
import { restart } from "../../engine/foundations/kernel/faults.ts";
import type { World } from "../../engine/foundations/kernel/world.ts";
import {
  KUBELET,
  oneNode,
  podOf,
  programs,
  run,
  shell,
  signals,
  stateText,
  withPod,
} from "../parity/kubelet/one-node.ts";
import { findViolation } from "./pod-life.ts";

/** A quick share; `node test/swarm/pod-life.ts 1 3000` is the long run. */
const SCHEDULES = 8;

test("no schedule of faults breaks a promise about pods", () => {
  for (let seed = 1; seed <= SCHEDULES; seed++) expect(findViolation(seed)).toBeUndefined();
});

const probed = shell("touch /tmp/ok; sleep 3600", {
  readinessProbe: { exec: { command: ["cat", "/tmp/ok"] }, periodSeconds: 2 },
  livenessProbe: { exec: { command: ["cat", "/tmp/ok"] }, periodSeconds: 3 },
});

function outcome(world: World): readonly unknown[] {
  const own = podOf(world)?.status.containerStatuses?.[0];
  return [podOf(world)?.status.phase, stateText(own?.state ?? {}), own?.ready, own?.restartCount];
}

/** From here on the container runs: before, a container that was made and not started is made anew. */
const STARTED_MILLIS = 250;

test("a kubelet that is restarted at any moment changes nothing of what runs", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: STARTED_MILLIS, max: 30_000 }), (at) => {
      const before = run(withPod(oneNode(), probed), at);
      const after = run(restart(before, KUBELET, programs), 60_000);
      expect(outcome(after)).toEqual(["Running", "running", true, 0]);
      expect(signals(after).map((line) => line.replace(/^\d+ /, ""))).toEqual(["start c"]);
    }),
    { numRuns: 10 },
  );
});

test("one that is restarted while it starts a pod brings it up all the same, with one container", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: STARTED_MILLIS }), (at) => {
      const before = run(withPod(oneNode(), probed), at);
      const after = run(restart(before, KUBELET, programs), 60_000);
      expect(outcome(after).slice(0, 3)).toEqual(["Running", "running", true]);
      const lines = signals(after).map((line) => line.split(" ")[1]);
      expect(lines.filter((word) => word === "start").length - lines.filter((word) => word === "exit").length).toBe(1);
    }),
    { numRuns: 10 },
  );
});
