import type { Schema } from "../../schema/json-schema.ts";
import { choice, flag, integer, list, mapping, number, text, texts } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

const ICONS = ["pod", "router", "bridge", "balancer", "laptop", "server"] as const;
const NOTES = ["snat", "oneWay"] as const;
const GOAL_KINDS = ["reach", "sees", "serves", "despiteOutage", "replyFrom", "oneQuery", "read"] as const;

type Cell = readonly [column: number, row: number];

interface PlaceOptions {
  readonly name: string;
  readonly at: Cell;
  readonly narrowAt?: Cell;
  readonly from?: readonly string[];
  readonly directFrom?: readonly string[];
  readonly bridgeOf?: string;
  readonly ifUsed?: boolean;
  readonly after?: string;
  readonly nameAbove?: boolean;
  readonly label?: string;
  readonly note?: (typeof NOTES)[number];
  readonly icon?: (typeof ICONS)[number];
  readonly address?: string;
  readonly inside?: { readonly client?: string; readonly server?: string };
}

interface TableOptions {
  readonly label: string;
  readonly of: string;
  readonly at: Cell;
  readonly narrowAt?: Cell;
  readonly command: string;
  readonly note?: string;
  readonly by?: "request" | "reply";
  readonly inTurn?: boolean;
  readonly test?: string;
  readonly bypassed?: string;
}

interface SignOptions {
  readonly label: string;
  readonly at: Cell;
  readonly meter?: readonly [value: number, limit: number];
}

interface WallOptions {
  readonly label: string;
  readonly between: readonly [string, string];
  readonly command: string;
}

interface TestOptions {
  readonly label: string;
  readonly at: Cell;
  readonly command: string;
}

interface CallOptions {
  readonly command: string;
  readonly to: string;
  readonly keepsSource?: boolean;
  readonly sourceKeptBy?: string;
  readonly spare?: boolean;
  readonly replaces?: boolean;
}

interface GoalOptions {
  readonly at: string;
  readonly kind?: (typeof GOAL_KINDS)[number];
  readonly value?: string;
  readonly check?: string;
}

export interface JourneyOptions {
  readonly packet?: string;
  readonly arp?: boolean;
  readonly map?: readonly PlaceOptions[];
  readonly signs?: readonly SignOptions[];
  readonly tables?: readonly TableOptions[];
  readonly tests?: readonly TestOptions[];
  readonly walls?: readonly WallOptions[];
  readonly aliases?: readonly { readonly address: string; readonly label: string }[];
  readonly subnetOf?: string;
  readonly routesTo?: string;
  readonly calls?: readonly CallOptions[];
  readonly goals?: readonly GoalOptions[];
  readonly followsLearner?: boolean;
  readonly restsOn?: number;
}

const pair = (description: string, item: Schema): Schema => ({ ...list(description, item, 2), maxItems: 2 });
const coordinate: Schema = { type: "number", description: "A column or a row." };
const label = text("Its text in the picture.");
const at = pair("Its column and row.", coordinate);
const narrowAt = pair("Its column and row on a phone.", coordinate);
const shown = (description: string): Schema => ({ type: "string", description });

const PLACE = mapping("A place.", ["name", "at"], {
  name: text("A Pod, host or network namespace."),
  at,
  narrowAt,
  from: texts("The places that it has a wire from, even if no packet uses it."),
  directFrom: texts("With calls, a packet to or from these places is drawn without the place that it only passes."),
  bridgeOf: text("With calls, it is this node's bridge, which the frames of the places in its from cross."),
  ifUsed: flag("With calls, it is drawn only if a packet passes it."),
  after: text("With calls, it is drawn only once a request reaches that place, or a packet passes this one."),
  nameAbove: flag("Puts its name above or below it at every width, clear of its wires."),
  label: shown("Replaces its name."),
  note: choice("Its tag says why it rewrites the source too, or that only requests pass it.", NOTES),
  icon: choice("Replaces its icon.", ICONS),
  address: shown("Replaces its address."),
  inside: mapping("Draws a Pod large, with its programs.", [], {
    client: shown("The program that calls."),
    server: shown("The program that listens."),
  }),
});

const TABLE = mapping("What a place knows.", ["label", "of", "at", "command"], {
  label,
  of: text("The place that it belongs to."),
  at,
  narrowAt,
  command: text("Prints the entry."),
  note: shown("Replaces an empty entry."),
  by: choice("The direction that reads or writes the entry, by default both.", ["request", "reply"]),
  inTurn: flag("A request waits at the place to read such tables in their order. Each is blank until then."),
  test: text("A command that gives the entry a check or a cross."),
  bypassed: text("A command that succeeds if packets skip the table."),
});

const CALL = mapping("A request.", ["command", "to"], {
  command: text("Sends the request."),
  to: text("The place that its last connection must reach."),
  keepsSource: flag("That place must see the sender's own address."),
  sourceKeptBy: text("The setting that is named beside its first source, if no place rewrites that."),
  spare: flag("It is drawn only if it fails on the map while the calls before it go right."),
  replaces: flag("It is drawn instead of the calls before it, once they go right."),
});

const GOAL = mapping("What the task wants at a place.", ["at"], {
  at: text("A place, or the label of a table."),
  kind: choice("Selects the wording of its label, by default that a request must reach it.", GOAL_KINDS),
  value: text("The address below that label."),
  check: text("The check that fills its outline. By default, that takes all checks."),
});

export const journeyFormat: PictureFormat<JourneyOptions> = {
  description: "The path of a request and its reply across a map of network namespaces.",
  required: [],
  fields: {
    packet: text("Selects the last exchange whose protocol and destination contain this text."),
    arp: flag("Adds the first ARP exchange, and the copies that a bridge floods."),
    map: list("The places, by default those that the request passes.", PLACE),
    signs: list(
      "Facts about the setup, written on the map.",
      mapping("A sign.", ["label", "at"], { label, at, meter: pair("A bar's value and limit.", number("A number.")) }),
    ),
    tables: list("Entries of the places' tables.", TABLE),
    tests: list(
      "Commands whose success or failure is marked on the map.",
      mapping("A test.", ["label", "at", "command"], { label, at, command: text("The command.") }),
    ),
    walls: list(
      "Firewalls on wires.",
      mapping("A firewall.", ["label", "between", "command"], {
        label,
        between: pair("The place that filters, and the one that the packets are meant for.", text("A place.")),
        command: text("Succeeds if the rule exists."),
      }),
    ),
    aliases: list(
      "Names for addresses that no place has.",
      mapping("A name.", ["address", "label"], { address: text("The address."), label }),
    ),
    subnetOf: text("Outlines the places within this place's subnet."),
    routesTo: text("Marks the wires with a route to this destination, as ip route prints it."),
    calls: list("Requests that the drawing sends itself. They need a map.", CALL, 1),
    goals: list("With calls in a level, the places that get a dashed outline.", GOAL),
    followsLearner: flag("The learner's latest request from the first call's sender replaces that call."),
    restsOn: integer("The connection, counted from 1, on which the picture rests if none fails.", 1, 50),
  },
};
