import type { LabWords } from "../../words/words.ts";
import { words as cardsInAws } from "./cards-in-aws/words.en.ts";
import { words as giveNodesRanges } from "./give-nodes-ranges/words.en.ts";
import { words as oneWay } from "./one-way/words.en.ts";
import { words as overlay } from "./overlay/words.en.ts";
import { words as sixHops } from "./six-hops/words.en.ts";
import { words as routesByHand } from "./routes-by-hand/words.en.ts";
import { words as buildATunnel } from "./build-a-tunnel/words.en.ts";
import { words as largeResponsesHang } from "./large-responses-hang/words.en.ts";
import { words as chooseABackend } from "./choose-a-backend/words.en.ts";
import { words as shrinkTheWarmPool } from "./shrink-the-warm-pool/words.en.ts";
import { words as wrongEni } from "./wrong-eni/words.en.ts";

/** The labs of chapter 30 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "pod-to-pod-cross-node/six-hops": sixHops,
  "pod-to-pod-cross-node/one-way": oneWay,
  "pod-to-pod-cross-node/overlay": overlay,
  "pod-to-pod-cross-node/give-nodes-ranges": giveNodesRanges,
  "pod-to-pod-cross-node/cards-in-aws": cardsInAws,
  "pod-to-pod-cross-node/routes-by-hand": routesByHand,
  "pod-to-pod-cross-node/build-a-tunnel": buildATunnel,
  "pod-to-pod-cross-node/large-responses-hang": largeResponsesHang,
  "pod-to-pod-cross-node/choose-a-backend": chooseABackend,
  "pod-to-pod-cross-node/shrink-the-warm-pool": shrinkTheWarmPool,
  "pod-to-pod-cross-node/wrong-eni": wrongEni,
};
