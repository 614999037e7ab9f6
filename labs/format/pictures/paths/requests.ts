import { commandList, PATTERN } from "../../schema/schema-condition.ts";
import { byName, either, flag, integer, list, mapping, name, text } from "../../schema/schema-parts.ts";
import type { LabFieldError } from "../../source.ts";
import { labFormatText } from "../../text/catalog.ts";
import { errorIf, requireOneOf } from "../../yaml-file.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { APP_LIST, appListErrors, type AppOptions } from "./app.ts";
import { TRAFFIC_FIELDS, trafficErrors, type TrafficOptions } from "./app.ts";

interface RequestOptions {
  readonly command?: string;
  readonly service?: string;
  readonly to?: string | Readonly<Record<string, number>>;
  readonly matches?: string;
  readonly fails?: boolean;
  readonly label?: string;
  readonly after?: readonly string[];
  readonly spare?: boolean;
}

export interface RequestsOptions extends TrafficOptions {
  readonly apps: readonly AppOptions[];
  readonly requests: readonly RequestOptions[];
}

const request = mapping("An HTTP request.", [], {
  command: text(
    "A command with curl or wget. With a Host header or --resolve, it goes through the Ingress controller.",
  ),
  service: name("The Service that it calls, or that its rule must choose. Defaults to the host in the command's URL."),
  to: either(
    "Where it must arrive.",
    name("An application."),
    byName("The percentage for each application.", integer("A percentage.", 0, 100)),
  ),
  matches: text(`What the output must match. Without this field, the command must succeed. ${PATTERN}`),
  fails: flag("The task wants it to fail."),
  label: text("Replaces the URL in the picture. It is not translated."),
  after: commandList("Commands that run before this request."),
  spare: flag("It is drawn only if it goes wrong while all other requests go right."),
});

export const requestsFormat: PictureFormat<RequestsOptions> = {
  description: "The path of requests through Ingresses, routes and Services to Pods.",
  required: ["apps", "requests"],
  fields: {
    apps: APP_LIST,
    requests: list("The requests.", request, 1),
    ...TRAFFIC_FIELDS,
  },
  validate: (options, lab) => [
    ...appListErrors(options.apps),
    ...trafficErrors(options, lab),
    ...options.requests.flatMap((one, index) => requestErrors(one, index, options.apps)),
  ],
};

function requestErrors(
  { command, service, to = {}, matches }: RequestOptions,
  index: number,
  apps: readonly AppOptions[],
): readonly LabFieldError[] {
  const path = ["requests", index];
  const names = apps.map((app) => app.name);
  return [
    ...errorIf((command ?? service) === undefined, path, labFormatText.required({ field: "command" })),
    ...patternErrors([...path, "matches"], matches),
    ...(typeof to === "string" ? [to] : Object.keys(to)).flatMap((app) => requireOneOf([...path, "to"], app, names)),
  ];
}
