import { commandList } from "../../schema/schema-condition.ts";
import { name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

export interface SharesOptions {
  readonly command: string;
  readonly service: string;
  readonly app: string;
  readonly proxy: string;
  readonly thenAfter?: readonly string[];
}

export const sharesFormat: PictureFormat<SharesOptions> = {
  description: "How the requests on one connection are distributed among Pods, each of which must get some.",
  required: ["command", "service", "app", "proxy"],
  fields: {
    command: text("A command that sends the requests. Each response must name its Pod."),
    service: name("The Service that it calls."),
    app: name("The application that responds."),
    proxy: name("An nginx Deployment that can distribute the requests."),
    thenAfter: commandList("If all is well, a failed check runs these commands and sends the requests again."),
  },
};
