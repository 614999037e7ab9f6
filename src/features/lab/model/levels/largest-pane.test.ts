import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { largestPaneOf } from "./largest-pane.ts";

test.each([
  ["etcd/spare-members", "picture"],
  ["etcd/three-sites", "terminal"],
  ["probes/crash-loop", "terminal"],
  ["pods/call-the-baker", "file"],
  ["first-steps/run-a-pod", undefined],
])("%s gives the room to: %s", (id, room) => {
  const { level, takesCommands = false } = labOf(id)!;
  expect(largestPaneOf({ takesCommands, ...(level && { level: { ...level, levels: [] } }) })).toBe(room);
});
