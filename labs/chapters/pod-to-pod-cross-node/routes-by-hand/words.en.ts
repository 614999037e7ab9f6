import { expected, taskWords } from "../../../authoring/task-words.en.ts";
import type { LabWords } from "../../../words/words.ts";

export const words: LabWords = taskWords({
  title: "Route between three nodes by hand",
  task: `The three nodes of this cluster share a link, and each has a bridge for its own Pods. No add-on has set up routes between them, so \`pod-1\`, \`pod-2\` and \`pod-3\` cannot reach each other.

Look up each node's address and Pod CIDR, then add routes over \`ssh\`:

- Any Pod must reach the Pods of every other node, **including Pods that are created later**.
- Each node must send such packets straight to the node that has the destination.
- The Pods must see each other's real addresses, so do not use masquerading.

Test with \`kubectl exec pod-1 -- ping -c 1 ADDRESS\`.`,
  terms: [
    { term: "route", chinese: "路由" },
    { term: "Pod IP", chinese: "Pod 地址" },
    { term: "CIDR", chinese: "无类别域间路由" },
  ],
  checks: {
    reach: {
      title: "New Pods on all three nodes reach each other",
      proves: "Every pair of nodes needs a route in each direction.",
    },
    direct: {
      title: "Each route covers a Pod CIDR and leads to its node",
      proves: "One route for each block serves every Pod that the node will ever run.",
    },
  },
  messages: {
    reach: expected(
      "replies between new Pods on every pair of nodes",
      "Each node needs a route to the whole Pod CIDR of both other nodes. A missing route on the destination's node loses the reply.",
    ),
    "reach/nat": expected("unchanged Pod addresses", "Remove the rule, and add the return route that it makes up for."),
    direct: expected(
      "a route to each whole Pod CIDR through the node that has it",
      "Compare `ip route` with the nodes' `spec.podCIDR`, including the prefix lengths.",
    ),
  },
  hints: [
    "`kubectl get nodes -o wide` shows the addresses, and `kubectl describe nodes | grep PodCIDR:` the blocks. They are not all the same size.",
    "Three nodes need six routes. Each has the form `ip route add BLOCK via NODE-ADDRESS`.",
    "On `worker-1`, add `10.244.2.0/25 via 192.168.64.4` and `10.244.2.128/25 via 192.168.64.5`. The other two each need `10.244.6.0/24 via 192.168.64.3` and a route to each other's block.",
  ],
});
