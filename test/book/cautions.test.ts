// Advice that does harm on a real cluster if an edit shortens it.
import { readFileSync } from "node:fs";
import { exec, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import { blocksOf, stepOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { openChapter, takeStep } from "../../src/features/book/worker/read-along.ts";
import { top } from "../structure/tree.ts";

const read = (chapter: string): string => readFileSync(`${top}/docs/book/${chapter}.mdx`, "utf8");

/** The reader's cluster on reaching a heading. */
function worldAt(chapter: string, heading: string): World {
  const steps = blocksOf(read(chapter).split(`{/* #${heading} */}`)[0]!).flatMap((block) => stepOf(block) ?? []);
  return steps.reduce((state, step) => takeStep(state, step), openChapter(chapter)).world;
}

test("an order survives the redirect to HTTPS", () => {
  const world = worldAt("ingress-l7", "the-ingress-and-its-controller");
  const addresses = [80, 443].map((port) => `--resolve api.tea.example:${port}:203.0.113.10`).join(" ");
  const { terminal } = exec(world, `curl -skL ${addresses} -d tea=sencha http://api.tea.example/orders`);
  expect(terminal).toContain("Thank you");
});

test("the book shows a kubectl debug that works under the level restricted", () => {
  const world = worldAt("pod-security", "troubleshooting");
  const plain = "kubectl debug $(kubectl get pods -l app=worker -o name) --image=busybox:1.37 -- true";
  expect(exec(world, plain).stderr).toContain("violates PodSecurity");
  const ended =
    "kubectl get pods -o jsonpath='{.items[*].status.ephemeralContainerStatuses[*].state.terminated.reason}'";
  expect(exec(world, `sleep 5; ${ended}`).stdout).toBe("Completed");
});

test.each([
  // In test/parity/data/keys/pitfalls.txt, a real scheduler keeps a Guaranteed Pod away, whatever kubernetes.io says.
  ["resources", /`MemoryPressure`.*even those with requests/],
  ["stateful", /\*\*ExternalName\*\*.*TLS.*certificate/],
  ["pod-security", /^\| `restricted`.*volume/m],
  ["debugging", /`restricted`.*pod-security\.mdx#debug/],
  ["autoscaling", /scale to zero.*1\.37/],
  ["kube-proxy", /deprecated.*1\.40.*1\.43/],
])("%s says %s", (chapter, caution) => {
  expect(caution.test(read(chapter))).toBe(true);
});
