import type { LabWords } from "../../words/words.ts";
import { words as useNames } from "./use-names/words.en.ts";
import { words as cutOffAnswer } from "./cut-off-answer/words.en.ts";
import { words as oldAddress } from "./old-address/words.en.ts";
import { words as orderMatters } from "./order-matters/words.en.ts";
import { words as predictTheVariables } from "./predict-the-variables/words.en.ts";

/** The words of chapter 05's labs. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "service-discovery/use-names": useNames,
  "service-discovery/predict-the-variables": predictTheVariables,
  "service-discovery/order-matters": orderMatters,
  "service-discovery/old-address": oldAddress,
  "service-discovery/cut-off-answer": cutOffAnswer,
};
