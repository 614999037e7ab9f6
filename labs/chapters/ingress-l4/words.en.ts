import type { LabWords } from "../../words/words.ts";
import { words as anyNode } from "./any-node/words.en.ts";
import { words as clusterOrLocal } from "./cluster-or-local/words.en.ts";
import { words as stillPending } from "./still-pending/words.en.ts";
import { words as wrongNode } from "./wrong-node/words.en.ts";
import { words as allowOneNetwork } from "./allow-one-network/words.en.ts";
import { words as nlbPodTargets } from "./nlb-pod-targets/words.en.ts";
import { words as ownLoadBalancer } from "./own-load-balancer/words.en.ts";

/** The labs of chapter 34 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "ingress-l4/any-node": anyNode,
  "ingress-l4/wrong-node": wrongNode,
  "ingress-l4/cluster-or-local": clusterOrLocal,
  "ingress-l4/still-pending": stillPending,
  "ingress-l4/allow-one-network": allowOneNetwork,
  "ingress-l4/nlb-pod-targets": nlbPodTargets,
  "ingress-l4/own-load-balancer": ownLoadBalancer,
};
