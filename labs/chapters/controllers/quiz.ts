import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("controllers");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `controllers-${experiment}` };
}

/** How many Pods a controller adds to three, which was away while the wish went to one number and then to another. */
function createdAfterReturn(meanwhile: number, wish: number): Variant {
  const right = wish - 3;
  return {
    facts: { meanwhile, wish, created: right },
    question: {
      kind: "number",
      unit: "count",
      right,
      tolerance: 0,
      beliefs: [
        { value: meanwhile - 3, misconception: "controllers/replays-events" },
        { value: 0, misconception: "controllers/events-are-lost-for-good" },
      ],
    },
  };
}

function source(url: string): Item["key"] {
  return { from: "source", url: `https://kubernetes.io/docs/${url}` };
}

/** The quiz of chapter 19. Keys from the engine are computed again by `workbook verify`. */
export const controllersQuiz: Quiz = {
  chapter: "controllers",
  items: [
    {
      id: "desired",
      claims: ["002-80"],
      asks: "reason",
      asksConfidence: true,
      key: source("concepts/architecture/controller/"),
      kind: "single",
      options: options(
        ["controller", "controller-defines-desired"],
        ["user"],
        ["scheduler", "controller-chooses-node"],
      ),
    },
    {
      id: "reaction",
      claims: ["002-78", "002-81"],
      asks: "run",
      asksConfidence: true,
      key: engine("reaction"),
      kind: "predict-run",
      options: options(["at-once"], ["next-period", "polls"], ["kubelet-first", "they-call-each-other"]),
    },
    {
      id: "equal",
      claims: ["002-83", "003-08"],
      asks: "reason",
      asksConfidence: true,
      key: source("concepts/architecture/controller/"),
      kind: "single",
      options: options(["returns", "loop-ends-when-equal"], ["asks-on", "busy-while-nothing-happens"], ["waits"]),
    },
    {
      id: "drift",
      claims: ["002-79", "003-08"],
      asks: "run",
      asksConfidence: false,
      key: engine("drift-afterwards"),
      kind: "predict-run",
      options: options(
        ["repaired"],
        ["first-only", "loop-ends-when-equal"],
        ["not-repaired", "events-are-lost-for-good"],
      ),
    },
    inForms(
      {
        id: "created-after-return",
        claims: ["003-07", "004-54"],
        asks: "run",
        asksConfidence: true,
        key: engine("created-after-return"),
      },
      [createdAfterReturn(6, 4), createdAfterReturn(8, 5), createdAfterReturn(9, 7)],
    ),
    {
      id: "two-managers",
      claims: ["000-10"],
      asks: "recall",
      asksConfidence: false,
      key: source("concepts/architecture/leases/"),
      kind: "single",
      options: options(["both", "one-controller-does-all"], ["lease-holder"], ["by-turns", "polls"]),
    },
    {
      id: "unfitting-node",
      claims: ["002-82"],
      asks: "run",
      asksConfidence: true,
      key: engine("unfitting-node"),
      kind: "predict-run",
      options: options(["moved", "controller-moves-pods"], ["replaced", "controller-chooses-node"], ["stays"]),
    },
    {
      id: "orphan",
      claims: ["002-79", "002-84"],
      asks: "run",
      asksConfidence: false,
      key: engine("orphan"),
      kind: "predict-run",
      options: options(["deleted", "orphan-is-deleted"], ["released"], ["still-owned", "owner-for-life"]),
    },
    {
      id: "stray",
      claims: ["004-54"],
      asks: "run",
      asksConfidence: true,
      key: engine("stray"),
      kind: "single",
      options: options(["one-deleted"], ["four", "strays-do-not-count"], ["refused", "controller-defines-desired"]),
    },
    {
      id: "same-pod",
      claims: ["002-84"],
      asks: "run",
      asksConfidence: false,
      key: engine("same-pod-again"),
      kind: "single",
      options: options(["same", "same-pod-again"], ["new-name"], ["restarted", "controller-writes-status-of-pods"]),
    },
    {
      id: "deployment-alone",
      claims: ["002-18", "003-12"],
      asks: "run",
      asksConfidence: false,
      key: engine("deployment-alone"),
      kind: "predict-run",
      options: options(["pods", "deployment-makes-pods"], ["nothing", "one-controller-does-all"], ["only-a-set"]),
    },
    {
      id: "second-apply",
      claims: ["002-80", "003-10"],
      asks: "run",
      asksConfidence: true,
      key: engine("second-apply"),
      kind: "single",
      options: options(["refused"], ["overwrites", "apply-overwrites"], ["merged", "first-writer-owns"]),
    },
    {
      id: "who-writes",
      claims: ["002-84", "003-09", "003-11"],
      asks: "reason",
      asksConfidence: false,
      key: source("concepts/overview/components/"),
      kind: "match",
      left: ["replicas", "node-name", "pod-status", "replica-set", "pods"],
      right: ["user", "scheduler", "kubelet", "deployment-controller", "replicaset-controller"],
      pairs: {
        replicas: "user",
        "node-name": "scheduler",
        "pod-status": "kubelet",
        "replica-set": "deployment-controller",
        pods: "replicaset-controller",
      },
      misconception: "controllers/deployment-makes-pods",
    },
  ],
};
