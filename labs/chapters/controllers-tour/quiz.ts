import { inForms } from "../../model/item.ts";
import type { Item, NumberBelief, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("controllers-tour");

/** A belief of another chapter is named with its chapter. */
function nameOf(belief: string): string {
  return belief.includes("/") ? belief : `controllers-tour/${belief}`;
}

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `tour-${experiment}` };
}

function source(url: string): Item["key"] {
  return { from: "source", url: `https://kubernetes.io/docs/${url}` };
}

/** A number that follows from the facts, and those that beliefs make of them. */
function counted(
  facts: Variant["facts"],
  right: number,
  ...beliefs: readonly (readonly [value: number, belief: string])[]
): Variant {
  const wrong = beliefs.map(([value, belief]): NumberBelief => ({ value, misconception: nameOf(belief) }));
  return {
    facts: { ...facts, right },
    question: { kind: "number", unit: "count", right, tolerance: 0, beliefs: wrong },
  };
}

const ROUNDING = "surge-and-unavailable-round-alike";

/** The quiz of chapter 20. Keys from the engine are computed again by `workbook verify`. */
export const controllersTourQuiz: Quiz = {
  chapter: "controllers-tour",
  items: [
    {
      id: "what-rolls-out",
      claims: ["004-58"],
      asks: "run",
      asksConfidence: true,
      key: engine("what-rolls-out"),
      kind: "predict-run",
      options: options(["replicas", "every-change-rolls-out"], ["strategy", "every-change-rolls-out"], ["image"]),
    },
    inForms({ id: "most", claims: ["004-59"], asks: "run", asksConfidence: true, key: engine("most-in-rollout") }, [
      counted({ replicas: 10 }, 13, [12, ROUNDING]),
      counted({ replicas: 6 }, 8, [7, ROUNDING]),
      counted({ replicas: 7 }, 9, [8, ROUNDING]),
    ]),
    inForms(
      {
        id: "fewest",
        claims: ["001-14", "004-59"],
        asks: "run",
        asksConfidence: false,
        key: engine("fewest-in-rollout"),
      },
      [
        counted({ replicas: 10 }, 8, [7, ROUNDING]),
        counted({ replicas: 6 }, 5, [4, ROUNDING]),
        counted({ replicas: 7 }, 6, [5, ROUNDING]),
      ],
    ),
    {
      id: "scaled-set",
      claims: ["004-57"],
      asks: "run",
      asksConfidence: true,
      key: engine("scaled-set"),
      kind: "predict-run",
      options: options(["stays", "deployment-counts-pods"], ["put-back"], ["rolls", "every-change-rolls-out"]),
    },
    {
      id: "bare-pod",
      claims: ["000-49", "004-53"],
      asks: "run",
      asksConfidence: false,
      key: engine("bare-pod"),
      kind: "single",
      options: options(
        ["gone"],
        ["again", "replication-controller-is-current"],
        ["restarted", "controllers/same-pod-again"],
      ),
    },
    {
      id: "who-places",
      claims: ["004-56"],
      asks: "run",
      asksConfidence: true,
      key: engine("who-places-daemons"),
      kind: "single",
      options: options(
        ["controller", "daemon-sets-place-their-pods"],
        ["kubelet", "daemon-sets-place-their-pods"],
        ["scheduler"],
      ),
    },
    inForms(
      { id: "pods-of-a-job", claims: ["004-56"], asks: "run", asksConfidence: false, key: engine("pods-of-a-job") },
      [
        counted({ limit: 2 }, 3, [2, "backoff-limit-counts-pods"]),
        counted({ limit: 4 }, 5, [4, "backoff-limit-counts-pods"]),
        counted({ limit: 3 }, 4, [3, "backoff-limit-counts-pods"]),
      ],
    ),
    {
      id: "claims-stay",
      claims: ["004-60"],
      asks: "run",
      asksConfidence: true,
      key: engine("claims-after-deletion"),
      kind: "predict-run",
      options: options(["stays"], ["deleted", "claims-go-with-the-set"], ["released", "owners-take-all-with-them"]),
    },
    {
      id: "load-balancer",
      claims: ["004-62"],
      asks: "run",
      asksConfidence: false,
      key: engine("load-balancer"),
      kind: "predict-run",
      options: options(
        ["address", "every-cluster-has-load-balancers"],
        ["pending"],
        ["refused", "every-cluster-has-load-balancers"],
      ),
    },
    {
      id: "endpoints",
      claims: ["004-63", "004-64"],
      asks: "run",
      asksConfidence: false,
      key: engine("endpoints-today"),
      kind: "predict-output",
      options: options(
        ["silent", "endpoints-is-the-list"],
        ["warning"],
        ["refused", "service-controller-writes-endpoints"],
      ),
    },
    {
      id: "unknown-finalizer",
      claims: ["004-65"],
      asks: "run",
      asksConfidence: true,
      key: engine("unknown-finalizer"),
      kind: "predict-run",
      options: options(["waits"], ["gone", "terminating-means-working"], ["refused", "finalizers-are-bureaucracy"]),
    },
    inForms({ id: "volume", claims: ["004-66"], asks: "run", asksConfidence: true, key: engine("volume-for") }, [
      counted({ asked: 8 }, 20, [100, "largest-volume"], [8, "volumes-are-cut-to-size"]),
      counted({ asked: 3 }, 5, [100, "largest-volume"], [3, "volumes-are-cut-to-size"]),
      counted({ asked: 12 }, 20, [100, "largest-volume"], [12, "volumes-are-cut-to-size"]),
    ]),
    {
      id: "orphans",
      claims: ["002-84"],
      asks: "run",
      asksConfidence: false,
      key: engine("orphans"),
      kind: "single",
      options: options(["deleted", "owners-take-all-with-them"], ["stopped", "terminating-means-working"], ["run-on"]),
    },
    {
      id: "waiting-claim",
      claims: ["004-66"],
      asks: "reason",
      asksConfidence: false,
      key: engine("waiting-claim"),
      kind: "single",
      options: options(
        ["for-ever", "claims-bind-at-once"],
        ["for-a-pod"],
        ["for-the-scheduler", "scheduler-binds-volumes"],
      ),
    },
    {
      id: "who-writes",
      claims: ["002-84", "004-56", "004-60"],
      asks: "reason",
      asksConfidence: false,
      key: source("concepts/workloads/controllers/"),
      kind: "match",
      left: ["deployment", "cron-job", "stateful-set", "service", "node"],
      right: ["replicasets", "jobs", "claims", "slices", "taints"],
      pairs: {
        deployment: "replicasets",
        "cron-job": "jobs",
        "stateful-set": "claims",
        service: "slices",
        node: "taints",
      },
      misconception: "controllers-tour/deployment-counts-pods",
    },
  ],
};
