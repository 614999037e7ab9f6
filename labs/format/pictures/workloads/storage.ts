// The options of the drawings that show data on volumes.
import { flag, mapping, matching, name } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { APP, NAMESPACE, path, pattern, upTo } from "./fields.ts";

const CLAIM = name("The PersistentVolumeClaim.");
const SIZE = "^\\d+[KMGT]i?$";

export interface VolumesOptions {
  readonly file: string;
  readonly namespace?: string;
  readonly mounts: readonly {
    readonly pod: string;
    readonly claim: string;
    readonly matches?: string;
    readonly size?: string;
  }[];
  readonly replacesPod?: boolean;
}

export const volumesFormat: PictureFormat<VolumesOptions> = {
  description: "The way from a file that a Pod reads, through its claim, to a volume.",
  required: ["file", "mounts"],
  fields: {
    file: path("The file in the container."),
    namespace: NAMESPACE,
    mounts: upTo(
      3,
      "The Pods and their claims.",
      mapping("A Pod that must use a claim.", ["pod", "claim"], {
        pod: APP,
        claim: CLAIM,
        matches: pattern("What the file must match. Without it, the volume must be new and empty."),
        size: matching("With replacesPod: what the claim must request.", SIZE, "2Gi"),
      }),
    ),
    replacesPod: flag("The first Pod writes the file and is deleted, and its replacement must find the file."),
  },
  validate: ({ mounts }) =>
    mounts.flatMap(({ matches }, index) => patternErrors(["mounts", index, "matches"], matches)),
};

export interface ProvisioningOptions {
  readonly pod: string;
  readonly claim: string;
  readonly growsTo: string;
}

export const provisioningFormat: PictureFormat<ProvisioningOptions> = {
  description: "The volume that a StorageClass makes. It must be able to grow, and outlive its claim.",
  required: ["pod", "claim", "growsTo"],
  fields: { pod: APP, claim: CLAIM, growsTo: matching("A size above the claim's.", SIZE, "2Gi") },
};

export interface WritersOptions {
  readonly app: string;
  readonly nodes: readonly string[];
}

export const writersFormat: PictureFormat<WritersOptions> = {
  description: "The processes that write to a StatefulSet's volume. There must never be two at once.",
  required: ["app", "nodes"],
  fields: {
    app: name("The StatefulSet, which has one Pod with one container."),
    nodes: upTo(2, "The nodes on which it can run.", name("A node.")),
  },
};
