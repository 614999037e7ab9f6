// The drawings of requests, use and limits.
import { choice, flag, integer, mapping, name } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { few } from "./fields.ts";

interface FittedApp {
  readonly name: string;
  readonly ready: number;
}

export interface CapacityOptions {
  readonly apps: readonly FittedApp[];
  readonly resources: readonly ("cpu" | "memory")[];
  readonly honest?: boolean;
  readonly priorities?: boolean;
}

const fittedApp = mapping("A workload in any namespace.", ["name", "ready"], {
  name: name("Its name."),
  ready: integer("The least number of its Pods that must be ready.", 0, 12),
});

export const capacityFormat: PictureFormat<CapacityOptions> = {
  description: "The capacity of the first two nodes, the requests that fill it, and the Pods that wait.",
  required: ["apps", "resources"],
  fields: {
    apps: few("The applications.", fittedApp, 3),
    resources: few("The resources to draw.", choice("A resource.", ["cpu", "memory"]), 2),
    honest: flag("Each Pod must request these resources, and at least the memory that it uses."),
    priorities: flag("Shows the priorities before a check too."),
  },
};

export interface LimitsOptions {
  readonly app: string;
  readonly covered?: boolean;
  readonly qosClass?: string;
  readonly headroomPercent?: number;
  readonly neighbor?: string;
}

export const limitsFormat: PictureFormat<LimitsOptions> = {
  description: "The memory that the Pods on a node use, against their requests and limits.",
  required: ["app"],
  fields: {
    app: name("The workload that must run."),
    covered: flag("Its request must cover its use."),
    qosClass: choice("The class that its Pods must have.", ["Guaranteed", "Burstable", "BestEffort"]),
    headroomPercent: integer("How far its limit may be above its use.", 0, 1000),
    neighbor: name("A Pod that competes for the node's memory, and that must get a place on it."),
  },
};
