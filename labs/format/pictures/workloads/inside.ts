// The options of the drawings that show the inside of a Pod.
import type { PolicyPeer } from "@workbook/engine";
import { validateSchema } from "../../schema/json-schema.ts";
import { condition, fieldsOf } from "../../schema/schema-condition.ts";
import { ANY, byName, choice, exactlyOne, integer, mapping, matching, name, text } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { AFTER, APP, MANIFEST, path, pattern, upTo } from "./fields.ts";

export interface SocketsOptions {
  readonly pod: string;
  readonly service: string;
  readonly manifest?: string;
}

export const socketsFormat: PictureFormat<SocketsOptions> = {
  description: "The ports of one Pod, with the containers that hold them, their probes and a Service.",
  required: ["pod", "service"],
  fields: { pod: APP, service: name("The Service, each of whose ports must lead to a server."), manifest: MANIFEST },
};

export interface SettingsOptions {
  readonly app: string;
  readonly manifest?: string;
  readonly variables?: readonly { readonly name: string; readonly from: string }[];
  readonly page?: { readonly configMap: string; readonly key: string; readonly directory: string };
}

const variable = mapping("A variable.", ["name", "from"], {
  name: matching("Its name, which is also its key.", "^\\w+$", "CURRENCY"),
  from: matching("Where it must come from.", "^(configmap|secret)/[a-z0-9.-]+$", "configmap/shop"),
});

export const settingsFormat: PictureFormat<SettingsOptions> = {
  description: "Where a container's variables come from, or the page that it serves.",
  required: ["app"],
  fields: {
    app: APP,
    manifest: MANIFEST,
    variables: upTo(3, "The variables that must come from a ConfigMap or a Secret.", variable),
    page: mapping("The page that must come from a ConfigMap.", ["configMap", "key", "directory"], {
      configMap: name("The ConfigMap."),
      key: text("The key of the page."),
      directory: path("The directory that the server on port 80 serves."),
    }),
  },
  validate: (options) => validateSchema(options, exactlyOne(["variables", "page"], byName("The options.", ANY)), []),
};

const ABILITIES = [
  "root",
  "escalation",
  "capabilities",
  "syscalls",
  "rootFiles",
  "token",
  "nodeFiles",
  "nodeWrites",
  "nodeProcesses",
  "devices",
  "nodeNetwork",
] as const;

export interface PrivilegesOptions {
  readonly app: string;
  readonly manifest?: string;
  readonly drops: readonly (typeof ABILITIES)[number][];
  readonly user?: number;
  readonly directory?: string;
  readonly connections?: readonly {
    readonly direction: "in" | "out";
    readonly from: readonly PolicyPeer[];
    readonly to: readonly PolicyPeer[];
  }[];
  readonly job: {
    readonly name: string;
    readonly after?: readonly string[];
    readonly command: string;
    readonly matches?: string;
  };
}

export const privilegesFormat: PictureFormat<PrivilegesOptions> = {
  description: "What a container can get at, and the job that it must still do.",
  required: ["app", "drops", "job"],
  fields: {
    app: APP,
    manifest: MANIFEST,
    drops: upTo(7, "What it must lose.", choice("An ability.", ABILITIES)),
    user: integer("With root: the UID that it must have. Without it, runAsNonRoot is required.", 1, 2_147_483_647),
    directory: path("With nodeFiles: the directory of the node that it may mount."),
    connections: upTo(
      2,
      "The connections that NetworkPolicies must block.",
      mapping("As in the condition policies.", ["direction", "from", "to"], {
        direction: choice("Whether they go into the Pod or out of it.", ["in", "out"]),
        ...fieldsOf(fieldsOf(condition)["policies"] ?? {}, "open"),
      }),
    ),
    job: mapping("What must still work.", ["name", "command"], {
      name: text("Its name in the picture, which is not translated."),
      after: AFTER,
      command: text("A command that must succeed."),
      matches: pattern("What its output must match."),
    }),
  },
  validate: ({ job }) => patternErrors(["job", "matches"], job.matches),
};
