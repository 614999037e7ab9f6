import type { Cases } from "../../verify/mistake.ts";
import * as closedDoor from "./closed-door/alternatives.ts";
import { mistakes as closedDoorMistakes } from "./closed-door/mistakes.ts";
import * as fiveDoors from "./five-doors/alternatives.ts";
import { mistakes as fiveDoorsMistakes } from "./five-doors/mistakes.ts";
import * as nameIt from "./name-it/alternatives.ts";
import { mistakes as nameItMistakes } from "./name-it/mistakes.ts";
import * as pickTheWay from "./pick-the-way/alternatives.ts";
import { mistakes as pickTheWayMistakes } from "./pick-the-way/mistakes.ts";
import * as policyThatConnects from "./policy-that-connects/alternatives.ts";
import { mistakes as policyThatConnectsMistakes } from "./policy-that-connects/mistakes.ts";

/** What the graders of chapter 36 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  "in-and-out/five-doors": {
    alternatives: fiveDoors.alternatives,
    harmless: fiveDoors.harmless,
    mistakes: fiveDoorsMistakes,
    survivors: {
      "swap:*": "the doors can be built in any order",
      "twice:*": "the second time kubectl says that it is there already",
    },
    redundant: {
      "cluster-ip": "the Ingress leads to the same Service and fails with it: this check says which of the two it was",
    },
  },
  "in-and-out/policy-that-connects": {
    alternatives: policyThatConnects.alternatives,
    harmless: policyThatConnects.harmless,
    mistakes: policyThatConnectsMistakes,
  },
  "in-and-out/closed-door": {
    alternatives: closedDoor.alternatives,
    harmless: closedDoor.harmless,
    mistakes: closedDoorMistakes,
    survivors: {
      "delete:doors.yaml#2.spec.ingress.1.*":
        "either selector tells the controller from strangers, and the port is free",
      "broad:doors.yaml#2.spec.ingress.1.*": "either selector tells the controller from strangers",
    },
    redundant: {
      taken: "the first fault hides the others: this check is a step on the way, and earns points alone",
      backed: "the second fault hides the third: this check is a step on the way, and earns points alone",
    },
  },
  "in-and-out/name-it": {
    alternatives: nameIt.alternatives,
    harmless: nameIt.harmless,
    mistakes: nameItMistakes,
    survivors: {
      "document:*": "who takes a Service out of the file does not delete it",
      "port:services.yaml#1.spec.ports.0.port": "everybody comes to play by its node port",
      "broad:*": "a Service that loses its selector keeps the endpoints that it has",
    },
  },
  "in-and-out/pick-the-way": {
    alternatives: pickTheWay.alternatives,
    harmless: pickTheWay.harmless,
    mistakes: pickTheWayMistakes,
  },
};
