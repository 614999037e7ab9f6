import type { LabWords } from "../../words/words.ts";
import { words as staleEntry } from "./stale-entry/words.en.ts";
import { words as splitByHand } from "./split-by-hand/words.en.ts";
import { words as serviceByHand } from "./service-by-hand/words.en.ts";
import { words as hairpin } from "./hairpin/words.en.ts";
import { words as scaleChart } from "./scale-chart/words.en.ts";
import { words as thereAndBack } from "./there-and-back/words.en.ts";
import { words as threeFaults } from "./three-faults/words.en.ts";
import { words as whichBackend } from "./which-backend/words.en.ts";

/** The words of chapter 31's labs. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "pod-to-service/stale-entry": staleEntry,
  "pod-to-service/split-by-hand": splitByHand,
  "pod-to-service/service-by-hand": serviceByHand,
  "pod-to-service/there-and-back": thereAndBack,
  "pod-to-service/which-backend": whichBackend,
  "pod-to-service/three-faults": threeFaults,
  "pod-to-service/hairpin": hairpin,
  "pod-to-service/scale-chart": scaleChart,
};
