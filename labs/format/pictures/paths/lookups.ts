import { integer, list, mapping, matching, name } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

export interface LookupsOptions {
  readonly pod: string;
  readonly namespace?: string;
  readonly names: readonly {
    readonly name: string;
    readonly maxQueries?: number;
  }[];
}

const NAMES_MAX = 3;

const lookup = mapping("A name that the Pod resolves.", ["name"], {
  name: matching("The name.", "^[a-z0-9][a-z0-9.-]*$", "db.ops"),
  maxQueries: integer("How many names the resolver may try.", 1, 10),
});

export const lookupsFormat: PictureFormat<LookupsOptions> = {
  description: "The DNS queries that a Pod sends for each name.",
  required: ["pod", "names"],
  fields: {
    pod: name("A Pod that has curl."),
    namespace: name("Defaults to default."),
    names: { ...list("The names.", lookup, 1), maxItems: NAMES_MAX },
  },
};
