import { cluster } from "@workbook/engine";
import type { Explorable } from "../../../runtime/protocol/explorable.ts";

/** The length of the opening, which the build records so that it plays without the engine. */
export const OPENING_SECONDS = 15;

const LABELS = { app: "web" };

const POD = {
  containers: [
    {
      name: "web",
      image: "workbook.example/web-app:1.0",
      readinessProbe: { httpGet: { path: "/ready", port: 8080 }, periodSeconds: 2 },
      lifecycle: { preStop: { sleep: { seconds: 1 } } },
    },
  ],
  // By default, the Pods of an unreachable node are replaced after five minutes.
  tolerations: [
    { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute", tolerationSeconds: 20 },
  ],
};

/** The cluster of the home page. Its labels and results are keys of src/text/home.ts. */
export const HOME_CLUSTER: Explorable = {
  id: "home",
  title: "",
  caption: "",
  alt: "",
  cluster: {
    nodes: cluster(4).nodes.map((node) => ({ ...node, images: "all" })),
    unknownImages: "placeholder",
  },
  setup: [
    {
      apply: {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "web", labels: LABELS },
        spec: { replicas: 3, selector: { matchLabels: LABELS }, template: { metadata: { labels: LABELS }, spec: POD } },
      },
    },
    "kubectl expose deployment web --port=8080",
    "sleep 10",
    {
      faults: [
        {
          kind: "traffic",
          client: {
            name: "users",
            // A client on a worker would die with it.
            node: "control-plane",
            to: { service: "web" },
            exchange: { kind: "http", port: 8080, path: "/" },
            ratePerSecond: 10,
          },
        },
      ],
    },
    "sleep 2",
  ],
  run: [
    "kubectl get pods",
    "sleep 1.5",
    "kubectl scale deployment web --replicas=6",
    "sleep 9",
    "kubectl scale deployment web --replicas=3",
  ],
  speed: 1,
  hurry: { when: "stranded > 0 && nodesUp > 1 && since > 2 && since < 90", speed: 12 },
  clicks: {
    Pod: [
      { label: "deletePod", when: "namespace == 'default'", steps: ["kubectl delete pod <<name>> --wait=false"] },
      { label: "deletePod", steps: ["kubectl delete pod <<name>> -n <<namespace>> --wait=false"] },
    ],
    Node: [
      { label: "crashNode", when: "isUp == true", steps: [{ faults: [{ kind: "crash-host", host: "<<name>>" }] }] },
      { label: "bootNode", steps: [{ faults: [{ kind: "boot-host", host: "<<name>>" }] }] },
    ],
  },
  pictures: [{ view: "cluster" }],
  results: [
    { when: "nodesUp <= 1", tone: "bad", text: "noNodes" },
    { when: "nodesUnnoticed > 0 && stranded > 0", tone: "bad", text: "unnoticed" },
    { when: "stranded > 0", tone: "wait", text: "evicting" },
    { when: "ready < desired", tone: "wait", text: "converging" },
    { when: "surplus > 0", tone: "wait", text: "replacing" },
    { when: "pods == 0", tone: "bad", text: "empty" },
    { when: "nodesDown > 0 && command == 'none'", tone: "good", text: "survived" },
    { tone: "good", text: "healed" },
  ],
};
