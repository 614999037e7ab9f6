import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("egress");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `egress-${experiment}` };
}

/** The quiz of chapter 33. Keys from the engine are computed again by `workbook verify`. */
export const egressQuiz: Quiz = {
  chapter: "egress",
  items: [
    {
      id: "seen-as",
      claims: ["003-122", "003-130"],
      asks: "run",
      asksConfidence: true,
      key: engine("seen-as"),
      kind: "predict-run",
      options: options(["pod", "pods-are-seen"], ["node", "one-translation"], ["public"]),
    },
    {
      id: "hook",
      claims: ["003-129", "003-175"],
      asks: "run",
      asksConfidence: false,
      key: engine("hook"),
      kind: "predict-run",
      options: options(["prerouting", "source-before-routing"], ["postrouting"], ["forward", "source-before-routing"]),
    },
    {
      id: "author",
      claims: ["003-124"],
      asks: "run",
      asksConfidence: true,
      key: engine("author"),
      kind: "single",
      options: options(["plugin"], ["kube-proxy", "proxy-does-egress"], ["api-server", "proxy-does-egress"]),
    },
    {
      id: "without-rule",
      claims: ["003-123", "003-128"],
      asks: "run",
      asksConfidence: true,
      key: engine("untranslated"),
      kind: "predict-run",
      options: options(["answered", "gateway-knows-pods"], ["gateway"], ["partner", "gateway-knows-pods"]),
    },
    {
      id: "way-back",
      claims: ["003-131"],
      asks: "run",
      asksConfidence: false,
      key: engine("way-back"),
      kind: "single",
      options: options(["rule", "answers-need-a-rule"], ["partner", "pods-are-seen"], ["entry"]),
    },
    {
      id: "private-node",
      claims: ["003-120", "003-119"],
      asks: "run",
      asksConfidence: true,
      key: engine("private-node"),
      kind: "predict-run",
      options: options(["nat-gateway"], ["internet-gateway", "gateway-is-enough"], ["ingress", "gateway-is-enough"]),
    },
    {
      id: "three-nodes",
      claims: ["003-122"],
      asks: "run",
      asksConfidence: false,
      key: engine("addresses"),
      kind: "number",
      unit: "count",
      right: 3,
      tolerance: 0,
      beliefs: [{ value: 1, misconception: "egress/cluster-has-one-address" }],
    },
    {
      id: "closed-door",
      claims: ["003-117"],
      asks: "run",
      asksConfidence: true,
      key: engine("answers-get-in"),
      kind: "predict-run",
      options: options(
        ["silence", "answers-need-an-open-door"],
        ["answered"],
        ["refused", "answers-need-an-open-door"],
      ),
    },
    {
      id: "between-pods",
      claims: ["000-88"],
      asks: "run",
      asksConfidence: false,
      key: engine("between-pods"),
      kind: "predict-run",
      options: options(["pod"], ["node", "one-translation"], ["public", "one-translation"]),
    },
    {
      id: "destroys",
      claims: ["003-127"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: "https://man7.org/linux/man-pages/man8/iptables.8.html" },
      kind: "single",
      options: options(["dropped", "gateway-knows-pods"], ["rewritten"], ["sent-twice", "gateway-knows-pods"]),
    },
  ],
};
