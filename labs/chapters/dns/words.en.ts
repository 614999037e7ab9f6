import type { LabWords } from "../../words/words.ts";
import { words as reachTheUpstream } from "./reach-the-upstream/words.en.ts";
import { words as dnsDown } from "./dns-down/words.en.ts";
import { words as howManyQueries } from "./how-many-queries/words.en.ts";
import { words as namesOfTheOffice } from "./names-of-the-office/words.en.ts";
import { words as writeTheZone } from "./write-the-zone/words.en.ts";

/** The labs of chapter 32 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "dns/reach-the-upstream": reachTheUpstream,
  "dns/write-the-zone": writeTheZone,
  "dns/how-many-queries": howManyQueries,
  "dns/dns-down": dnsDown,
  "dns/names-of-the-office": namesOfTheOffice,
};
