import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { FAULT_IDS, FAULTS, fileWith } from "./faults.ts";
import { solution, STAGES_RIGHT } from "./solution.ts";

const { answered, edited } = triesOf(solution, "broken.yaml");

/** All repaired but one. */
function left(namespace: string, says: string): Mistake {
  const stage = FAULTS.find((fault) => fault.namespace === namespace)?.stage ?? "";
  const files = { "broken.yaml": fileWith(FAULT_IDS.filter((one) => one !== namespace)) };
  return { id: `left-${namespace}`, says, submission: { ...solution, files }, refusedBy: stage, reason: stage };
}

function staged(namespace: string, stage: string, reason: string): Mistake {
  const stages = { ...STAGES_RIGHT, [namespace]: { stage } };
  return wrong(answered(`${namespace}-${stage}`, `${namespace} stops at ${stage}`, { stages }), reason);
}

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  left("apple", "the tag left as it is"),
  left("banana", "no request in a namespace with a quota"),
  left("cherry", "the command left as it is"),
  left("date", "the selector left as it is"),
  left("elder", "the probe's path left as it is"),
  left("fig", "the name of the ConfigMap left as it is"),
  left("hazel", "pinned to the node without a network"),
  left("juniper", "the init container left as it is"),
  staged("apple", "scheduling", "stages/scheduler"),
  staged("hazel", "scheduling", "stages/scheduler"),
  staged("fig", "network", "stages"),
  wrong(
    edited("no-init", "the init container taken away", (text) =>
      text.replace(/ {2}initContainers:\n(?: {4}.*\n)+/, ""),
    ),
    "same-intent",
  ),
  wrong(
    edited("no-probe", "the readiness probe taken away", (text) =>
      text.replace(/ {6}readinessProbe:\n(?: {8}.*\n)+/, ""),
    ),
    "same-intent",
  ),
  {
    id: "only-sleeps",
    says: "replaces the command of cherry with sleep",
    submission: {
      ...solution,
      files: {
        ...solution.files,
        "broken.yaml": solution.files["broken.yaml"]?.replace("command: [web-app]", 'command: [sleep, "3600"]') ?? "",
      },
    },
    refusedBy: "start",
    reason: "start/idle",
  },
];
