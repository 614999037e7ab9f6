import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("scheduling-methods");

const FRAMEWORK = "https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/";
const ASSIGN = "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/";
const TENANTS = "https://kubernetes.io/docs/concepts/security/multi-tenancy/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `scheduling-methods-${experiment}` };
}

interface Counted {
  readonly right: number;
  readonly wrong: number;
  readonly belief: string;
}

/** One world of a question that asks for a number. */
function counted(facts: Variant["facts"], { right, wrong, belief }: Counted): Variant {
  return {
    facts: { ...facts, right },
    question: {
      kind: "number",
      unit: "count",
      right,
      tolerance: 0,
      beliefs: [{ value: wrong, misconception: `scheduling-methods/${belief}` }],
    },
  };
}

/** The quiz of chapter 18. Keys from the engine are computed again by `workbook verify`. */
export const schedulingMethodsQuiz: Quiz = {
  chapter: "scheduling-methods",
  items: [
    {
      id: "dynamic",
      claims: ["002-69"],
      asks: "run",
      asksConfidence: true,
      key: engine("dynamic"),
      kind: "predict-run",
      options: options(["moves", "dynamic-by-default"], ["stays"], ["new-pods", "scheduler/looks-after-pods"]),
    },
    {
      id: "foreign-guest",
      claims: ["002-70", "002-71"],
      asks: "run",
      asksConfidence: true,
      key: engine("foreign-guest"),
      kind: "predict-run",
      options: options(["labelled"], ["other", "selector-repels"], ["waits", "selector-repels"]),
    },
    {
      id: "tolerant-guest",
      claims: ["001-51"],
      asks: "run",
      asksConfidence: false,
      key: engine("tolerant-guest"),
      kind: "predict-run",
      options: options(["tainted", "toleration-attracts"], ["waits", "scheduler/taint-is-a-label"], ["other"]),
    },
    {
      id: "label-lost",
      claims: ["002-73", "002-82"],
      asks: "run",
      asksConfidence: true,
      key: engine("label-lost"),
      kind: "predict-run",
      options: options(["moves", "scheduler/moves-pods"], ["evicted", "rules-hold-for-ever"], ["stays"]),
    },
    {
      id: "resize-fits",
      claims: ["002-68"],
      asks: "run",
      asksConfidence: false,
      key: engine("resize-fits"),
      kind: "single",
      options: options(["refused", "requests-are-fixed"], ["grows"], ["restarted", "resize-restarts"]),
    },
    {
      id: "resize-waits",
      claims: ["002-68"],
      asks: "run",
      asksConfidence: false,
      key: engine("resize-waits"),
      kind: "single",
      options: options(["by-itself"], ["forgotten", "deferred-is-refused"], ["moved", "scheduler/moves-pods"]),
    },
    {
      id: "descheduler-places",
      claims: ["002-69", "002-82"],
      asks: "run",
      asksConfidence: true,
      key: engine("descheduler-places"),
      kind: "single",
      options: options(["sleeping", "descheduler-places"], ["nowhere", "victims-wait"], ["busy"]),
    },
    {
      id: "same-priority",
      claims: ["002-76"],
      asks: "run",
      asksConfidence: true,
      key: engine("same-priority"),
      kind: "predict-run",
      options: options(["waits"], ["evicts", "equals-preempt"], ["shares", "scheduler/use-decides"]),
    },
    inForms({ id: "victims", claims: ["002-76"], asks: "run", asksConfidence: false, key: engine("victims") }, [
      counted({ asked: 2 }, { right: 2, wrong: 4, belief: "preemption-clears-the-node" }),
      counted({ asked: 1 }, { right: 1, wrong: 4, belief: "preemption-clears-the-node" }),
      counted({ asked: 3 }, { right: 3, wrong: 4, belief: "preemption-clears-the-node" }),
    ]),
    inForms({ id: "closed-zone", claims: ["002-76"], asks: "run", asksConfidence: true, key: engine("closed-zone") }, [
      counted({ skew: 1 }, { right: 1, wrong: 6, belief: "closed-zones-do-not-count" }),
      counted({ skew: 2 }, { right: 2, wrong: 6, belief: "closed-zones-do-not-count" }),
    ]),
    inForms({ id: "allocatable", claims: ["002-67"], asks: "run", asksConfidence: false, key: engine("allocatable") }, [
      counted({ kept: 1 }, { right: 6, wrong: 8, belief: "capacity-is-for-pods" }),
      counted({ kept: 0.5 }, { right: 7, wrong: 8, belief: "capacity-is-for-pods" }),
      counted({ kept: 1.5 }, { right: 5, wrong: 8, belief: "capacity-is-for-pods" }),
    ]),
    {
      id: "zero-points",
      claims: ["002-75"],
      asks: "run",
      asksConfidence: false,
      key: engine("zero-points"),
      kind: "single",
      options: options(["waits", "score-excludes"], ["placed"], ["default", "plugins-are-uploaded"]),
    },
    {
      id: "how-it-gets-in",
      claims: ["002-75"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: FRAMEWORK },
      kind: "single",
      options: options(["uploaded", "plugins-are-uploaded"], ["each-node", "plugins-are-uploaded"], ["compiled"]),
    },
    {
      id: "which-field",
      claims: ["001-50", "002-72", "002-74"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: ASSIGN },
      kind: "match",
      left: ["not-that-label", "not-beside", "rather-there", "keep-others-out"],
      right: ["preferred", "taint", "not-in", "pod-anti-affinity"],
      pairs: {
        "not-that-label": "not-in",
        "not-beside": "pod-anti-affinity",
        "rather-there": "preferred",
        "keep-others-out": "taint",
      },
      misconception: "scheduling-methods/selector-repels",
    },
    {
      id: "who-isolates",
      claims: ["000-81"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: TENANTS },
      kind: "match",
      left: ["taint", "quota", "network-policy", "runtime-class"],
      right: ["network-plugin", "scheduler", "container-runtime", "api-server"],
      pairs: {
        taint: "scheduler",
        quota: "api-server",
        "network-policy": "network-plugin",
        "runtime-class": "container-runtime",
      },
      misconception: "scheduling-methods/scheduler-isolates",
    },
    {
      id: "apart",
      claims: ["000-81", "002-71"],
      asks: "run",
      asksConfidence: true,
      key: engine("apart"),
      kind: "predict-run",
      options: options(["cut-off", "scheduler-isolates"], ["same-node-only", "scheduler-isolates"], ["reached"]),
    },
  ],
};
