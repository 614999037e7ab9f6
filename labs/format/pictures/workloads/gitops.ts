// The options of the drawing that compares Git with the cluster.
import { flag, integer, mapping, matching, name, text } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { NAMESPACE, pattern, upTo } from "./fields.ts";

export interface GitopsOptions {
  readonly repository: string;
  readonly object: string;
  readonly field: string;
  readonly namespace?: string;
  readonly wanted?: string;
  readonly never?: string;
  readonly notInGit?: boolean;
  readonly kept?: readonly string[];
  readonly replaces?: string;
  readonly noNewJobs?: boolean;
  readonly page?: {
    readonly command: string;
    readonly matches: string;
  };
  readonly autoscaler?: {
    readonly name: string;
    readonly peak: number;
  };
}

const OBJECT = String.raw`^[a-z][a-z\d.]*/[a-z\d.-]+$`;

export const gitopsFormat: PictureFormat<GitopsOptions> = {
  description: "One field in Git and in the cluster, the difference between the two, and Flux's runs, over time.",
  required: ["repository", "object", "field"],
  fields: {
    repository: name("A repository on git.workbook.example. Its manifests are read without Kustomize."),
    object: matching("The object.", OBJECT, "deployment/web"),
    field: matching("The path of its field.", String.raw`^[\w.-]+$`, "spec.template.spec.containers.0.image"),
    namespace: NAMESPACE,
    wanted: pattern("What the field must match in the end."),
    never: pattern("What the field must not match in the cluster at any time."),
    notInGit: flag("Git must not set the field."),
    kept: upTo(2, "Objects in default that must not be deleted.", matching("An object.", OBJECT, "pvc/data")),
    replaces: matching(
      "An object with the same field and namespace, which must be gone in the end.",
      OBJECT,
      "deployment/old",
    ),
    noNewJobs: flag("No Job may be created in the namespace. Only a check draws the Jobs."),
    page: mapping("The page that is served. With it, only a check says what is wrong in Git.", ["command", "matches"], {
      command: text("A command that prints it."),
      matches: pattern("What it must match."),
    }),
    autoscaler: mapping(
      "An HPA that writes the field, and must end with the limits that it began with.",
      ["name", "peak"],
      {
        name: name("Its name."),
        peak: integer("The number of Pods that it asks for at the end of a check.", 1, 20),
      },
    ),
  },
  validate: ({ wanted, never, page }) => [
    ...patternErrors(["page", "matches"], page?.matches),
    ...patternErrors(["wanted"], wanted),
    ...patternErrors(["never"], never),
  ],
};
