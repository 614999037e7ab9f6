import { commandList } from "../../schema/schema-condition.ts";
import { flag, list, mapping, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

export interface WebhooksOptions {
  readonly requests: readonly {
    readonly command: string;
    readonly namespace: string;
    readonly label: string;
    readonly fails?: boolean;
    readonly after?: readonly string[];
    readonly spare?: boolean;
  }[];
}

const request = mapping("A request to create an object.", ["command", "namespace", "label"], {
  command: text("A kubectl command that creates it."),
  namespace: name("The object's namespace."),
  label: text("What is created. It is not translated."),
  fails: flag("The task wants it to be rejected."),
  after: commandList("Commands that run before this request."),
  spare: flag("It is drawn only if it goes wrong while all other requests go right."),
});

export const webhooksFormat: PictureFormat<WebhooksOptions> = {
  description: "Requests that pass the validating webhooks, each of which has its Pod above it.",
  required: ["requests"],
  fields: { requests: list("The requests.", request, 1) },
};
