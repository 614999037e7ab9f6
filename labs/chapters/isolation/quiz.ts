import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("isolation");

const ORIGINAL = "https://blog.csdn.net/huakai_sun/article/details/82378856";
const RUNTIME_CLASS = "https://kubernetes.io/docs/concepts/containers/runtime-class/";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `isolation-${experiment}` };
}

/** The quiz of chapter 9. Keys from the engine are computed again by `workbook verify`. */
export const isolationQuiz: Quiz = {
  chapter: "isolation",
  items: [
    {
      id: "two-namespaces",
      claims: ["001-10", "002-05"],
      asks: "run",
      asksConfidence: true,
      key: engine("without-policy"),
      kind: "predict-run",
      options: options(["no", "namespace-is-a-network"], ["yes"], ["same-node", "namespace-is-a-network"]),
    },
    {
      id: "ignored",
      claims: ["002-05"],
      asks: "run",
      asksConfidence: true,
      key: engine("ignored"),
      kind: "predict-run",
      options: options(
        ["nothing"],
        ["refused", "api-server-filters-packets"],
        ["closed", "api-server-filters-packets"],
      ),
    },
    {
      id: "two-policies",
      claims: ["002-05"],
      asks: "run",
      asksConfidence: true,
      key: engine("two-policies"),
      kind: "predict-run",
      options: options(["closed", "policies-forbid"], ["newest", "policies-forbid"], ["open"]),
    },
    {
      id: "no-way-out",
      claims: ["002-05"],
      asks: "run",
      asksConfidence: false,
      key: engine("no-way-out"),
      kind: "predict-run",
      options: options(["reached", "names-need-no-way"], ["no-name"], ["nothing", "policies-forbid"]),
    },
    {
      id: "plain-pod",
      claims: ["001-16"],
      asks: "run",
      asksConfidence: true,
      key: engine("plain-pod"),
      kind: "predict-run",
      options: options(["refused"], ["starts", "quota-is-only-a-sum"], ["waits", "scheduler-isolates"]),
    },
    {
      id: "shared-role",
      claims: ["001-10"],
      asks: "run",
      asksConfidence: false,
      key: engine("shared-role"),
      kind: "predict-run",
      options: options(["keeps", "everything-has-a-namespace"], ["loses"], ["copy", "everything-has-a-namespace"]),
    },
    {
      id: "selector",
      claims: ["002-71"],
      asks: "run",
      asksConfidence: false,
      key: engine("selector"),
      kind: "predict-run",
      options: options(["waits", "selector-keeps-others-away"], ["evicts", "selector-keeps-others-away"], ["runs"]),
    },
    {
      id: "scheduler",
      claims: ["000-81"],
      asks: "reason",
      asksConfidence: true,
      key: { from: "source", url: "https://kubernetes.io/docs/concepts/security/multi-tenancy/" },
      kind: "single",
      options: options(["nodes"], ["all", "scheduler-isolates"], ["quotas", "scheduler-isolates"]),
    },
    {
      id: "exploit",
      claims: ["001-22"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: RUNTIME_CLASS },
      kind: "single",
      options: options(
        ["limits", "containers/container-is-a-machine"],
        ["sandbox"],
        ["namespace", "containers/container-is-a-machine"],
      ),
    },
    {
      id: "official",
      claims: ["000-80"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: ORIGINAL },
      kind: "single",
      options: options(["documentation", "one-list-of-levels"], ["api", "one-list-of-levels"], ["ours"]),
    },
  ],
};
