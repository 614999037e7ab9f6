import { inForms } from "../../model/item.ts";
import type { Item, Option, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("ingress-l4");

const SERVICE = "https://kubernetes.io/docs/concepts/services-networking/service/";
const ALB = "https://kubernetes-sigs.github.io/aws-load-balancer-controller/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `balancer-${experiment}` };
}

function under(policy: string, right: string): Variant {
  const all = ["client", "node", "balancer"].map((id): Option => {
    return id === right ? { id, isRight: true } : { id, isRight: false, misconception: "ingress-l4/client-is-seen" };
  });
  return { facts: { policy }, question: { kind: "predict-run", options: all } };
}

function shared(facts: Variant["facts"], right: number, wrong: number): Variant {
  const beliefs = [{ value: wrong, misconception: "ingress-l4/even-per-pod" }];
  return { facts, question: { kind: "number", unit: "count", right, tolerance: 0, beliefs } };
}

/** The quiz of chapter 34. Keys from the engine are computed again by `workbook verify`. */
export const balancerQuiz: Quiz = {
  chapter: "ingress-l4",
  items: [
    {
      id: "no-cloud",
      claims: ["003-133", "004-62"],
      asks: "run",
      asksConfidence: true,
      key: engine("no-cloud"),
      kind: "predict-run",
      options: options(["address", "brings-a-balancer"], ["pending"], ["refused", "brings-a-balancer"]),
    },
    {
      id: "made-again",
      claims: ["003-133"],
      asks: "reason",
      asksConfidence: false,
      key: engine("made-again"),
      kind: "single",
      options: options(["pending"], ["address", "create-again"], ["other-address", "create-again"]),
    },
    inForms({ id: "sender", claims: ["003-141"], asks: "run", asksConfidence: true, key: engine("sender") }, [
      under("Cluster", "node"),
      under("Local", "client"),
    ]),
    {
      id: "reply",
      claims: ["003-139"],
      asks: "reason",
      asksConfidence: true,
      key: engine("reply-to"),
      kind: "single",
      options: options(["balancer", "direct-reply"], ["pod", "one-change"], ["node"]),
    },
    {
      id: "local-without-pod",
      claims: ["003-135", "003-140"],
      asks: "run",
      asksConfidence: false,
      key: engine("local-without-pod"),
      kind: "predict-run",
      options: options(["answered", "every-node-serves"], ["lost"], ["refused", "needs-a-listener"]),
    },
    inForms({ id: "share", claims: ["003-135"], asks: "reason", asksConfidence: true, key: engine("share") }, [
      shared({ first: 2, second: 1, requests: 600 }, 150, 200),
      shared({ first: 3, second: 1, requests: 1200 }, 200, 300),
      shared({ first: 1, second: 3, requests: 800 }, 400, 200),
    ]),
    {
      id: "other-node",
      claims: ["003-145"],
      asks: "run",
      asksConfidence: false,
      key: engine("other-node"),
      kind: "predict-run",
      options: options(["answered"], ["refused", "only-with-a-pod"], ["redirected", "only-with-a-pod"]),
    },
    {
      id: "listener",
      claims: ["000-74", "003-146"],
      asks: "reason",
      asksConfidence: false,
      key: engine("listener"),
      kind: "single",
      options: options(["program", "needs-a-listener"], ["pod", "needs-a-listener"], ["rules"]),
    },
    {
      id: "range",
      claims: ["003-144"],
      asks: "run",
      asksConfidence: false,
      key: engine("range"),
      kind: "single",
      options: options(["443", "any-port"], ["31000"], ["8080", "any-port"]),
    },
    {
      id: "public",
      claims: ["002-02"],
      asks: "reason",
      asksConfidence: true,
      key: engine("address"),
      kind: "single",
      options: options(["port"], ["public", "public-by-itself"], ["name", "public-by-itself"]),
    },
    {
      id: "status",
      claims: ["003-134"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: SERVICE },
      kind: "single",
      options: options(["only-ip", "status-is-the-cloud"], ["node-address", "public-by-itself"], ["either"]),
    },
    {
      id: "targets",
      claims: ["003-135", "003-137"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: ALB },
      kind: "single",
      options: options(["nodes", "every-node-serves"], ["both"], ["services", "brings-a-balancer"]),
    },
  ],
};
