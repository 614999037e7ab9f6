import { flag, name, texts } from "../../schema/schema-parts.ts";
import { labFormatText } from "../../text/catalog.ts";
import type { PictureFormat } from "../format.ts";
import { names } from "./fields.ts";

export interface RankingOptions {
  readonly app: string;
  readonly wanted?: readonly string[];
  readonly fallsBack?: boolean;
  readonly labels?: readonly string[];
  readonly cpus?: boolean;
}

export const rankingFormat: PictureFormat<RankingOptions> = {
  description: "The scheduler's last decision on a Pod: the filters that reject nodes, and the scores of the others.",
  required: ["app"],
  fields: {
    app: name("The workload."),
    wanted: names(
      "The nodes on which its Pod must be able to run, and one of which it must choose. The first is marked.",
    ),
    fallsBack: flag("While those are cordoned, it must run elsewhere. Otherwise it must wait."),
    labels: texts("The keys of the nodes' labels to draw."),
    cpus: flag(
      "For a figure, instead of `wanted`: draws the request and each node's room in whole CPUs, and no labels.",
    ),
  },
  validate: ({ wanted, cpus = false }) => {
    const hasOne = cpus ? wanted === undefined : wanted !== undefined;
    return hasOne ? [] : [{ path: [], message: labFormatText.exactlyOneField({ fields: ["wanted", "cpus"] }) }];
  },
};
