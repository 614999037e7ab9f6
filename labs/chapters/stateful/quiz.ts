import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("stateful");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `stateful-${experiment}` };
}

/** How many addresses connections are spread over. */
function behind(listed: number, pods: number): Variant {
  const right = listed + pods;
  return {
    facts: { listed, pods, right },
    question: {
      kind: "number",
      unit: "count",
      right,
      tolerance: 0,
      beliefs: [{ value: pods, misconception: "stateful/selector-clears-the-list" }],
    },
  };
}

/** The quiz of chapter 15. Keys from the engine are computed again by `workbook verify`. */
export const statefulQuiz: Quiz = {
  chapter: "stateful",
  items: [
    {
      id: "data-after-deletion",
      claims: ["001-66", "001-67"],
      asks: "run",
      asksConfidence: true,
      key: engine("data-after-deletion"),
      kind: "predict-run",
      options: options(["there"], ["empty", "data-belongs-outside"], ["refused", "data-belongs-outside"]),
    },
    {
      id: "empty-dir",
      claims: ["001-66"],
      asks: "run",
      asksConfidence: true,
      key: engine("empty-dir-after-deletion"),
      kind: "predict-run",
      options: options(["there", "empty-dir-keeps-data"], ["same-node", "empty-dir-keeps-data"], ["empty"]),
    },
    {
      id: "balanced-inside",
      claims: ["001-68"],
      asks: "run",
      asksConfidence: false,
      key: engine("balanced-inside"),
      kind: "single",
      options: options(["nobody", "balancers-stand-outside"], ["both"], ["one", "balancers-stand-outside"]),
    },
    {
      id: "alias",
      claims: ["001-71"],
      asks: "run",
      asksConfidence: false,
      key: engine("alias-of-a-name"),
      kind: "predict-output",
      options: options(["address", "external-name-forwards"], ["name"], ["cluster-ip", "external-name-forwards"]),
    },
    {
      id: "alias-of-an-address",
      claims: ["001-71"],
      asks: "run",
      asksConfidence: true,
      key: engine("alias-of-an-address"),
      kind: "single",
      options: options(["nothing"], ["address", "external-name-takes-addresses"], ["proxy", "external-name-forwards"]),
    },
    inForms(
      { id: "two-lists", claims: ["001-71"], asks: "run", asksConfidence: true, key: engine("addresses-behind") },
      [behind(1, 2), behind(2, 3), behind(1, 3)],
    ),
    {
      id: "next-name",
      claims: ["004-60"],
      asks: "run",
      asksConfidence: false,
      key: engine("next-name"),
      kind: "predict-run",
      options: options(["new", "every-pod-is-new"], ["next", "every-pod-is-new"], ["same"]),
    },
    inForms({ id: "members", claims: ["004-60"], asks: "run", asksConfidence: false, key: engine("members-made") }, [
      {
        facts: { replicas: 3 },
        question: {
          kind: "number",
          unit: "count",
          right: 1,
          tolerance: 0,
          beliefs: [{ value: 3, misconception: "stateful/members-start-together" }],
        },
      },
    ]),
    {
      id: "new-address",
      claims: ["004-60"],
      asks: "run",
      asksConfidence: true,
      key: engine("new-address"),
      kind: "single",
      options: options(["address", "identity-is-the-address"], ["name"], ["neither", "every-pod-is-new"]),
    },
    {
      id: "force",
      claims: ["001-66"],
      asks: "run",
      asksConfidence: true,
      key: engine("program-after-force"),
      kind: "single",
      options: options(["ends", "force-ends-the-process"], ["runs-on"], ["restarted", "waiting-is-a-fault"]),
    },
    {
      id: "no-database",
      claims: ["001-70"],
      asks: "recall",
      asksConfidence: false,
      key: { from: "source", url: "https://kubernetes.io/docs/tutorials/stateful-application/zookeeper/" },
      kind: "single",
      options: options(["zabbix"], ["mysql", "data-belongs-outside"], ["zookeeper", "data-belongs-outside"]),
    },
    {
      id: "fits",
      claims: ["001-69", "001-70", "001-71"],
      asks: "reason",
      asksConfidence: false,
      key: { from: "source", url: "https://kubernetes.io/docs/concepts/workloads/controllers/" },
      kind: "match",
      left: ["alike", "members", "each-node", "address", "name"],
      right: ["deployment", "stateful-set", "daemon-set", "slice", "external-name"],
      pairs: {
        alike: "deployment",
        members: "stateful-set",
        "each-node": "daemon-set",
        address: "slice",
        name: "external-name",
      },
      misconception: "stateful/data-belongs-outside",
    },
  ],
};
