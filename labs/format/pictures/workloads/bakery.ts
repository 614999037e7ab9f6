import { byName, choice, integer, list, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

const GOODS = ["coffee", "cake", "bread"] as const;
const PARTS = [
  "ports",
  "race",
  "volume",
  "restarts",
  "processes",
  "memory",
  "sandbox",
  "nodes",
  "address",
  "hostname",
] as const;

export interface BakeryOptions {
  readonly orders?: readonly (typeof GOODS)[number][];
  readonly show: readonly (typeof PARTS)[number][];
  readonly cpuNeeds?: Readonly<Record<string, number>>;
  readonly containers?: readonly string[];
  readonly files?: Readonly<Record<string, readonly string[]>>;
  readonly request?: string;
  readonly call?: string;
}

export const bakeryFormat: PictureFormat<BakeryOptions> = {
  description: "The containers `shop` and `baker`, what they share, and what their customers get.",
  required: ["show"],
  fields: {
    orders: list("What the three customers request from port 80, in turn.", choice("A path.", GOODS)),
    show: list("The parts to draw. With `race`, the goal is that `shop` loses its port.", choice("A part.", PARTS)),
    cpuNeeds: byName("With `nodes`, the CPU that each container needs.", integer("Millicores.", 1, 64_000)),
    containers: list("Two other containers, which take the places of `shop` and `baker`.", text("A name.")),
    files: byName("With `containers`, the files to watch in each.", list("One or two files.", text("A path."))),
    request: text("With `containers`, the path that customers request from port 80."),
    call: text("With `containers`, the address that the second one calls."),
  },
};
