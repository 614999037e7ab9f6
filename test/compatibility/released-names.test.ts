// Learners paste generated tokens and names into their commands, and a stored answer is graded by running those commands again.
import { exec } from "@workbook/engine";
import { labOf, startOf } from "@workbook/labs";
import { expect, test } from "vitest";

test.each([
  ["install/second-control-plane", "ssh control-plane kubeadm token create", "c00978.ef3081a6e862af15"],
  ["install/prepare-a-machine", "ssh control-plane kubeadm token create", "63b111.fbf3aa99f9002af2"],
  ["certificates/join-a-node", "ssh control-plane kubeadm token create", "6daad0.20eea52ecca1eeb6"],
  ["controllers/quarantine-a-pod", "kubectl get pods -o name | head -1", "pod/shop-4bmjz"],
])("in %s, `%s` prints what it did in release 0.3.0", (id, command, output) => {
  expect(exec(startOf(labOf(id)!), command).stdout.trim()).toBe(output);
});
