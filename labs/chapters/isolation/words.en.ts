import type { LabWords } from "../../words/words.ts";
import { words as repairAPolicy } from "./repair-a-policy/words.en.ts";
import { words as cheapestWall } from "./cheapest-wall/words.en.ts";
import { words as ownNodes } from "./own-nodes/words.en.ts";
import { words as twoTeams } from "./two-teams/words.en.ts";
import { words as whoSaysNo } from "./who-says-no/words.en.ts";

/** The labs of chapter 9 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "isolation/repair-a-policy": repairAPolicy,
  "isolation/who-says-no": whoSaysNo,
  "isolation/cheapest-wall": cheapestWall,
  "isolation/two-teams": twoTeams,
  "isolation/own-nodes": ownNodes,
};
