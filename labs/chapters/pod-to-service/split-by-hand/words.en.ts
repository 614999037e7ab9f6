import { expected, taskWords } from "../../../authoring/task-words.en.ts";
import type { LabWords } from "../../../words/words.ts";

export const words: LabWords = taskWords({
  title: "Distribute connections over three Pods",
  task: `The Pods \`large\`, \`medium\` and \`small\` each listen on port **9376** and respond with their name. On \`worker-1\`, a rule already sends connections for **10.200.0.20, port 80** to the chain \`SHOP\` in the \`nat\` table, but that chain is empty.

Add rules to \`SHOP\` so that every connection from a Pod on \`worker-1\` succeeds, and the Pods get these shares on average, to within one percentage point:

- \`large\`: **50%**
- \`medium\`: **30%**
- \`small\`: **20%**

\`kubectl get pods -o wide\` shows their addresses, and \`ssh worker-1 iptables -t nat -F SHOP\` empties the chain if you want to try again. This command counts a sample, which will only be close to the shares:

\`\`\`sh
kubectl exec client -- sh -c 'for i in $(seq 30); do curl -s -m 1 10.200.0.20; echo; done | sort | uniq -c'
\`\`\``,
  terms: [
    { term: "destination NAT", chinese: "目标地址转换" },
    { term: "chain", chinese: "链" },
  ],
  checks: {
    responds: {
      title: "Every connection reaches one of the three Pods",
      proves: "The last rule must take whatever the earlier rules have left.",
    },
    shares: {
      title: "The shares are 50%, 30% and 20%",
      proves: "A rule's probability applies only to the connections that reach it.",
    },
  },
  messages: {
    responds: expected(
      "every connection to succeed, and all three Pods to get some",
      "Each rule must name a Pod's address and port 9376. Give every rule a probability except the last, which has to take all remaining connections.",
    ),
    shares: expected(
      "50% for large, 30% for medium and 20% for small",
      "Work through 100 connections. Divide the number that a Pod should get by the number that the earlier rules have left.",
    ),
  },
  hints: [
    "You need three DNAT rules. Of 100 connections, how many reach the second rule, and how many of those should it take?",
    "If the first rule takes 50 of 100, the second has to take 30 of the remaining 50. The third needs no `statistic` match.",
    "For `large`, run `ssh worker-1 iptables -t nat -A SHOP -p tcp -m statistic --mode random --probability 0.5 -j DNAT --to-destination ADDRESS:9376`. Use 0.6 for `medium`, and omit the match for `small`.",
  ],
});
