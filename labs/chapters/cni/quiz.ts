import type { Item, Question, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("cni");

const CHAPTER = "cni";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `${CHAPTER}-${experiment}` };
}

type Counted = Extract<Question, { readonly kind: "number" }>;

/** A count, and the numbers that beliefs yield. */
function counted(right: number, ...beliefs: readonly (readonly [value: number, belief: string])[]): Counted {
  const wrong = beliefs.map(([value, belief]) => ({ value, misconception: `${CHAPTER}/${belief}` }));
  return { kind: "number", unit: "count", right, tolerance: 0, beliefs: wrong };
}

/** The quiz of chapter 7. Keys from the engine are computed again by `workbook verify`. */
export const cniQuiz: Quiz = {
  chapter: CHAPTER,
  items: [
    {
      id: "own-plugin",
      claims: ["000-54", "004-10"],
      asks: "run",
      asksConfidence: true,
      key: engine("ready-made"),
      kind: "predict-run",
      options: options(["own-plugin", "write-your-own"], ["ready"], ["later", "write-your-own"]),
    },
    {
      id: "operations",
      claims: ["000-55", "003-190"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: "https://github.com/containernetworking/cni/blob/main/SPEC.md" },
      kind: "multiple",
      options: options(["add"], ["resolve", "plugins-do-names"], ["gc"], ["balance", "plugins-do-names"], ["check"]),
    },
    {
      id: "order",
      claims: ["000-56", "002-14"],
      asks: "run",
      asksConfidence: false,
      key: engine("order"),
      kind: "order",
      steps: ["container", "portmap", "bridge", "host-local"],
      before: [
        ["bridge", "host-local"],
        ["host-local", "portmap"],
        ["portmap", "container"],
      ],
      misconception: `${CHAPTER}/plugins-stand-alone`,
    },
    {
      id: "who-assigns",
      claims: ["000-87"],
      asks: "run",
      asksConfidence: true,
      key: engine("who-assigns"),
      kind: "single",
      options: options(["bridge", "bridge-gives-addresses"], ["server", "bridge-gives-addresses"], ["host-local"]),
    },
    {
      id: "who-calls",
      claims: ["003-11"],
      asks: "run",
      asksConfidence: false,
      key: engine("who-calls"),
      kind: "single",
      options: options(["containerd"], ["kubelet", "kubelet-calls"], ["proxy", "kubelet-calls"]),
    },
    {
      id: "first-file",
      claims: ["000-53", "003-59"],
      asks: "run",
      asksConfidence: false,
      key: engine("first-file"),
      kind: "predict-run",
      options: options(["both", "every-file-counts"], ["last", "every-file-counts"], ["first"]),
    },
    {
      id: "broken-file",
      claims: ["000-53"],
      asks: "run",
      asksConfidence: true,
      key: engine("broken-file"),
      kind: "predict-run",
      options: options(["not-ready"], ["next", "next-file-helps"], ["known", "next-file-helps"]),
    },
    {
      id: "next-address",
      claims: ["000-55"],
      asks: "run",
      asksConfidence: false,
      key: engine("next-address"),
      ...counted(5, [3, "first-gap"]),
    },
    {
      id: "pool-size",
      claims: ["000-55"],
      asks: "run",
      asksConfidence: true,
      key: engine("pool-size"),
      ...counted(13, [14, "gateway-is-free"], [16, "gateway-is-free"], [20, "the-limit-is-max-pods"]),
    },
    {
      id: "past-the-node",
      claims: ["000-57"],
      asks: "run",
      asksConfidence: true,
      key: engine("past-the-node"),
      kind: "predict-run",
      options: options(["both", "macvlan-reaches-its-node"], ["other-machine"], ["node", "macvlan-reaches-its-node"]),
    },
    {
      id: "bandwidth",
      claims: ["001-30"],
      asks: "run",
      asksConfidence: false,
      key: engine("bandwidth"),
      kind: "single",
      options: options(
        ["cgroup", "cgroup-limits-bandwidth"],
        ["traffic-control"],
        ["proxy", "cgroup-limits-bandwidth"],
      ),
    },
    {
      id: "names",
      claims: ["003-189", "003-190"],
      asks: "reason",
      asksConfidence: false,
      key: engine("names"),
      kind: "single",
      options: options(["cluster-dns"], ["plugin", "plugins-do-names"], ["kubelet", "plugins-do-names"]),
    },
  ],
};
