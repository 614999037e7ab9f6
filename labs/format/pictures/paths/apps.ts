import { commandList, PATTERN } from "../../schema/schema-condition.ts";
import { flag, mapping, text } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { APP_LIST, appListErrors, type AppOptions } from "./app.ts";

export interface AppsOptions {
  readonly apps: readonly AppOptions[];
  readonly call?: {
    readonly label: string;
    readonly command: string;
    readonly matches?: string;
  };
  readonly history?: string;
  readonly staysUp?: boolean;
  readonly owners?: boolean;
  readonly after?: readonly string[];
}

export const appsFormat: PictureFormat<AppsOptions> = {
  description: "Applications with their Pods, and what belongs to them.",
  required: ["apps"],
  fields: {
    apps: APP_LIST,
    call: mapping("A request from the first application to the second.", ["label", "command"], {
      label: text("A command that prints the address that is called."),
      command: text("A command that sends the request."),
      matches: text(`What its output must match. Without this field, it must succeed. ${PATTERN}`),
    }),
    history: text("A command that prints a line for each revision: its number, its version and any remark."),
    staysUp: flag("The first application must have a running Pod at all times."),
    owners: flag("Adds whether Flux, Helm or an HPA manages each application, covered until a command has shown it."),
    after: commandList("Commands that a check runs on its copy of the cluster before it is drawn."),
  },
  validate: ({ apps, call }) => [...appListErrors(apps), ...patternErrors(["call", "matches"], call?.matches)],
};
