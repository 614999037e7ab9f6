import { inForms } from "../../model/item.ts";
import type { Item, Option, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("ingress-l7");

const INGRESS = "https://kubernetes.io/docs/concepts/services-networking/ingress/";
const RETIREMENT = "https://kubernetes.io/blog/2025/11/11/ingress-nginx-retirement/";
const ALB = "https://kubernetes-sigs.github.io/aws-load-balancer-controller/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `ingress-${experiment}` };
}

function asked(path: string, right: string): Variant {
  const all = ["foo", "rest", "nobody"].map((id): Option => {
    return id === right ? { id, isRight: true } : { id, isRight: false, misconception: "ingress-l7/prefix-is-text" };
  });
  return { facts: { path }, question: { kind: "predict-run", options: all } };
}

function counted(facts: Variant["facts"], right: number, wrong: number, belief: string): Variant {
  const beliefs = [{ value: wrong, misconception: `ingress-l7/${belief}` }];
  return { facts, question: { kind: "number", unit: "count", right, tolerance: 0, beliefs } };
}

/** The quiz of chapter 35. Keys from the engine are computed again by `workbook verify`. */
export const ingressQuiz: Quiz = {
  chapter: "ingress-l7",
  items: [
    {
      id: "no-controller",
      claims: ["000-79", "004-08"],
      asks: "run",
      asksConfidence: true,
      key: engine("no-controller"),
      kind: "predict-run",
      options: options(["refused", "object-is-enough"], ["nothing"], ["reached", "object-is-enough"]),
    },
    {
      id: "node-port",
      claims: ["003-148"],
      asks: "run",
      asksConfidence: true,
      key: engine("node-port"),
      kind: "predict-run",
      options: options(["reached"], ["refused", "opens-node-ports"], ["redirected", "opens-node-ports"]),
    },
    {
      id: "no-class",
      claims: ["003-150"],
      asks: "run",
      asksConfidence: false,
      key: engine("no-class"),
      kind: "predict-run",
      options: options(["nobody"], ["both", "object-is-enough"], ["older", "first-rule-wins"]),
    },
    {
      id: "cluster-ip",
      claims: ["003-143", "003-151"],
      asks: "run",
      asksConfidence: false,
      key: engine("cluster-ip"),
      kind: "single",
      options: options(["node-port", "always-node-port"], ["balancer", "always-node-port"], ["works"]),
    },
    inForms(
      { id: "prefix", claims: ["003-157", "003-161"], asks: "run", asksConfidence: true, key: engine("prefix") },
      [asked("/foobar", "rest"), asked("/foo/bar", "foo"), asked("/Foo", "rest")],
    ),
    {
      id: "star",
      claims: ["003-161"],
      asks: "run",
      asksConfidence: false,
      key: engine("star"),
      kind: "predict-run",
      options: options(["partners", "star-is-everything"], ["nobody"], ["first-label", "star-is-everything"]),
    },
    inForms({ id: "status", claims: ["003-142"], asks: "run", asksConfidence: true, key: engine("status") }, [
      counted({ fault: "no Pod is ready" }, 503, 502, "error-is-an-error"),
      counted(
        { fault: "the Service names a port on which the program does not listen" },
        502,
        503,
        "error-is-an-error",
      ),
      counted({ fault: "no rule has this host" }, 404, 503, "error-is-an-error"),
    ]),
    {
      id: "forged",
      claims: ["003-162"],
      asks: "run",
      asksConfidence: true,
      key: engine("forged"),
      kind: "single",
      options: options(["first", "header-is-the-visitor"], ["sender", "one-connection"], ["last"]),
    },
    {
      id: "sender",
      claims: ["003-158", "003-159"],
      asks: "run",
      asksConfidence: false,
      key: engine("sender"),
      kind: "predict-run",
      options: options(["proxy"], ["visitor", "one-connection"], ["service", "always-node-port"]),
    },
    inForms({ id: "groups", claims: ["003-155"], asks: "reason", asksConfidence: false, key: engine("groups") }, [
      counted({ paths: 5, services: 3 }, 3, 5, "group-per-path"),
      counted({ paths: 8, services: 2 }, 2, 8, "group-per-path"),
      counted({ paths: 6, services: 4 }, 4, 6, "group-per-path"),
    ]),
    {
      id: "missing-service",
      claims: ["003-132"],
      asks: "run",
      asksConfidence: true,
      key: engine("missing-service"),
      kind: "single",
      options: options(["refused", "object-is-enough"], ["told"], ["other", "first-rule-wins"]),
    },
    {
      id: "protocol",
      claims: ["002-03", "003-132"],
      asks: "reason",
      asksConfidence: false,
      key: engine("protocol"),
      kind: "single",
      options: options(["works", "any-protocol"], ["fails"], ["with-tls", "any-protocol"]),
    },
    {
      id: "state",
      claims: ["000-79"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: INGRESS },
      kind: "single",
      options: options(["removed", "object-is-enough"], ["growing", "any-protocol"], ["frozen"]),
    },
    {
      id: "retired",
      claims: ["000-79", "004-08"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: RETIREMENT },
      kind: "single",
      options: options(["default", "object-is-enough"], ["retired"], ["renamed", "object-is-enough"]),
    },
    {
      id: "alb",
      claims: ["003-152"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: ALB },
      kind: "single",
      options: options(
        ["aws-controller"],
        ["alb-controller", "rule-stands-alone"],
        ["cloud-manager", "object-is-enough"],
      ),
    },
  ],
};
