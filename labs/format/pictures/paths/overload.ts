import { mapping, name } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { partErrors, type PartOptions, PARTS } from "./app.ts";
import { TRAFFIC_FIELDS, trafficErrors, type TrafficOptions } from "./app.ts";

export interface OverloadOptions extends TrafficOptions {
  readonly app: string;
  readonly server: {
    readonly name: string;
    readonly namespace?: string;
  };
  readonly optional?: string;
  readonly parts?: readonly PartOptions[];
}

export const overloadFormat: PictureFormat<OverloadOptions> = {
  description: "An application, and the memory of a server that it depends on.",
  required: ["app", "server"],
  fields: {
    app: name("The application."),
    server: mapping("The workload that it depends on.", ["name"], {
      name: name("Its name."),
      namespace: name("Defaults to default."),
    }),
    optional: name("Another application that it calls, and that may be down."),
    parts: PARTS,
    ...TRAFFIC_FIELDS,
  },
  validate: (options, lab) => [...partErrors(["parts"], options.parts), ...trafficErrors(options, lab)],
};
