import type { Cases } from "../../verify/mistake.ts";
import * as fiveSteps from "./five-steps/alternatives.ts";
import { mistakes as fiveStepsMistakes } from "./five-steps/mistakes.ts";
import * as twoKindsOfTargets from "./two-kinds-of-targets/alternatives.ts";
import { mistakes as twoKindsOfTargetsMistakes } from "./two-kinds-of-targets/mistakes.ts";
import * as whichBackend from "./which-backend/alternatives.ts";
import { mistakes as whichBackendMistakes } from "./which-backend/mistakes.ts";
import * as whichError from "./which-error/alternatives.ts";
import { mistakes as whichErrorMistakes } from "./which-error/mistakes.ts";
import * as writeTheRules from "./write-the-rules/alternatives.ts";
import { mistakes as writeTheRulesMistakes } from "./write-the-rules/mistakes.ts";
import { handsOnCases } from "./hands-on-cases.ts";

/** What the graders of chapter 35 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...handsOnCases,
  "ingress-l7/which-backend": {
    alternatives: whichBackend.alternatives,
    harmless: whichBackend.harmless,
    mistakes: whichBackendMistakes,
  },
  "ingress-l7/five-steps": {
    alternatives: fiveSteps.alternatives,
    harmless: fiveSteps.harmless,
    mistakes: fiveStepsMistakes,
    survivors: { "answer:steps/swap-*": "target groups may come anywhere between the watch and the rules" },
  },
  "ingress-l7/two-kinds-of-targets": {
    alternatives: twoKindsOfTargets.alternatives,
    harmless: twoKindsOfTargets.harmless,
    mistakes: twoKindsOfTargetsMistakes,
  },
  "ingress-l7/write-the-rules": {
    alternatives: writeTheRules.alternatives,
    harmless: writeTheRules.harmless,
    mistakes: writeTheRulesMistakes,
    survivors: { "delete:*.spec.tls.0.hosts*": "a certificate without hosts is for all of them" },
  },
  "ingress-l7/which-error": {
    alternatives: whichError.alternatives,
    harmless: whichError.harmless,
    mistakes: whichErrorMistakes,
  },
};
