import type { Item, Question, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("pod-to-pod-cross-node");

function idOf(belief: string): string {
  return belief.includes("/") ? belief : `pod-to-pod-cross-node/${belief}`;
}

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `cross-node-${experiment}` };
}

type Counted = Extract<Question, { readonly kind: "number" }>;

/** A count, and the number that a belief yields. */
function counted(right: number, value: number, belief: string): Counted {
  return { kind: "number", unit: "count", right, tolerance: 0, beliefs: [{ value, misconception: idOf(belief) }] };
}

const AWS = "https://github.com/aws/amazon-vpc-cni-k8s/blob/master/docs/cni-proposal.md";
const ALWAYS_A_BRIDGE = "pod-to-pod-same-node/always-a-bridge";

/** The quiz of chapter 30. Keys from the engine are computed again by `workbook verify`. */
export const podToPodCrossNodeQuiz: Quiz = {
  chapter: "pod-to-pod-cross-node",
  items: [
    {
      id: "without-tunnel",
      claims: ["003-49", "003-50"],
      asks: "run",
      asksConfidence: true,
      key: engine("without-tunnel"),
      kind: "predict-run",
      options: options(["silent", "needs-an-overlay"], ["answered"], ["translated", "translated-between-pods"]),
    },
    {
      id: "asks",
      claims: ["003-54"],
      asks: "run",
      asksConfidence: true,
      key: engine("asks"),
      kind: "single",
      options: options(["pod", "asks-for-the-pod"], ["both", "asks-for-the-pod"], ["gateway"]),
    },
    {
      id: "frame",
      claims: ["003-53"],
      asks: "run",
      asksConfidence: false,
      key: engine("frame"),
      kind: "single",
      options: options(["node"], ["pod", "mac-of-the-end"], ["bridge", "mac-of-the-end"]),
    },
    {
      id: "source",
      claims: ["000-84", "003-68"],
      asks: "run",
      asksConfidence: true,
      key: engine("source"),
      kind: "predict-run",
      options: options(["node", "translated-between-pods"], ["pod"], ["bridge", "translated-between-pods"]),
    },
    {
      id: "ttl",
      claims: ["003-56"],
      asks: "run",
      asksConfidence: false,
      key: engine("ttl"),
      ...counted(62, 60, "pod-to-pod-same-node/bridge-is-a-stop"),
    },
    {
      id: "missing-route",
      claims: ["003-55", "003-57"],
      asks: "run",
      asksConfidence: true,
      key: engine("missing-route"),
      kind: "predict-run",
      options: options(["everybody", "one-route-for-all"], ["nobody", "asks-for-the-pod"], ["between"]),
    },
    {
      id: "forwarding-off",
      claims: ["003-52", "003-56"],
      asks: "run",
      asksConfidence: false,
      key: engine("forwarding-off"),
      kind: "predict-run",
      options: options(["answered", "nodes-always-forward"], ["silent"], ["slower", "nodes-always-forward"]),
    },
    {
      id: "outer",
      claims: ["003-50"],
      asks: "run",
      asksConfidence: false,
      key: engine("outer"),
      kind: "single",
      options: options(["nodes"], ["pods", "outer-names-pods"], ["mixed", "outer-names-pods"]),
    },
    {
      id: "tunnel-mtu",
      claims: ["003-50"],
      asks: "run",
      asksConfidence: false,
      key: engine("tunnel-mtu"),
      ...counted(1450, 1500, "tunnel-is-free"),
    },
    {
      id: "range",
      claims: ["003-51"],
      asks: "run",
      asksConfidence: false,
      key: engine("range"),
      kind: "single",
      options: options(["three", "ranges-from-one"], ["two"], ["any", "ranges-from-one"]),
    },
    {
      id: "aws",
      claims: ["003-60", "003-67"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: AWS },
      kind: "single",
      options: options(["bridge", ALWAYS_A_BRIDGE], ["tunnel", "needs-an-overlay"], ["route"]),
    },
    {
      id: "aws-pods",
      claims: ["003-62", "003-63", "003-65"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: AWS },
      ...counted(27, 3, "pod-to-pod-same-node/as-many-as-addresses"),
    },
  ],
};
