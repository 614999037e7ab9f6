import { choice, flag, integer, mapping, name, text, texts } from "../../schema/schema-parts.ts";
import { requireOneOf } from "../../yaml-file.ts";
import type { PictureFormat } from "../format.ts";
import { few, names } from "./fields.ts";

interface PlacedApp {
  readonly name: string;
  readonly namespace?: string;
  readonly replicas?: number;
  readonly ready?: number;
  readonly runs?: "spread" | "on-every-node" | "once";
  readonly dedicated?: readonly string[];
  readonly staysUp?: boolean;
  readonly maxUnavailable?: number;
}

interface LocalCall {
  readonly from: string;
  readonly command: string;
}

export interface NodesOptions {
  readonly apps: readonly PlacedApp[];
  readonly drained?: string;
  readonly rebooted?: string;
  readonly losesPower?: string;
  readonly newNode?: string;
  readonly joining?: readonly string[];
  readonly labels?: readonly string[];
  readonly owners?: boolean;
  readonly traffic?: string;
  readonly service?: string;
  readonly localCalls?: readonly LocalCall[];
}

const app = mapping("A workload or a single Pod.", ["name"], {
  name: name("Its name."),
  namespace: name("Its namespace, if that is not default. Budgets, disks and timelines are read only from default."),
  replicas: integer("The number of Pods that it must have. Defaults to its own desired number.", 1, 12),
  ready: integer("How many of them must be ready. Defaults to all.", 0, 12),
  runs: choice("How it must run.", ["spread", "on-every-node", "once"]),
  dedicated: names("It must run only on these nodes, and nothing else may."),
  staysUp: flag("It must have a running Pod at all times."),
  maxUnavailable: integer("How many of its Pods a disruption budget must let go at once.", 0, 12),
});

const call = mapping("A call whose response must come from the caller's own node.", ["from", "command"], {
  from: name("The Pod that calls."),
  command: text("Runs in that Pod, and prints the names of the Pods that respond."),
});

export const nodesFormat: PictureFormat<NodesOptions> = {
  description: "The nodes with their Pods, taints and disks.",
  required: ["apps"],
  fields: {
    apps: few("The applications.", app, 6),
    drained: name("A node that must be cordoned and empty."),
    rebooted: name("A node that must be drained, rebooted and uncordoned."),
    losesPower: name("A node that the check will switch off."),
    newNode: name("A node that joins later, and needs the Pods that run on every node."),
    joining: names("Machines that must join the cluster. Each is an outline until it has."),
    labels: texts("The keys of labels that the nodes need."),
    owners: flag("Draws each application's workload above its Pods."),
    traffic: name("The client under traffic whose requests must succeed in the end."),
    service: name("The Service that the calls go to."),
    localCalls: few("Calls between Pods.", call, 4),
  },
  validate: ({ traffic }, lab) => requireOneOf(["traffic"], traffic, lab.traffic),
};
