import { expect, test } from "vitest";
import { boot, exec, notSimulatedSince, workers } from "../../index.ts";

const start = exec(boot(workers(1), { seed: 1 }), "sleep 2").world;
const sleeper = { name: "first", image: "busybox:1.37", command: ["sleep", "999"] };

function withPod(...containers: readonly object[]) {
  const spec = { resources: { limits: { memory: "64Mi", cpu: "500m" } }, containers };
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "app" }, spec };
  return exec(start, `echo '${JSON.stringify(pod)}' | kubectl create -f -; sleep 20`).world;
}

test.each([
  [{}, "67108864\n50000 100000\n"],
  [{ memory: "32Mi" }, "33554432\n50000 100000\n"],
])("a container with the limits %j takes the others from its Pod", (limits, expected) => {
  const world = withPod({ ...sleeper, resources: { limits } });
  expect(exec(world, "kubectl exec app -- cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max").stdout).toBe(expected);
  expect(notSimulatedSince(start, world)).toEqual([]);
});

test("a limit that several containers share is reported as not simulated", () => {
  const world = withPod(sleeper, { ...sleeper, name: "second" });
  expect(notSimulatedSince(start, world)).toMatchObject([{ what: "sharing spec.resources.limits between containers" }]);
});
