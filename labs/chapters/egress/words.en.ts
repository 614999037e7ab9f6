import type { LabWords } from "../../words/words.ts";
import { words as ownAddress } from "./own-address/words.en.ts";
import { words as masqueradeByHand } from "./masquerade-by-hand/words.en.ts";
import { words as noAnswer } from "./no-answer/words.en.ts";
import { words as selectiveEgress } from "./selective-egress/words.en.ts";
import { words as twoTranslations } from "./two-translations/words.en.ts";
import { words as whoIsCalling } from "./who-is-calling/words.en.ts";

/** The words of chapter 33's labs. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "egress/own-address": ownAddress,
  "egress/masquerade-by-hand": masqueradeByHand,
  "egress/two-translations": twoTranslations,
  "egress/no-answer": noAnswer,
  "egress/who-is-calling": whoIsCalling,
  "egress/selective-egress": selectiveEgress,
};
