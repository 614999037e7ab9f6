import { inForms } from "../../model/item.ts";
import type { Item, Quiz, Variant } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("container-to-container");

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `container-to-container-${experiment}` };
}

/** How many network namespaces there are with so many Pods, `host` of them in the machine's own. */
function count(pods: number, host: number): Variant {
  return {
    facts: { pods, host, right: pods - host + 1 },
    question: {
      kind: "number",
      unit: "count",
      right: pods - host + 1,
      tolerance: 0,
      beliefs: [
        { value: pods + 1, misconception: "container-to-container/made-is-entered" },
        { value: pods - host, misconception: "container-to-container/list-is-complete" },
      ],
    },
  };
}

/** The quiz of chapter 28. Keys from the engine are computed again by `workbook verify`. */
export const containerToContainerQuiz: Quiz = {
  chapter: "container-to-container",
  items: [
    {
      id: "fresh",
      claims: ["003-25", "003-26"],
      asks: "run",
      asksConfidence: true,
      key: engine("fresh"),
      kind: "predict-output",
      options: options(["eth0", "new-has-eth0"], ["down"], ["up", "new-has-eth0"]),
    },
    {
      id: "inherited",
      claims: ["003-29", "003-179"],
      asks: "run",
      asksConfidence: true,
      key: engine("inherited"),
      kind: "single",
      options: options(["parent"], ["machine", "made-is-entered"], ["fresh", "made-is-entered"]),
    },
    {
      id: "listed",
      claims: ["003-28"],
      asks: "run",
      asksConfidence: true,
      key: engine("listed"),
      kind: "predict-output",
      options: options(["number", "list-is-complete"], ["command", "list-is-complete"], ["nothing"]),
    },
    {
      id: "without-process",
      claims: ["003-27"],
      asks: "run",
      asksConfidence: false,
      key: engine("without-process"),
      kind: "predict-run",
      options: options(["gone", "needs-a-process"], ["stays"], ["down", "needs-a-process"]),
    },
    {
      id: "moved",
      claims: ["003-178"],
      asks: "run",
      asksConfidence: false,
      key: engine("moved"),
      kind: "predict-output",
      options: options(["missing"], ["shown", "device-everywhere"], ["marked", "device-everywhere"]),
    },
    {
      id: "other-localhost",
      claims: ["000-42", "003-31"],
      asks: "run",
      asksConfidence: true,
      key: engine("other-localhost"),
      kind: "predict-run",
      options: options(["answered", "one-localhost"], ["refused"], ["silent", "localhost-leaves"]),
    },
    {
      id: "own-address",
      claims: ["000-45", "000-86", "001-75"],
      asks: "run",
      asksConfidence: true,
      key: engine("own-address-device"),
      kind: "single",
      options: options(["eth0", "own-address-leaves"], ["cni0", "localhost-leaves"], ["lo"]),
    },
    {
      id: "port-clash",
      claims: ["000-89", "003-31"],
      asks: "run",
      asksConfidence: false,
      key: engine("port-clash"),
      kind: "predict-run",
      options: options(
        ["both-run", "pods/containers-have-their-own-ip"],
        ["one-fails"],
        ["takes-turns", "pods/containers-have-their-own-ip"],
      ),
    },
    inForms({ id: "count", claims: ["003-24", "003-33"], asks: "run", asksConfidence: true, key: engine("count") }, [
      count(4, 1),
      count(5, 2),
      count(3, 1),
    ]),
    {
      id: "holder",
      claims: ["003-30", "003-32"],
      asks: "run",
      asksConfidence: false,
      key: engine("holder"),
      kind: "single",
      options: options(["first", "sandbox-is-pod"], ["kubelet", "needs-a-process"], ["pause"]),
    },
    {
      id: "sandbox-address",
      claims: ["003-32"],
      asks: "run",
      asksConfidence: true,
      key: engine("sandbox-address"),
      kind: "predict-run",
      options: options(["same", "address-of-object"], ["new"], ["none", "sandbox-is-pod"]),
    },
    {
      id: "files",
      claims: ["003-34"],
      asks: "run",
      asksConfidence: false,
      key: engine("files-after-crash"),
      kind: "predict-run",
      options: options(["kept"], ["lost", "files-die-with-container"], ["hidden", "files-die-with-container"]),
    },
  ],
};
