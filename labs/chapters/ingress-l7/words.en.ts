import type { LabWords } from "../../words/words.ts";
import { words as fiveSteps } from "./five-steps/words.en.ts";
import { words as twoKindsOfTargets } from "./two-kinds-of-targets/words.en.ts";
import { words as whichBackend } from "./which-backend/words.en.ts";
import { words as whichError } from "./which-error/words.en.ts";
import { words as writeTheRules } from "./write-the-rules/words.en.ts";
import { words as canaryRoute } from "./canary-route/words.en.ts";
import { words as forwardTheRequest } from "./forward-the-request/words.en.ts";
import { words as repairAnAlb } from "./repair-an-alb/words.en.ts";

/** The labs of chapter 35 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "ingress-l7/which-backend": whichBackend,
  "ingress-l7/five-steps": fiveSteps,
  "ingress-l7/two-kinds-of-targets": twoKindsOfTargets,
  "ingress-l7/write-the-rules": writeTheRules,
  "ingress-l7/which-error": whichError,
  "ingress-l7/canary-route": canaryRoute,
  "ingress-l7/forward-the-request": forwardTheRequest,
  "ingress-l7/repair-an-alb": repairAnAlb,
};
