import type { Item, Question, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("pod-to-pod-same-node");

const CHAPTER = "pod-to-pod-same-node";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `same-node-${experiment}` };
}

type Counted = Extract<Question, { readonly kind: "number" }>;

/** A count, and the number that a belief yields. */
function counted(right: number, value: number, belief: string): Counted {
  const beliefs = [{ value, misconception: `${CHAPTER}/${belief}` }];
  return { kind: "number", unit: "count", right, tolerance: 0, beliefs };
}

/** The quiz of chapter 29. Keys from the engine are computed again by `workbook verify`. */
export const podToPodSameNodeQuiz: Quiz = {
  chapter: CHAPTER,
  items: [
    {
      id: "path",
      claims: ["003-37", "003-46", "003-48"],
      asks: "run",
      asksConfidence: false,
      key: engine("path"),
      kind: "order",
      steps: ["bridge", "eth0-b", "port-a", "eth0-a", "port-b"],
      before: [
        ["eth0-a", "port-a"],
        ["port-a", "bridge"],
        ["bridge", "port-b"],
        ["port-b", "eth0-b"],
      ],
      misconception: `${CHAPTER}/bridge-is-a-stop`,
    },
    {
      id: "who-answers",
      claims: ["003-43", "003-47"],
      asks: "run",
      asksConfidence: true,
      key: engine("who-answers"),
      kind: "single",
      options: options(["bridge", "bridge-answers-arp"], ["pod"], ["node", "bridge-answers-arp"]),
    },
    {
      id: "learned",
      claims: ["003-41", "003-184"],
      asks: "run",
      asksConfidence: true,
      key: engine("learned"),
      kind: "single",
      options: options(["receiver", "learns-destination"], ["both", "learns-destination"], ["sender"]),
    },
    {
      id: "new-card",
      claims: ["003-45"],
      asks: "run",
      asksConfidence: true,
      key: engine("new-card"),
      ...counted(2, 1, "table-of-addresses"),
    },
    {
      id: "second-ping",
      claims: ["003-44"],
      asks: "run",
      asksConfidence: false,
      key: engine("second-ping"),
      kind: "predict-run",
      options: options(["flooded", "always-flooded"], ["nothing"], ["answers", "always-flooded"]),
    },
    {
      id: "same-side",
      claims: ["003-42"],
      asks: "run",
      asksConfidence: true,
      key: engine("same-side"),
      kind: "single",
      options: options(["filtered"], ["forwarded", "sends-back"], ["flooded", "always-flooded"]),
    },
    {
      id: "ttl",
      claims: ["003-40", "003-183"],
      asks: "run",
      asksConfidence: false,
      key: engine("ttl"),
      ...counted(64, 63, "bridge-is-a-stop"),
    },
    {
      id: "single",
      claims: ["003-36", "003-181"],
      asks: "run",
      asksConfidence: false,
      key: engine("single"),
      ...counted(2, 1, "one-end-is-enough"),
    },
    {
      id: "one-end-down",
      claims: ["003-37", "003-182"],
      asks: "run",
      asksConfidence: true,
      key: engine("one-end-down"),
      kind: "predict-run",
      options: options(["answered", "one-end-is-enough"], ["one-way", "one-end-is-enough"], ["silent"]),
    },
    {
      id: "no-address",
      claims: ["003-40"],
      asks: "run",
      asksConfidence: true,
      key: engine("no-address"),
      kind: "predict-run",
      options: options(["silent", "bridge-needs-an-address"], ["answered"], ["refused", "bridge-needs-an-address"]),
    },
    {
      id: "routed",
      claims: ["003-35", "003-39"],
      asks: "run",
      asksConfidence: false,
      key: engine("routed"),
      kind: "single",
      options: options(["answered"], ["silent", "always-a-bridge"], ["outside", "always-a-bridge"]),
    },
    {
      id: "pods-max",
      claims: ["003-38"],
      asks: "run",
      asksConfidence: false,
      key: engine("pods-max"),
      ...counted(110, 254, "as-many-as-addresses"),
    },
  ],
};
