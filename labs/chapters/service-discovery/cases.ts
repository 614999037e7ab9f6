import type { Cases } from "../../verify/mistake.ts";
import { cases as useNames } from "./use-names/cases.ts";
import * as cutOffAnswer from "./cut-off-answer/alternatives.ts";
import { mistakes as cutOffAnswerMistakes } from "./cut-off-answer/mistakes.ts";
import * as oldAddress from "./old-address/alternatives.ts";
import { mistakes as oldAddressMistakes } from "./old-address/mistakes.ts";
import * as orderMatters from "./order-matters/alternatives.ts";
import { mistakes as orderMattersMistakes } from "./order-matters/mistakes.ts";
import * as predictTheVariables from "./predict-the-variables/alternatives.ts";
import { mistakes as predictTheVariablesMistakes } from "./predict-the-variables/mistakes.ts";

/** What the graders of chapter 05 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...useNames,
  "service-discovery/predict-the-variables": {
    alternatives: predictTheVariables.alternatives,
    harmless: predictTheVariables.harmless,
    mistakes: predictTheVariablesMistakes,
  },
  "service-discovery/order-matters": {
    alternatives: orderMatters.alternatives,
    harmless: orderMatters.harmless,
    mistakes: orderMattersMistakes,
    redundant: {
      variable: "a container that was started again has it: this check shows what the restart was good for",
    },
  },
  "service-discovery/old-address": {
    alternatives: oldAddress.alternatives,
    harmless: oldAddress.harmless,
    mistakes: oldAddressMistakes,
    survivors: {
      "drop:1": "who knows the old address need not ask for it",
      "word:1/*": "the first command only looks for the old address",
    },
  },
  "service-discovery/cut-off-answer": {
    alternatives: cutOffAnswer.alternatives,
    harmless: cutOffAnswer.harmless,
    mistakes: cutOffAnswerMistakes,
  },
};
