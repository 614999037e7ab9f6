import type { Cases } from "../../verify/mistake.ts";
import { cases as repairAPolicy } from "./repair-a-policy/cases.ts";
import * as cheapestWall from "./cheapest-wall/alternatives.ts";
import { mistakes as cheapestWallMistakes } from "./cheapest-wall/mistakes.ts";
import * as ownNodes from "./own-nodes/alternatives.ts";
import { mistakes as ownNodesMistakes } from "./own-nodes/mistakes.ts";
import * as twoTeams from "./two-teams/alternatives.ts";
import { mistakes as twoTeamsMistakes } from "./two-teams/mistakes.ts";
import * as whoSaysNo from "./who-says-no/alternatives.ts";
import { mistakes as whoSaysNoMistakes } from "./who-says-no/mistakes.ts";

/** What the graders of chapter 9 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...repairAPolicy,
  "isolation/who-says-no": {
    alternatives: whoSaysNo.alternatives,
    harmless: whoSaysNo.harmless,
    mistakes: whoSaysNoMistakes,
    survivors: { "answer:levels/swap-4,5": "a namespace spans nodes: neither of the two comes first" },
  },
  "isolation/cheapest-wall": {
    alternatives: cheapestWall.alternatives,
    harmless: cheapestWall.harmless,
    mistakes: cheapestWallMistakes,
  },
  "isolation/two-teams": {
    alternatives: twoTeams.alternatives,
    harmless: twoTeams.harmless,
    mistakes: twoTeamsMistakes,
    survivors: {
      "delete:team.yaml#4.spec.egress.1.*": "how wide the door to the name service is, nobody said",
      "port:team.yaml#4.spec.egress.1.ports.1.port": "TCP is only for answers that are too long for UDP",
      "broad:team.yaml#4.spec.egress.1.*": "how wide the door to the name service is, nobody said",
      "longer:team.yaml#*.metadata.name": "the names of these objects are free",
    },
  },
  "isolation/own-nodes": {
    alternatives: ownNodes.alternatives,
    harmless: ownNodes.harmless,
    mistakes: ownNodesMistakes,
    survivors: { "*:places.yaml#*.spec.taints.0.value": "the toleration accepts any value" },
  },
};
