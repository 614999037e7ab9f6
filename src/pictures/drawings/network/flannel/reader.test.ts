import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";

test("the Pod CIDRs, which give away the right network, are drawn only after a look", () => {
  expect(JSON.stringify(drawnAfter("cni/install-flannel"))).not.toContain("10.32.");
  expect(JSON.stringify(drawnAfter("cni/install-flannel", "kubectl describe nodes"))).toContain("10.32.40.0/24");
});
