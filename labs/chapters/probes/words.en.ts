import type { LabWords } from "../../words/words.ts";
import { words as databaseDown } from "./database-down/words.en.ts";
import { words as detectionTime } from "./detection-time/words.en.ts";
import { words as fourMechanisms } from "./four-mechanisms/words.en.ts";
import { words as notReadyNotUnreachable } from "./not-ready-not-unreachable/words.en.ts";
import { words as slowStarter } from "./slow-starter/words.en.ts";

export const labWords: Readonly<Record<string, LabWords>> = {
  "probes/detection-time": detectionTime,
  "probes/slow-starter": slowStarter,
  "probes/database-down": databaseDown,
  "probes/four-mechanisms": fourMechanisms,
  "probes/not-ready-not-unreachable": notReadyNotUnreachable,
};
