import { expected, taskWords } from "../../../authoring/task-words.en.ts";
import type { LabWords } from "../../../words/words.ts";

export const words: LabWords = taskWords({
  title: "Open a closed firewall for the Pod network",
  task: `The security team has set \`worker-1\` and \`worker-2\` to drop every forwarded packet that no rule accepts. Now the Pod \`client\` on \`worker-1\` cannot reach the Pod \`web\` on \`worker-2\`.

Add firewall rules that restore the model's second rule for the Pod network, \`10.244.0.0/16\`:

- **Any Pod can reach any other Pod**, on either node, with any protocol and without address translation.
- The nodes forward **no other new connection**. A Pod still cannot reach an outside server such as \`198.51.100.7\`, and a node cannot reach the other node's Pods.

Run commands on a node with \`ssh NODE COMMAND\`. To test, get the address of \`web\` from \`kubectl get pods -o wide\` and run \`kubectl exec client -- curl -m 2 ADDRESS\`. The Network view shows where a packet is dropped.`,
  terms: [
    { term: "network model", chinese: "网络模型" },
    { term: "chain", chinese: "链" },
  ],
  checks: {
    pods: {
      title: "Every Pod reaches every other Pod, with its own address",
      proves: "A packet between Pods passes FORWARD on the source node and again on the destination node.",
    },
    closed: {
      title: "The nodes forward nothing else",
      proves: "The model requires only connections between Pods, and from a node to its own Pods.",
    },
  },
  messages: {
    pods: expected(
      "`client` to reach `web`",
      "The packet passes the `FORWARD` chain of both nodes. Follow it in the Network view to see which node drops it.",
    ),
    "pods/all": expected(
      "all traffic between any two Pods to pass",
      "Match the whole Pod network as both source and destination, and do not name a protocol.",
    ),
    "pods/source": expected(
      "`web` to see the address of `client`",
      "The model forbids NAT between Pods. Remove the rule that you added to the `nat` table.",
    ),
    "closed/out": expected(
      "Pods to have no access to outside servers",
      "Keep the default action `DROP`, and accept a packet only if its destination is a Pod too.",
    ),
    "closed/in": expected(
      "only Pods to be accepted as sources",
      "Add the Pod network as the source (`-s`) of your rule.",
    ),
  },
  hints: [
    "`iptables -S FORWARD` shows the default action in its first line. Both nodes forward the packet, so both need a rule.",
    "One rule can have both `-s` and `-d`, and it matches only if both conditions hold.",
    "On each node, run `iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT`.",
  ],
});
