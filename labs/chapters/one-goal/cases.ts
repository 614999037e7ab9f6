import type { Cases } from "../../verify/mistake.ts";
import { alternatives as deleteAlternatives, harmless as deleteHarmless } from "./delete-and-watch/alternatives.ts";
import { mistakes as deleteMistakes } from "./delete-and-watch/mistakes.ts";
import { alternatives as realAlternatives, harmless as realHarmless } from "./how-real-is-real-time/alternatives.ts";
import { mistakes as realMistakes } from "./how-real-is-real-time/mistakes.ts";
import {
  alternatives as networkAlternatives,
  harmless as networkHarmless,
} from "./no-network-no-cluster/alternatives.ts";
import { mistakes as networkMistakes } from "./no-network-no-cluster/mistakes.ts";
import { alternatives as whichAlternatives, harmless as whichHarmless } from "./which-operation/alternatives.ts";
import { mistakes as whichMistakes } from "./which-operation/mistakes.ts";

/** What the graders of chapter 1 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  "one-goal/delete-and-watch": {
    mistakes: deleteMistakes,
    alternatives: deleteAlternatives,
    harmless: deleteHarmless,
    survivors: {
      "twice:*": "a command that is refused the second time, or deletes once more",
    },
  },
  "one-goal/which-operation": { mistakes: whichMistakes, alternatives: whichAlternatives, harmless: whichHarmless },
  "one-goal/how-real-is-real-time": { mistakes: realMistakes, alternatives: realAlternatives, harmless: realHarmless },
  "one-goal/no-network-no-cluster": {
    mistakes: networkMistakes,
    alternatives: networkAlternatives,
    harmless: networkHarmless,
    redundant: {
      "nodes-ready":
        "a node without a network configuration also lacks its Pod CIDR; this check names the first symptom",
      "web-runs": "says how far the repair has come; Pods follow their nodes",
      "web-answers": "the behaviour that it is all for: addresses and routes",
      "same-app": "a guard: web is not to blame",
    },
  },
};
