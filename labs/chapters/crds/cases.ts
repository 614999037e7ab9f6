import type { Cases } from "../../verify/mistake.ts";
import * as itDoesNothing from "./it-does-nothing/alternatives.ts";
import { mistakes as itDoesNothingMistakes } from "./it-does-nothing/mistakes.ts";
import * as repairTheYaml from "./repair-the-yaml/alternatives.ts";
import { mistakes as repairTheYamlMistakes } from "./repair-the-yaml/mistakes.ts";
import * as stepsInOrder from "./steps-in-order/alternatives.ts";
import { mistakes as stepsInOrderMistakes } from "./steps-in-order/mistakes.ts";
import * as twoVersions from "./two-versions/alternatives.ts";
import { mistakes as twoVersionsMistakes } from "./two-versions/mistakes.ts";

/** What the graders of chapter 13 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  "crds/repair-the-yaml": {
    alternatives: repairTheYaml.alternatives,
    harmless: repairTheYaml.harmless,
    mistakes: repairTheYamlMistakes,
    survivors: { "longer:crd.yaml#0.spec.names.singular": "the singular name is free, and nobody asks by it here" },
    redundant: { established: "says what is wrong with the definition, without which nothing else works" },
  },
  "crds/steps-in-order": {
    alternatives: stepsInOrder.alternatives,
    harmless: stepsInOrder.harmless,
    mistakes: stepsInOrderMistakes,
    survivors: {
      "answer:steps/swap-3,4": "rights may be given before the kind is served",
      "answer:steps/swap-5,6": "a controller finds objects that were there before it",
    },
  },
  "crds/it-does-nothing": {
    alternatives: itDoesNothing.alternatives,
    harmless: itDoesNothing.harmless,
    mistakes: itDoesNothingMistakes,
    redundant: {
      creates: "says that the program has not even begun",
    },
  },
  "crds/two-versions": {
    alternatives: twoVersions.alternatives,
    harmless: twoVersions.harmless,
    mistakes: twoVersionsMistakes,
    redundant: { storage: "says why the new field is lost while the old version is stored" },
  },
};
