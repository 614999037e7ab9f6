import { expected, taskWords } from "../../../authoring/task-words.en.ts";
import type { LabWords } from "../../../words/words.ts";

export const words: LabWords = taskWords({
  title: "Keep a Service's traffic on each node",
  task: `Applications send their logs to the Service \`log-agent\`, which selects the Pods of a DaemonSet. An agent labels what it receives with its own node's name, so logs that cross to another node are filed wrongly.

Edit \`agent.yaml\` and press Apply, so that:

- a Pod on **any of the three nodes** reaches the agent on its own node;
- a connection **never goes to another node**. If a node's agent is down, the connection must fail.

Do not change the nodes or the clients. Each node has a test Pod, \`client-1\` to \`client-3\`, and an agent responds with its Pod's name. Compare \`kubectl exec client-3 -- curl -s -m 2 log-agent\` with \`kubectl get pods -o wide\`.`,
  terms: [{ term: "toleration", chinese: "容忍度" }],
  checks: {
    "own-agent": {
      title: "Each client reaches the agent on its own node",
      proves:
        "Each node's kube-proxy writes its own rules, so a cluster IP can lead to different Pods on different nodes.",
    },
    "never-leaves": {
      title: "Without a local agent, the connection fails",
      proves: "A traffic policy is a guarantee, whereas a traffic distribution is a preference.",
    },
  },
  messages: {
    "own-agent": expected(
      "every client to get a response from its own node's agent",
      "The Service needs a policy for internal traffic, and every node needs an agent. If a node has none, look at its taints with `kubectl describe node`.",
    ),
    "never-leaves": expected(
      "only the clients of a node with an agent to connect",
      "A preference falls back to other nodes. Set `internalTrafficPolicy` in the Service, and keep its selector and port.",
    ),
  },
  hints: [
    "One field of the Service restricts each node to its own endpoints. After you set it, test all three clients.",
    "`worker-3` has a taint, so the DaemonSet runs no Pod there.",
    "Add `internalTrafficPolicy: Local` to the Service's `spec`. In the DaemonSet's Pod template, add a toleration with the key `dedicated`, the value `batch` and the effect `NoSchedule`.",
  ],
});
