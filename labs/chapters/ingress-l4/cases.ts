import type { Cases } from "../../verify/mistake.ts";
import * as anyNode from "./any-node/alternatives.ts";
import { mistakes as anyNodeMistakes } from "./any-node/mistakes.ts";
import * as clusterOrLocal from "./cluster-or-local/alternatives.ts";
import { mistakes as clusterOrLocalMistakes } from "./cluster-or-local/mistakes.ts";
import * as stillPending from "./still-pending/alternatives.ts";
import { mistakes as stillPendingMistakes } from "./still-pending/mistakes.ts";
import * as wrongNode from "./wrong-node/alternatives.ts";
import { mistakes as wrongNodeMistakes } from "./wrong-node/mistakes.ts";
import { handsOnCases } from "./hands-on-cases.ts";

/** What the graders of chapter 34 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...handsOnCases,
  "ingress-l4/any-node": {
    alternatives: anyNode.alternatives,
    harmless: anyNode.harmless,
    mistakes: anyNodeMistakes,
  },
  "ingress-l4/wrong-node": {
    alternatives: wrongNode.alternatives,
    harmless: wrongNode.harmless,
    mistakes: wrongNodeMistakes,
  },
  "ingress-l4/cluster-or-local": {
    alternatives: clusterOrLocal.alternatives,
    harmless: clusterOrLocal.harmless,
    mistakes: clusterOrLocalMistakes,
  },
  "ingress-l4/still-pending": {
    alternatives: stillPending.alternatives,
    harmless: stillPending.harmless,
    mistakes: stillPendingMistakes,
    survivors: { "swap:*": "the three repairs may come in any order" },
    redundant: {
      menu: "the nodes hide the other faults: this check is the first step on the way, and earns points alone",
    },
  },
};
