import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("autoscaling");

function engine(run: string): Item["key"] {
  return { from: "engine", experiment: `autoscaling-${run}` };
}

const AUTOSCALING = "https://kubernetes.io/docs/concepts/workloads/autoscaling/";

/** Three Pods at a target of 50 %: how many an HPA wants. */
function sized(uses: number, right: number): Variant {
  const beliefs = [{ value: right - 1, misconception: "autoscaling/rounds-down" }];
  return { facts: { uses }, question: { kind: "number", unit: "count", right, tolerance: 0, beliefs } };
}

/** The quiz of chapter 27. Keys from the engine are computed again by `workbook verify`. */
export const autoscalingQuiz: Quiz = {
  chapter: "autoscaling",
  items: [
    inForms({ id: "how-many", claims: ["002-37"], asks: "run", asksConfidence: true, key: engine("sized") }, [
      sized(70, 5),
      sized(90, 6),
      sized(60, 4),
    ]),
    {
      id: "load-gone",
      claims: ["000-05"],
      asks: "run",
      asksConfidence: true,
      key: engine("shrinks"),
      kind: "predict-run",
      options: options(["at-once", "shrinks-at-once"], ["later"], ["gradually", "every-change-counts"]),
    },
    {
      id: "no-requests",
      claims: ["002-37"],
      asks: "run",
      asksConfidence: false,
      key: engine("without-requests"),
      kind: "predict-run",
      options: options(["stays"], ["grows", "use-alone-counts"], ["shrinks", "share-of-limits"]),
    },
    {
      id: "who-measures",
      claims: ["004-09"],
      asks: "run",
      asksConfidence: false,
      key: engine("without-metrics-server"),
      kind: "predict-output",
      options: options(["known", "kubelets-tell-the-hpa"], ["zero", "kubelets-tell-the-hpa"], ["unknown"]),
    },
    {
      id: "daemon-set",
      claims: ["002-37", "002-38"],
      asks: "run",
      asksConfidence: false,
      key: engine("daemon-set"),
      kind: "single",
      options: options(["scaled", "scales-anything"], ["refused"], ["busy-nodes", "scales-anything"]),
    },
    {
      id: "full-node",
      claims: ["002-46", "001-15"],
      asks: "run",
      asksConfidence: true,
      key: engine("full-node"),
      kind: "predict-run",
      options: options(["wait"], ["run", "always-enough"], ["squeezed", "every-scaler-changes-all"]),
    },
    {
      id: "hot-nodes",
      claims: ["002-41"],
      asks: "run",
      asksConfidence: true,
      key: engine("busy-nodes"),
      kind: "predict-run",
      options: options(["one-more", "nodes-follow-use"], ["moved", "any-pod-can-move"], ["same"]),
    },
    {
      id: "too-large",
      claims: ["002-42"],
      asks: "run",
      asksConfidence: false,
      key: engine("too-large"),
      kind: "single",
      options: options(["machine", "any-machine-will-come"], ["waits"], ["larger", "any-machine-will-come"]),
    },
    {
      id: "queue",
      claims: ["002-44"],
      asks: "run",
      asksConfidence: false,
      key: engine("average-value"),
      kind: "number",
      unit: "count",
      right: 4,
      tolerance: 0,
      beliefs: [
        { value: 1, misconception: "autoscaling/cpu-shows-all-work" },
        { value: 40, misconception: "autoscaling/value-is-per-pod" },
      ],
    },
    {
      id: "advice",
      claims: ["002-39", "002-40"],
      asks: "run",
      asksConfidence: true,
      key: engine("vpa-off"),
      kind: "predict-run",
      options: options(["nothing"], ["requests", "scalers-help-each-other"], ["replicas", "every-scaler-changes-all"]),
    },
    {
      id: "fresh-cluster",
      claims: ["002-39"],
      asks: "run",
      asksConfidence: false,
      key: engine("without-vpa"),
      kind: "predict-output",
      options: options(["none", "vpa-is-built-in"], ["system", "vpa-is-built-in"], ["no-such-type"]),
    },
    {
      id: "which-number",
      claims: ["002-45"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: AUTOSCALING },
      kind: "match",
      left: ["hpa", "vpa", "cluster"],
      right: ["nodes", "replicas", "requests"],
      pairs: { hpa: "replicas", vpa: "requests", cluster: "nodes" },
      misconception: "autoscaling/every-scaler-changes-all",
    },
    {
      id: "abbreviation",
      claims: ["002-43"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: "https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/" },
      kind: "single",
      options: options(["custom", "ca-is-custom-metrics"], ["cluster"], ["container", "every-scaler-changes-all"]),
    },
  ],
};
