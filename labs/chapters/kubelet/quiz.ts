import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("kubelet");

const KUBELET = "https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/";
const COMPONENTS = "https://kubernetes.io/docs/concepts/overview/components/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `kubelet-${experiment}` };
}

/** A quiet Pod for so many minutes; who thinks of regular reports counts one every ten seconds. */
function quietMinutes(minutes: number): Variant {
  return {
    facts: { minutes },
    question: {
      kind: "number",
      unit: "count",
      right: 0,
      tolerance: 0,
      beliefs: [{ value: minutes * 6, misconception: "kubelet/reports-all-the-time" }],
    },
  };
}

/** The quiz of chapter 21. Keys from the engine are computed again by `workbook verify`. */
export const kubeletQuiz: Quiz = {
  chapter: "kubelet",
  items: [
    {
      id: "crash",
      claims: ["000-15", "004-72"],
      asks: "run",
      asksConfidence: true,
      key: engine("crash"),
      kind: "predict-run",
      options: options(["restarted", "runtime-restarts"], ["stays-down"], ["replaced", "needs-the-api-server"]),
    },
    {
      id: "program",
      claims: ["000-15", "004-70"],
      asks: "run",
      asksConfidence: false,
      key: engine("program"),
      kind: "predict-run",
      options: options(["runs"], ["ends", "containers-need-it"], ["fifty", "containers-need-it"]),
    },
    inForms(
      {
        id: "quiet-writes",
        claims: ["000-16", "004-71"],
        asks: "run",
        asksConfidence: true,
        key: engine("quiet-writes"),
      },
      [quietMinutes(10), quietMinutes(5), quietMinutes(20)],
    ),
    {
      id: "lonely-start",
      claims: ["004-69"],
      asks: "run",
      asksConfidence: true,
      key: engine("lonely-start"),
      kind: "predict-run",
      options: options(["both", "remembers-its-pods"], ["none", "needs-the-api-server"], ["static"]),
    },
    {
      id: "mirror",
      claims: ["004-69"],
      asks: "run",
      asksConfidence: false,
      key: engine("mirror"),
      kind: "predict-run",
      options: options(["restarted", "mirror-is-the-pod"], ["back"], ["hidden", "mirror-is-the-pod"]),
    },
    {
      id: "deleted",
      claims: ["004-73"],
      asks: "run",
      asksConfidence: true,
      key: engine("deleted"),
      kind: "single",
      options: options(["marked"], ["gone", "deletion-is-at-once"], ["refused", "server-calls-the-node"]),
    },
    {
      id: "started-behind-wall",
      claims: ["002-20", "004-42", "004-43"],
      asks: "run",
      asksConfidence: true,
      key: engine("started-behind-wall"),
      kind: "predict-run",
      options: options(["waits", "server-calls-the-node"], ["runs"], ["elsewhere", "server-calls-the-node"]),
    },
    {
      id: "logs-from-afar",
      claims: ["001-64"],
      asks: "run",
      asksConfidence: false,
      key: engine("logs-from-afar"),
      kind: "single",
      options: options(["refused", "kubectl-calls-the-node"], ["empty", "logs-are-in-the-api"], ["shown"]),
    },
    {
      id: "node-deleted",
      claims: ["004-68"],
      asks: "run",
      asksConfidence: true,
      key: engine("node-deleted"),
      kind: "single",
      options: options(["by-itself", "node-is-its-object"], ["after-restart"], ["never", "node-is-its-object"]),
    },
    {
      id: "network-caller",
      claims: ["003-11"],
      asks: "reason",
      asksConfidence: false,
      key: engine("network-caller"),
      kind: "single",
      options: options(["runtime"], ["kubelet", "makes-the-network"], ["kube-proxy", "does-everything"]),
    },
    {
      id: "calls",
      claims: ["002-13"],
      asks: "run",
      asksConfidence: false,
      key: engine("calls"),
      kind: "order",
      steps: ["create", "start", "sandbox", "pull"],
      before: [
        ["sandbox", "pull"],
        ["pull", "create"],
        ["create", "start"],
      ],
      misconception: "kubelet/runs-containers",
    },
    {
      id: "healthy",
      claims: ["004-67"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: KUBELET },
      kind: "single",
      options: options(["cluster", "does-everything"], ["pods", "does-everything"], ["itself"]),
    },
    {
      id: "whose-job",
      claims: ["004-67", "004-70", "004-72"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: COMPONENTS },
      kind: "match",
      left: ["service-rules", "probes", "images", "new-pods"],
      right: ["runtime", "controller", "kubelet", "kube-proxy"],
      pairs: { "service-rules": "kube-proxy", probes: "kubelet", images: "runtime", "new-pods": "controller" },
      misconception: "kubelet/does-everything",
    },
  ],
};
