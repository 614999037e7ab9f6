import { byName, choice, flag, integer, list, mapping, matching, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

interface HostOptions {
  readonly name: string;
  readonly icon: "screen" | "printer" | "phone" | "database" | "bank" | "node" | "service";
  readonly address?: string;
  readonly far?: boolean;
  readonly idle?: boolean;
  readonly unknown?: boolean;
  readonly wanted?: string;
  readonly cutOff?: boolean;
}

const GOAL_KINDS = [
  "classes",
  "subnet",
  "reply",
  "find",
  "route",
  "private",
  "silent",
  "catch",
  "clients",
  "sidecar",
  "pods",
  "services",
  "size",
] as const;

interface GoalOptions {
  readonly kind: (typeof GOAL_KINDS)[number];
  readonly hosts?: readonly string[];
  readonly check?: string;
}

interface StepOptions extends Pick<AddressMapOptions, "pod" | "port" | "hosts"> {
  readonly label: string;
}

export interface AddressMapOptions {
  readonly scene: "pings" | "latest-ping" | "classes" | "listener";
  readonly node: string;
  readonly pod?: string;
  readonly device?: string;
  readonly port?: number;
  readonly hosts?: readonly HostOptions[];
  readonly zoom?: readonly string[];
  readonly networks?: Readonly<Record<string, string>>;
  readonly ranges?: "routes" | "services" | "plan" | "table" | "cluster";
  readonly podsMin?: number;
  readonly bits?: number;
  readonly drag?: string;
  readonly goals?: readonly GoalOptions[];
  readonly steps?: readonly StepOptions[];
}

const ADDRESS = "^\\d{1,3}(\\.\\d{1,3}){3}";
const BLOCK = matching("A block of addresses.", `${ADDRESS}/([12]?\\d|3[01])$`, "10.0.0.0/8");

const HOST = mapping("A host.", ["name", "icon"], {
  name: name("A network namespace of the node, another node, or a host outside."),
  icon: choice("Its shape. A node is not pinged.", [
    "screen",
    "printer",
    "phone",
    "database",
    "bank",
    "node",
    "service",
  ]),
  address: matching("The address of a host outside, or of a Service.", `${ADDRESS}$`, "192.0.2.10"),
  far: flag("It is behind the router. List these hosts last."),
  idle: flag("It is not pinged."),
  unknown: flag("Its address is drawn only once it has replied."),
  wanted: { ...BLOCK, description: "The block of `zoom` in which the task wants it." },
  cutOff: flag("The task wants it to be unreachable."),
});

const CALL = {
  pod: name("The Pod that sends or listens. With listener, also the label app of a Pod."),
  port: integer("With listener: the port, by default 80. With pings: connects to it instead.", 1, 65_535),
  hosts: { ...list("The other hosts, from left to right.", HOST), maxItems: 4 },
};

const GOAL = mapping("What the task wants.", ["kind"], {
  kind: choice("Selects its label, and without hosts its place.", GOAL_KINDS),
  hosts: list("The neighboring hosts that it surrounds.", name("A host.")),
  check: text("The check that fills its outline. By default, that takes all checks."),
});

export const addressMapFormat: PictureFormat<AddressMapOptions> = {
  description: "Hosts, and where their addresses lie among the classes and ranges.",
  required: ["scene", "node"],
  fields: {
    scene: choice(
      "A ping to each host, the learner's latest ping, the classes that ifconfig was given, or the callers of a Pod.",
      ["pings", "latest-ping", "classes", "listener"],
    ),
    node: name("The node that sends, or that runs the Pod."),
    ...CALL,
    device: text("The sender's interface, by default eth0."),
    zoom: { ...list("The blocks that are magnified, in ascending order.", BLOCK), maxItems: 3 },
    networks: byName("The blocks that the task says are taken, by their labels.", BLOCK),
    ranges: choice(
      "Drawn in place of the sender's subnet: its routes through a gateway, the Service CIDR, pods and services in the ConfigMap ranges, its whole routing table, or the three ranges of the cluster.",
      ["routes", "services", "plan", "table", "cluster"],
    ),
    podsMin: integer("How many Pods the sender's subnet or the plan must have room for.", 1, 1_000_000),
    bits: integer("Which of the address's four numbers is drawn as bits.", 1, 4),
    drag: name("In a level: the control that moves the end of the prefix."),
    goals: list("In a level: the parts that get a dashed outline.", GOAL),
    steps: list(
      "In a figure: the states that play in turn. The first is before the run, and one follows each command.",
      mapping("A state, with the options that differ in it.", ["label"], { label: text("What has changed."), ...CALL }),
    ),
  },
};
