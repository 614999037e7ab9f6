import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";
import { inlineLab } from "../../../../../test/labs/inline-lab.ts";
import type { Film } from "../../reading/film.ts";
import type { Pool } from "./reader.ts";
import { describe as describePool, holderText } from "./words.ts";

/** The four blocks are taken, so `worker-5` has none. */
const { lab: nodes } = inlineLab(
  "pod-cidrs",
  `answer: commands
cluster: { nodeIpam: { clusterCidr: 10.244.0.0/22, nodeMask: 24 } }
setUp:
  - >-
    for n in 3 4 5; do echo "{apiVersion: v1, kind: Node, metadata: {name: worker-$n}}" | kubectl create -f -; sleep 2; done
  - kubectl annotate node worker-3 example.com/note='Back on Monday'
  - kubectl annotate node worker-4 example.com/note='Returned to the vendor'
picture:
  view: pool
  of: pod-cidrs
  needs: [worker-1, worker-2, worker-3, worker-5]
  note: example.com/note
  facts:
    repair: { source: nodes, value: Back on Monday, look: kubectl describe node worker-3, hides: [node worker-3] }
    returned: { source: nodes, value: Returned to, look: kubectl describe node worker-4, hides: [node worker-4] }`,
);

const poolAfter = (command: string, lab = nodes) => (drawnAfter(lab, command) as Film<Pool>).states[0];

test("a block that two nodes have is drawn as shared", () => {
  const { slots } = poolAfter(
    `kubectl patch node worker-5 -p '{"spec":{"podCIDR":"10.244.3.0/24"}}'; kubectl describe nodes`,
  );
  expect(slots.map(({ state }) => state)).toEqual(["held", "held", "held", "shared"]);
});

test("a pool does not tell which addresses are reserved until the learner has looked", () => {
  const { lab } = inlineLab(
    "pod-addresses",
    `answer: commands
cluster: { workers: 1, nodes: { worker-1: { podCidr: 10.22.0.0/29 } } }
setUp:
  - ssh worker-1 'mkdir -p /var/lib/cni/networks/containerd-net; echo gone > /var/lib/cni/networks/containerd-net/10.22.0.4'
  - kubectl create deployment web --image=nginx --replicas=5
  - sleep 45
picture:
  view: pool
  of: pod-addresses
  needs: [web]
  replicas: 5
  facts:
    files: { source: worker-1, value: last_reserved_ip, look: ssh worker-1 ls -R /var/lib/cni, hides: [reservations] }`,
  );
  const wordsAfter = (command: string) => describePool(poolAfter(command, lab)).join(" ");
  expect(wordsAfter("kubectl get pods")).toMatch(/^(?!.*reserved).*no IP/);
  expect(wordsAfter("ssh worker-1 ls -R /var/lib/cni")).toContain("reserved");
});

test("a list of nodes does not tell which one is spare", () => {
  const pool = poolAfter("kubectl get nodes");
  expect(pool.holders.filter(({ cover }) => cover).map(({ name }) => name)).toEqual(["worker-3", "worker-4"]);
  expect(pool.holders.filter(({ isSpare }) => isSpare)).toEqual([]);
});

test("a search for notes uncovers every node, and draws the note of each that holds a block", () => {
  const { holders } = poolAfter("kubectl describe nodes | grep -E '^Name:|note'");
  expect(holders.filter(({ cover }) => cover)).toEqual([]);
  expect(holders.filter(({ note }) => note).map(({ name }) => name)).toEqual(["worker-3", "worker-4"]);
});

test.each([
  ["kubectl get services", ["no reply", "no IP", "no IP"]],
  ["kubectl get nodes --show-labels", ["no nodes", "no IP", "no IP"]],
  ["kubectl describe service news", ["no reply", "none left", "no IP"]],
  ["kubectl get service shop -o yaml", ["no reply", "no IP", "other class"]],
  ["kubectl describe service news; kubectl delete service beta", ["no reply", "no IP", "no IP"]],
])("after %j, the load balancers are labeled %j", (command, labels) => {
  const [pool] = (drawnAfter("ingress-l4/still-pending", command) as Film<Pool>).states;
  expect(pool.holders.filter(({ isNeeded }) => isNeeded).map((one) => holderText(one, pool))).toEqual(labels);
});
