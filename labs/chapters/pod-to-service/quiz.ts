import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("pod-to-service");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `service-${experiment}` };
}

const CLEANUP = "https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/conntrack/cleanup.go";

/** The quiz of chapter 31. Keys from the engine are computed again by `workbook verify`. */
export const podToServiceQuiz: Quiz = {
  chapter: "pod-to-service",
  items: [
    {
      id: "arp",
      claims: ["003-94", "003-191"],
      asks: "run",
      asksConfidence: true,
      key: engine("asked-by-arp"),
      kind: "predict-run",
      options: options(["service", "somebody-has-the-address"], ["gateway"], ["pod", "client-sees-the-pod"]),
    },
    {
      id: "log",
      claims: ["003-100", "000-91"],
      asks: "run",
      asksConfidence: false,
      key: engine("sender"),
      kind: "predict-run",
      options: options(["client"], ["service", "service-is-a-machine"], ["node", "service-is-a-machine"]),
    },
    {
      id: "answer",
      claims: ["003-83", "003-101"],
      asks: "run",
      asksConfidence: true,
      key: engine("judged"),
      kind: "single",
      options: options(["rule", "every-packet-is-judged"], ["pod", "translated-late"], ["entry"]),
    },
    {
      id: "memory",
      claims: ["003-96", "003-98"],
      asks: "run",
      asksConfidence: false,
      key: engine("memory"),
      kind: "predict-run",
      options: options(["both", "all-nodes-remember"], ["client-node"], ["pod-node", "translated-late"]),
    },
    {
      id: "one-connection",
      claims: ["003-97", "001-12"],
      asks: "run",
      asksConfidence: true,
      key: engine("kept"),
      kind: "predict-run",
      options: options(["spread", "balances-requests"], ["one-pod"], ["idle", "balances-requests"]),
    },
    {
      id: "six-connections",
      claims: ["003-97"],
      asks: "run",
      asksConfidence: false,
      key: engine("fresh"),
      kind: "predict-run",
      options: options(["several"], ["one", "client-is-remembered"], ["in-turn", "kube-proxy/always-chance"]),
    },
    {
      id: "no-pods",
      claims: ["003-72"],
      asks: "run",
      asksConfidence: true,
      key: engine("empty"),
      kind: "predict-run",
      options: options(["silence", "silence-means-no-pods"], ["unknown", "silence-means-no-pods"], ["refused"]),
    },
    {
      id: "hung",
      claims: ["003-75"],
      asks: "run",
      asksConfidence: true,
      key: engine("hung"),
      kind: "predict-run",
      options: options(["still"], ["removed", "ready-means-well"], ["restarted", "ready-means-well"]),
    },
    {
      id: "last-ending",
      claims: ["002-31"],
      asks: "run",
      asksConfidence: true,
      key: engine("terminating"),
      kind: "predict-run",
      options: options(["refused", "terminating-gets-nothing"], ["still-sent"], ["waits", "terminating-gets-nothing"]),
    },
    {
      id: "made-again",
      claims: ["003-73", "003-69"],
      asks: "run",
      asksConfidence: false,
      key: engine("made-again"),
      kind: "predict-run",
      options: options(["same", "address-is-forever"], ["another"], ["none", "address-is-forever"]),
    },
    {
      id: "rules",
      claims: ["003-81", "003-195"],
      asks: "run",
      asksConfidence: false,
      key: engine("rules"),
      kind: "number",
      unit: "count",
      right: 11,
      tolerance: 0,
      beliefs: [
        { value: 1, misconception: "pod-to-service/one-rule-per-service" },
        { value: 3, misconception: "pod-to-service/one-rule-per-service" },
      ],
    },
    {
      id: "old-udp",
      claims: ["003-197"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: CLEANUP },
      kind: "single",
      options: options(["stays", "every-packet-is-judged"], ["removed"], ["client", "client-sees-the-pod"]),
    },
  ],
};
