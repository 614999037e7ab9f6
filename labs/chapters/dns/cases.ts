import type { Cases } from "../../verify/mistake.ts";
import { cases as reachTheUpstream } from "./reach-the-upstream/cases.ts";
import * as dnsDown from "./dns-down/alternatives.ts";
import { mistakes as dnsDownMistakes } from "./dns-down/mistakes.ts";
import * as howManyQueries from "./how-many-queries/alternatives.ts";
import { mistakes as howManyQueriesMistakes } from "./how-many-queries/mistakes.ts";
import * as namesOfTheOffice from "./names-of-the-office/alternatives.ts";
import { mistakes as namesOfTheOfficeMistakes } from "./names-of-the-office/mistakes.ts";
import * as writeTheZone from "./write-the-zone/alternatives.ts";
import { mistakes as writeTheZoneMistakes } from "./write-the-zone/mistakes.ts";

/** What the graders of chapter 32 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...reachTheUpstream,
  "dns/write-the-zone": {
    alternatives: writeTheZone.alternatives,
    harmless: writeTheZone.harmless,
    mistakes: writeTheZoneMistakes,
  },
  "dns/how-many-queries": {
    alternatives: howManyQueries.alternatives,
    harmless: howManyQueries.harmless,
    mistakes: howManyQueriesMistakes,
  },
  "dns/dns-down": {
    alternatives: dnsDown.alternatives,
    harmless: dnsDown.harmless,
    mistakes: dnsDownMistakes,
    survivors: {
      "twice:3": "a second rule like the first changes nothing",
      "word:1/*": "without that line CoreDNS forgets after 30 s, which is soon enough",
    },
    redundant: {
      inside: "the first fault hides the others: this check is the first step on the way, and earns points alone",
    },
  },
  "dns/names-of-the-office": {
    alternatives: namesOfTheOffice.alternatives,
    harmless: namesOfTheOffice.harmless,
    mistakes: namesOfTheOfficeMistakes,
  },
};
