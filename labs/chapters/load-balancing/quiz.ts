import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("load-balancing");

const MGW = "https://tech.meituan.com/2017/01/05/mgw.html";
const LAYERS = "https://en.wikipedia.org/wiki/OSI_model";
const GLOSSARY = "https://kubernetes.io/docs/concepts/architecture/nodes/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `load-balancing-${experiment}` };
}

/** The quiz of chapter 8. Keys from the engine are computed again by `workbook verify`. */
export const balancingQuiz: Quiz = {
  chapter: "load-balancing",
  items: [
    {
      id: "seven",
      claims: ["000-71"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: LAYERS },
      kind: "single",
      options: options(["kinds", "every-balancer-reads-urls"], ["layer"], ["machines", "balancers-are-free"]),
    },
    {
      id: "mgw",
      claims: ["000-64"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: MGW },
      kind: "single",
      options: options(["successor"], ["name", "balancers-rewrite-addresses"], ["router", "routers-read-ports"]),
    },
    {
      id: "same-connection",
      claims: ["000-69", "000-70"],
      asks: "run",
      asksConfidence: true,
      key: engine("same-connection"),
      kind: "single",
      options: options(["4,7", "layer-4-balances-requests"], ["3,4,7", "routers-read-ports"], ["7"]),
    },
    {
      id: "new-client",
      claims: ["000-67", "000-68"],
      asks: "run",
      asksConfidence: true,
      key: engine("new-client"),
      kind: "single",
      options: options(["2,3,4,7", "frames-come-from-afar"], ["3,4,7"], ["4,7", "routers-read-ports"]),
    },
    {
      id: "nat-reply",
      claims: ["000-67"],
      asks: "run",
      asksConfidence: false,
      key: engine("nat-reply"),
      kind: "single",
      options: options(["director"], ["router", "answers-go-straight"], ["server", "two-may-answer"]),
    },
    {
      id: "needs-address",
      claims: ["000-67", "003-86"],
      asks: "run",
      asksConfidence: true,
      key: engine("needs-address"),
      kind: "single",
      options: options(["server", "balancers-rewrite-addresses"], ["director", "answers-come-back"], ["virtual"]),
    },
    {
      id: "listener",
      claims: ["000-74"],
      asks: "run",
      asksConfidence: true,
      key: engine("listener"),
      kind: "predict-run",
      options: options(["program", "node-port-is-a-listener"], ["rules"], ["pod", "node-port-needs-a-pod"]),
    },
    {
      id: "empty-node",
      claims: ["000-74"],
      asks: "run",
      asksConfidence: false,
      key: engine("empty-node"),
      kind: "predict-run",
      options: options(["answers"], ["refuses", "node-port-needs-a-pod"], ["silent", "node-port-is-a-listener"]),
    },
    {
      id: "minion",
      claims: ["000-74"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: GLOSSARY },
      kind: "single",
      options: options(["pod", "containers-are-balanced"], ["agent", "node-port-is-a-listener"], ["node"]),
    },
    {
      id: "one-pod",
      claims: ["000-06"],
      asks: "run",
      asksConfidence: false,
      key: engine("one-pod"),
      kind: "number",
      unit: "count",
      right: 1,
      tolerance: 0,
      beliefs: [{ value: 2, misconception: "load-balancing/containers-are-balanced" }],
    },
    {
      id: "no-controller",
      claims: ["000-79"],
      asks: "run",
      asksConfidence: true,
      key: engine("no-controller"),
      kind: "predict-run",
      options: options(["works", "ingress-works-alone"], ["nothing"], ["refused", "any-port-will-do"]),
    },
    {
      id: "second-address",
      claims: ["000-73", "000-77"],
      asks: "run",
      asksConfidence: false,
      key: engine("second-address"),
      kind: "predict-run",
      options: options(["works", "balancers-are-free"], ["shares", "ingress-works-alone"], ["waits"]),
    },
  ],
};
