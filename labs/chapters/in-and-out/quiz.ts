import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("in-and-out");

const EXTERNAL_DNS = "https://github.com/kubernetes-sigs/external-dns";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `in-and-out-${experiment}` };
}

/** The quiz of chapter 36. Keys from the engine are computed again by `workbook verify`. */
export const inAndOutQuiz: Quiz = {
  chapter: "in-and-out",
  items: [
    {
      id: "cluster-ip",
      claims: ["000-73", "002-02"],
      asks: "run",
      asksConfidence: true,
      key: engine("cluster-ip"),
      kind: "predict-run",
      options: options(["answer", "cluster-ip-is-routed"], ["silence"], ["refused", "cluster-ip-is-routed"]),
    },
    {
      id: "node-port",
      claims: ["002-01", "002-02"],
      asks: "run",
      asksConfidence: true,
      key: engine("node-port"),
      kind: "predict-run",
      options: options(["office"], ["everybody", "node-port-is-public"], ["nobody", "cluster-ip-is-routed"]),
    },
    {
      id: "own-protocol",
      claims: ["002-03"],
      asks: "run",
      asksConfidence: false,
      key: engine("own-protocol"),
      kind: "predict-run",
      options: options(["works", "ingress-for-everything"], ["slow", "ingress-for-everything"], ["fails"]),
    },
    {
      id: "no-controller",
      claims: ["002-03"],
      asks: "run",
      asksConfidence: false,
      key: engine("no-controller"),
      kind: "predict-run",
      options: options(
        ["refused", "ingress-without-controller"],
        ["no-address"],
        ["address", "ingress-without-controller"],
      ),
    },
    {
      id: "first-policy",
      claims: ["002-05"],
      asks: "run",
      asksConfidence: true,
      key: engine("first-policy"),
      kind: "predict-run",
      options: options(["closes"], ["opens", "policy-opens-doors"], ["same", "policy-opens-doors"]),
    },
    {
      id: "closed-controller",
      claims: ["002-05"],
      asks: "run",
      asksConfidence: true,
      key: engine("closed-controller"),
      kind: "predict-run",
      options: options(["200", "controller-is-above-policies"], ["404", "controller-is-above-policies"], ["502"]),
    },
    {
      id: "way-out",
      claims: ["002-08"],
      asks: "run",
      asksConfidence: true,
      key: engine("way-out"),
      kind: "predict-run",
      options: options(
        ["silence", "policy-closes-both-ways"],
        ["answer"],
        ["question-only", "policy-closes-both-ways"],
      ),
    },
    {
      id: "forward",
      claims: ["002-07"],
      asks: "run",
      asksConfidence: false,
      key: engine("forward"),
      kind: "predict-run",
      options: options(["service", "every-look-needs-a-service"], ["nothing"], ["port", "every-look-needs-a-service"]),
    },
    {
      id: "tls",
      claims: ["002-04"],
      asks: "run",
      asksConfidence: false,
      key: engine("tls"),
      kind: "single",
      options: options(
        ["controller"],
        ["app", "app-holds-the-certificate"],
        ["api-server", "app-holds-the-certificate"],
      ),
    },
    {
      id: "published",
      claims: ["002-06"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: EXTERNAL_DNS },
      kind: "single",
      options: options(["opens", "cluster-ip-is-routed"], ["refuses", "cluster-ip-is-routed"], ["useless"]),
    },
  ],
};
