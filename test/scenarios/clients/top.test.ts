import { advance, boot, exec, freeCluster } from "@workbook/engine";
import { expect, test } from "vitest";

const { world } = exec(
  advance(boot(freeCluster(), { seed: 1 }), { for: 25_000 }),
  `kubectl run zebra --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'; ssh worker-2 systemctl stop kubelet; sleep 150`,
);

test.each(["", "--sort-by=cpu", "--no-headers --show-capacity"])("top nodes %s ends with the node that has no metrics", (flags) => {
  expect(exec(world, `kubectl top nodes ${flags}`).stdout).toMatch(/worker-1 +\d+m[^]*\nworker-2( +<unknown>){4} *\n$/);
});

test.each(["worker-1", "-l kubernetes.io/hostname=worker-1"])("top nodes %s lists no other node", (selection) => {
  expect(exec(world, `kubectl top nodes --no-headers ${selection}`).stdout).toMatch(/^worker-1 .*\n$/);
});

test("top pods -A sorts by namespace first", () => {
  expect(exec(world, "kubectl top pods -A --no-headers").stdout).toMatch(/^default +zebra/);
});
