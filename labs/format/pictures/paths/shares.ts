import { commandList } from "../../schema/schema-condition.ts";
import { byName, choice, either, integer, list, mapping, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

export interface SharesOptions {
  readonly command: string;
  readonly service?: string;
  readonly app?: string;
  readonly proxy?: string;
  readonly splits?: readonly Split[];
  readonly health?: string;
  readonly among?: "pods" | "directors" | "links";
}

interface Split {
  readonly count: number;
  readonly wanted: Readonly<Record<string, number | "some">>;
  readonly command?: string;
  readonly label?: string;
  readonly after?: readonly string[];
}

const REQUESTS_MAX = 40;

const split = mapping("Separate requests, and the Pods that must get them.", ["count", "wanted"], {
  count: integer("How often the command runs.", 1, REQUESTS_MAX),
  wanted: byName(
    "The requests that each Pod must get.",
    either("A Pod's requests.", integer("Their number.", 0, REQUESTS_MAX), choice("At least one.", ["some"])),
  ),
  command: text("Replaces the picture's command."),
  label: text("What is sent. It is not translated."),
  after: commandList("Commands that run first, on a copy of the cluster."),
});

export const sharesFormat: PictureFormat<SharesOptions> = {
  description: "How the requests on one connection are distributed among Pods, each of which must get some.",
  required: ["command"],
  fields: {
    command: text("A command that sends the requests. Without splits, each response must name its Pod."),
    service: text("The Service that it calls, or with splits whatever else distributes the requests."),
    app: name("The application that responds."),
    proxy: name("An nginx Deployment that can distribute the requests."),
    among: choice("What the splits name. Directors are network namespaces with IPVS. Defaults to pods.", [
      "pods",
      "directors",
      "links",
    ]),
    health: text("A path at which the Pods report their health. A split then says whose health its commands change."),
    splits: list("Tests to draw instead of one connection: the first that goes wrong, or else the last.", split, 1),
  },
  validate: ({ splits, service, app, proxy }) =>
    splits === undefined && [service, app, proxy].includes(undefined)
      ? [{ path: [], message: "needs either splits, or service, app and proxy" }]
      : [],
};
