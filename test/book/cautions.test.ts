// Commands and files that do harm on a real cluster if an edit shortens them.
import { readFileSync } from "node:fs";
import { exec, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { blocksOf, stepOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { openChapter, takeStep } from "../../src/features/book/worker/read-along.ts";
import { foldedWaits } from "../../src/tools/site/folded-waits.ts";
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

test("preparing a machine disables swap entries with spaces or tabs", () => {
  const entries = String.raw`/a none swap sw 0 0\n/b\tnone\tswap\tsw\t0\t0\n/c /swapped ext4 defaults 0 0\n`;
  const edit = /^(sed .*) \/etc\/fstab$/m.exec(read("install"))![1];
  const line = `printf '${entries}' > fstab; ${edit} fstab; grep -v '^#' fstab`;
  expect(exec(openChapter("install").world, line).terminal).toBe("/c /swapped ext4 defaults 0 0\n");
});

test("the sample conflist does not masquerade packets to other nodes' Pods", () => {
  expect(read("cni-plugins")).not.toMatch(/^ +"ipMasq": true/m);
});

test.each([
  ["jobs", "--for=condition=Complete job/now"],
  ["maintenance", "deployment/api\nkubectl drain"],
  ["storage", "=Available\nkubectl apply"],
  ["crds", "--for=condition=Established"],
])("%s shows the wait that makes the next command safe", (chapter, wait) => {
  const blocks = blocksOf(read(chapter)).filter(({ language, text }) => language === "sh" && text.includes(wait));
  expect(blocks).not.toEqual([]);
  expect(blocks.flatMap((block) => foldedWaits(block))).toEqual([]);
});

// test/parity/encryption.sh runs this recipe on two real API servers.
test("a new encryption key is added after identity, so that no API server writes what another cannot read", () => {
  const [keys] = blocksOf(read("secrets"))
    .flatMap((block) => stepOf(block) ?? [])
    .flatMap((step) => (step.kind === "file" && step.name === "keys.yaml" ? [parse(step.text)] : []));
  const providers = keys.resources[0].providers.flatMap(Object.keys);
  expect(providers[0]).toBe("identity");
  expect(providers.length).toBeGreaterThan(1);
});

test.each(["docs/book/real-cluster.mdx", "labs/project/local/up.sh"])("the orders of %s bypass a proxy", (path) => {
  const orders = readFileSync(`${top}/${path}`, "utf8").match(/curl .*\/orders/g);
  expect(orders?.filter((order) => !order.includes("--noproxy '*'"))).toEqual([]);
});

test("the real shop's waits outlast a progress deadline", () => {
  expect(read("real-cluster").match(/rollout status deployment\/(?:api|postgres)/g)).toBeNull();
});
