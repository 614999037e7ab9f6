import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("scheduler");

const SCHEDULER = "https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/";
const CONFIG = "https://kubernetes.io/docs/reference/scheduling/config/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `scheduler-${experiment}` };
}

/** How many replicas with one host port wait for a third node. */
function portsRunOut(replicas: number): Variant {
  return {
    facts: { replicas, pending: replicas - 2 },
    question: {
      kind: "number",
      unit: "count",
      right: replicas - 2,
      tolerance: 0,
      beliefs: [{ value: 0, misconception: "scheduler/other-pods-do-not-count" }],
    },
  };
}

/** The quiz of chapter 17. Keys from the engine are computed again by `workbook verify`. */
export const schedulerQuiz: Quiz = {
  chapter: "scheduler",
  items: [
    {
      id: "label-wakes",
      claims: ["001-47"],
      asks: "run",
      asksConfidence: true,
      key: engine("label-wakes"),
      kind: "predict-run",
      options: options(["next-round", "polls"], ["at-once"], ["never", "gives-up"]),
    },
    {
      id: "better-node",
      claims: ["001-58", "001-59"],
      asks: "run",
      asksConfidence: true,
      key: engine("better-node"),
      kind: "predict-run",
      options: options(["stays"], ["moves", "rebalances"], ["restarted", "moves-pods"]),
    },
    {
      id: "tie",
      claims: ["001-55", "001-56"],
      asks: "run",
      asksConfidence: true,
      key: engine("tie-draws"),
      kind: "predict-run",
      options: options(["first-name", "first-name-wins-ties"], ["least-load", "least-load-breaks-ties"], ["random"]),
    },
    {
      id: "what-is-filtered",
      claims: ["001-48", "004-44"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: SCHEDULER },
      kind: "single",
      options: options(["nodes"], ["pods", "filters-pods"], ["containers", "splits-a-pod"]),
    },
    {
      id: "configured",
      claims: ["001-53"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: CONFIG },
      kind: "single",
      options: options(["policy", "policy-file"], ["profiles"], ["node-annotations", "policy-file"]),
    },
    {
      id: "tries-in-silence",
      claims: ["001-47"],
      asks: "run",
      asksConfidence: true,
      key: engine("tries-in-silence"),
      kind: "number",
      unit: "count",
      right: 1,
      tolerance: 0,
      beliefs: [
        { value: 180, misconception: "scheduler/tries-every-second" },
        { value: 3, misconception: "scheduler/polls" },
      ],
    },
    {
      id: "hungry-node",
      claims: ["001-54", "004-45"],
      asks: "run",
      asksConfidence: true,
      key: engine("use-is-not-seen"),
      kind: "predict-run",
      options: options(["frugal", "use-decides"], ["hungry", "fullest-wins"], ["either"]),
    },
    {
      id: "taint-and-running",
      claims: ["001-51", "004-51"],
      asks: "run",
      asksConfidence: false,
      key: engine("taint-and-running"),
      kind: "predict-run",
      options: options(["evicted", "no-schedule-evicts"], ["stays"], ["moved", "moves-pods"]),
    },
    {
      id: "scored-nodes",
      claims: ["001-52", "004-44"],
      asks: "run",
      asksConfidence: false,
      key: engine("scored-nodes"),
      kind: "number",
      unit: "count",
      right: 3,
      tolerance: 0,
      beliefs: [{ value: 4, misconception: "scheduler/every-node-is-scored" }],
    },
    {
      id: "preference-closed",
      claims: ["001-50", "004-52"],
      asks: "run",
      asksConfidence: true,
      key: engine("preference-closed"),
      kind: "single",
      options: options(["elsewhere"], ["waits", "preference-is-a-guarantee"], ["forced", "node-name-is-a-wish"]),
    },
    {
      id: "heals-without",
      claims: ["000-11", "001-58"],
      asks: "run",
      asksConfidence: false,
      key: engine("heals-without"),
      kind: "predict-run",
      options: options(["hangs-on", "looks-after-pods"], ["moved", "moves-pods"], ["restarted"]),
    },
    {
      id: "replaced",
      claims: ["001-59"],
      asks: "run",
      asksConfidence: true,
      key: engine("replaced"),
      kind: "single",
      options: options(["moved", "moves-pods"], ["new-pod"], ["same-again", "same-pod-again"]),
    },
    {
      id: "order",
      claims: ["001-57", "004-41", "004-43"],
      asks: "run",
      asksConfidence: false,
      key: engine("bind-order"),
      kind: "order",
      steps: ["started", "bound", "created", "sandbox", "chosen"],
      before: [
        ["created", "chosen"],
        ["chosen", "bound"],
        ["bound", "sandbox"],
        ["sandbox", "started"],
      ],
      misconception: "scheduler/starts-containers",
    },
    {
      id: "filter-or-score",
      claims: ["001-49", "001-54", "004-46", "004-49"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: CONFIG },
      kind: "match",
      left: ["cordon", "prefer-taint", "host-port", "image-there", "room-left"],
      right: ["filter", "score"],
      pairs: {
        cordon: "filter",
        "prefer-taint": "score",
        "host-port": "filter",
        "image-there": "score",
        "room-left": "score",
      },
      misconception: "scheduler/every-node-is-scored",
    },
    {
      id: "two-big-containers",
      claims: ["000-07", "001-74", "002-12"],
      asks: "run",
      asksConfidence: true,
      key: engine("one-pod-one-node"),
      kind: "single",
      options: options(["split", "splits-a-pod"], ["placed", "use-decides"], ["pending"]),
    },
    inForms(
      {
        id: "ports-run-out",
        claims: ["004-49"],
        asks: "run",
        asksConfidence: false,
        key: engine("ports-run-out"),
      },
      [portsRunOut(3), portsRunOut(5), portsRunOut(4)],
    ),
    {
      id: "tolerates-all",
      claims: ["001-49", "001-51"],
      asks: "run",
      asksConfidence: false,
      key: engine("tolerates-all"),
      kind: "predict-run",
      options: options(["runs"], ["waits", "toleration-is-harmless"], ["evicted", "no-schedule-evicts"]),
    },
    {
      id: "cut-off",
      claims: ["002-19", "004-41", "004-42"],
      asks: "run",
      asksConfidence: true,
      key: engine("cut-off"),
      kind: "predict-run",
      options: options(["pending", "calls-the-kubelet"], ["runs"], ["late", "polls"]),
    },
  ],
};
