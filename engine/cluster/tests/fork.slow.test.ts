import { expect, test } from "vitest";
import { digestOf } from "../../foundations/kernel/digest.ts";
import { boot } from "../boot/boot.ts";
import { exec, open } from "../commands/command.ts";
import { inject } from "../faults/inject.ts";
import { siblings } from "../siblings.ts";
import { advance } from "../time.ts";
import { workers } from "../boot/topology.ts";

/** Pods that start, a rollout and pods that end: somebody waits for an answer at each of these moments. */
test.each([5, 60, 400, 1100, 1500, 2300])("a world that goes on twice from %i ms does the same twice", (millis) => {
  const begun = exec(boot(workers(2), { seed: 3 }), "kubectl create deployment web --image=nginx --replicas=4").world;
  const bookmark = advance(begun, { for: millis });
  const [once, twice] = [1, 2].map(() => digestOf(advance(bookmark, { for: 4000 }).simulation));
  expect(twice).toBe(once);
});

test("a fork does the same whether or not its siblings have done it before", () => {
  const made = exec(boot(workers(2), { seed: 3 }), "kubectl create deployment web --image=nginx --replicas=4").world;
  const before = advance(made, { for: 9000 });
  const slowed = [300, 900].map((delayMillis) =>
    inject(before, {
      kind: "slow",
      id: "late",
      from: "control-plane/kube-apiserver",
      to: "worker-1/kube-proxy",
      delayMillis,
    }),
  );
  const forks = [
    ...slowed.map((world) => ({ world, line: "kubectl rollout restart deployment/web" })),
    ...[6, 7, 1, 7].map((count) => ({ world: before, line: `kubectl scale deployment/web --replicas=${count}` })),
  ];
  const { advance: advanced, open: opened } = siblings();
  for (const { world, line } of forks) {
    const until = world.simulation.now + 20_000;
    const alone = advance(open(world, line).world, { until });
    expect(digestOf(advanced(opened(world, line), until).simulation)).toBe(digestOf(alone.simulation));
  }
});
