import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("failure-detection");

function engine(run: string): Item["key"] {
  return { from: "engine", experiment: `failure-${run}` };
}

/** The quiz of chapter 25. Keys from the engine are computed again by `workbook verify`. */
export const failureDetectionQuiz: Quiz = {
  chapter: "failure-detection",
  items: [
    {
      id: "after-loss",
      claims: ["002-60", "001-59"],
      asks: "run",
      asksConfidence: true,
      key: engine("after-loss"),
      kind: "predict-run",
      options: options(["moved", "containers-move"], ["new"], ["lost", "all-kinds-alike"]),
    },
    {
      id: "bare",
      claims: ["002-60"],
      asks: "run",
      asksConfidence: true,
      key: engine("bare"),
      kind: "predict-run",
      options: options(["lost"], ["new", "containers-move"], ["later", "back-means-anew"]),
    },
    {
      id: "twenty-seconds",
      claims: ["002-59"],
      asks: "run",
      asksConfidence: false,
      key: engine("after-twenty-seconds"),
      kind: "predict-run",
      options: options(["not-ready", "noticed-at-once"], ["gone", "silent-means-dead"], ["ready"]),
    },
    {
      id: "two-minutes",
      claims: ["002-60"],
      asks: "run",
      asksConfidence: true,
      key: engine("after-two-minutes"),
      kind: "predict-run",
      options: options(["waits"], ["replaced", "replaced-when-noticed"], ["moved", "containers-move"]),
    },
    {
      id: "kubelet-stopped",
      claims: ["002-59", "002-62"],
      asks: "run",
      asksConfidence: true,
      key: engine("kubelet-stopped"),
      kind: "predict-run",
      options: options(["stopped", "silent-means-dead"], ["runs"], ["restarted", "containers-move"]),
    },
    {
      id: "stateful-set",
      claims: ["002-60"],
      asks: "run",
      asksConfidence: false,
      key: engine("stateful-set"),
      kind: "single",
      options: options(["replaced", "all-kinds-alike"], ["twice", "eviction-knows-no-doubt"], ["waits"]),
    },
    {
      id: "everybody-silent",
      claims: ["002-63"],
      asks: "run",
      asksConfidence: true,
      key: engine("everybody-silent"),
      kind: "predict-run",
      options: options(["kept"], ["evicted", "eviction-knows-no-doubt"], ["half", "replaced-when-noticed"]),
    },
    {
      id: "patience",
      claims: ["002-60"],
      asks: "run",
      asksConfidence: false,
      key: engine("patience"),
      facts: { tolerationSeconds: 60 },
      kind: "number",
      unit: "s",
      right: 110,
      tolerance: 15,
      beliefs: [
        { value: 60, misconception: "failure-detection/noticed-at-once" },
        { value: 50, misconception: "failure-detection/replaced-when-noticed" },
      ],
    },
    {
      id: "back-in-time",
      claims: ["002-60"],
      asks: "run",
      asksConfidence: false,
      key: engine("back-in-time"),
      facts: { awaySeconds: 120 },
      kind: "single",
      options: options(["new", "back-means-anew"], ["same"], ["both", "silent-means-dead"]),
    },
    {
      id: "health",
      claims: ["002-62", "002-65"],
      asks: "run",
      asksConfidence: true,
      key: engine("kubelet-says-ok"),
      kind: "single",
      options: options(["ill", "one-health"], ["silent", "silent-means-dead"], ["well"]),
    },
    {
      id: "kubeadm",
      claims: ["002-61", "002-64", "002-66"],
      asks: "run",
      asksConfidence: false,
      key: engine("kubeadm-node"),
      kind: "predict-output",
      options: options(["unknown"], ["checks", "kubeadm-watches"], ["asks", "one-health"]),
    },
    {
      id: "faster",
      claims: ["002-61"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/" },
      kind: "single",
      options: options(["command", "kubeadm-watches"], ["toleration"], ["probe", "one-health"]),
    },
  ],
};
