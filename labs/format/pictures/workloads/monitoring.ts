// The options of the drawings that show what is measured.
import { integer, list, mapping, name, number, text } from "../../schema/schema-parts.ts";
import { requireOneOf } from "../../yaml-file.ts";
import type { PictureFormat } from "../format.ts";
import { limit, MANIFEST, path, upTo } from "./fields.ts";

export interface LatencyOptions {
  readonly services: readonly { readonly name: string; readonly path?: string; readonly calls?: readonly string[] }[];
  readonly withinMillis: number;
}

export const latencyFormat: PictureFormat<LatencyOptions> = {
  description: "How long each service of a request takes. Only the slowest one may be changed.",
  required: ["services", "withinMillis"],
  fields: {
    services: upTo(
      6,
      "Each caller comes before those that it calls.",
      mapping("A Deployment with a Service on port 80.", ["name"], {
        name: name("The name of both."),
        path: path("What to request. Defaults to /."),
        calls: list("The services that it calls, in order.", name("A later service.")),
      }),
    ),
    withinMillis: integer("How soon the first one must respond.", 1, 5000),
  },
  validate: ({ services }) =>
    services.flatMap(({ calls = [] }, index) => {
      const later = services
        .slice(index + 1)
        .map((service) => service.name)
        .filter((one) => services.findIndex((service) => service.name === one) > index);
      return calls.flatMap((callee, place) => requireOneOf(["services", index, "calls", place], callee, later));
    }),
};

export interface QueriesOptions {
  readonly queries: readonly {
    readonly file: string;
    readonly rates: readonly { readonly job?: string; readonly name?: string; readonly rate: number }[];
  }[];
}

const rate = mapping("One series.", ["rate"], {
  job: name("Its label job. Without it, the query must return a single series."),
  name: text("Its name in the picture, which is not translated. Defaults to the job."),
  rate: { ...number("Its true value, per second."), minimum: 1 },
});

export const queriesFormat: PictureFormat<QueriesOptions> = {
  description: "What the learner's PromQL queries return, against the true rates.",
  required: ["queries"],
  fields: {
    queries: upTo(
      2,
      "The queries.",
      mapping("A query.", ["file", "rates"], {
        file: { ...MANIFEST, description: "Its file." },
        rates: upTo(3, "What it must return.", rate),
      }),
    ),
  },
};

export interface PagingOptions {
  readonly firesWithinMinutes: number;
  readonly endsWithinMinutes: number;
}

export const pagingFormat: PictureFormat<PagingOptions> = {
  description: "An alerting rule against its threshold, on the test days of the lab's code.",
  required: ["firesWithinMinutes", "endsWithinMinutes"],
  limits: ["firesWithinMinutes", "endsWithinMinutes"],
  fields: {
    firesWithinMinutes: limit("How soon after the start of an outage it must fire."),
    endsWithinMinutes: limit("How soon after the end of an outage it must end."),
  },
};
