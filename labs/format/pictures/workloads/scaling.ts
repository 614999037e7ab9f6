// The options of the drawings that show a loop which sets a number of Pods.
import { flag, integer, mapping, matching, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { APP, count, limit, MANIFEST, path, upTo } from "./fields.ts";

export interface AutoscalerOptions {
  readonly app: string;
  readonly min?: number;
  readonly max?: number;
  readonly utilization?: number;
  readonly request?: string;
  readonly replicas?: number;
  readonly manifest?: string;
  readonly storm?: string;
  readonly hasMemoryLimit?: boolean;
  readonly vpa?: boolean;
  readonly queue?: {
    readonly metric: string;
    readonly limits?: readonly { readonly most: number; readonly fromSeconds?: number }[];
    readonly idleReplicas?: number;
  };
}

export const autoscalerFormat: PictureFormat<AutoscalerOptions> = {
  description: "The metric that an HPA reads, its settings, and the Pods that it asks for.",
  required: ["app"],
  fields: {
    app: name("The Deployment."),
    min: count("The minReplicas that the task asks for."),
    max: count("The maxReplicas that the task asks for."),
    utilization: count("The target for CPU that the task asks for, in percent."),
    request: matching("The CPU request that the task asks for.", "^\\d+m$", "200m"),
    replicas: count("The number of Pods that must result."),
    manifest: { ...MANIFEST, description: "The file whose Deployment must not set replicas." },
    storm: text("A command that makes the Pods busy, after which there must be more of them."),
    hasMemoryLimit: flag("The container must have a memory limit."),
    vpa: flag("Adds the VPA of the same name, and the request and the replicas over time."),
    queue: mapping("An external metric, which is drawn over time.", ["metric"], {
      metric: text("Its name."),
      limits: upTo(
        3,
        "The values that it must not exceed.",
        mapping("A limit.", ["most"], {
          most: integer("The value.", 1, 1_000_000),
          fromSeconds: limit("From when in a test run it applies."),
        }),
      ),
      idleReplicas: count("How many replicas may be left at the end."),
    }),
  },
};

export interface ReconcileOptions {
  readonly program: string;
  readonly configMap: string;
  readonly key: string;
  readonly app: string;
  readonly withinSeconds: number;
}

export const reconcileFormat: PictureFormat<ReconcileOptions> = {
  description: "A learner's controller, and how the number of Pods follows the desired one.",
  required: ["program", "configMap", "key", "app", "withinSeconds"],
  limits: ["withinSeconds"],
  fields: {
    program: text("The file that node runs."),
    configMap: name("The ConfigMap with the desired number."),
    key: text("The key of that number."),
    app: { ...APP, description: "The value of the Pods' label app." },
    withinSeconds: limit("How soon a difference must be corrected."),
  },
};

export interface QuarantineOptions {
  readonly app: string;
  readonly replicas: number;
  readonly file: string;
}

export const quarantineFormat: PictureFormat<QuarantineOptions> = {
  description: "The Pods that a ReplicaSet and a Service select. A faulty one must leave both, and keep running.",
  required: ["app", "replicas", "file"],
  fields: {
    app: name("The ReplicaSet and the Service."),
    replicas: integer("How many Pods the ReplicaSet must have.", 1, 4),
    file: path("The file that only the faulty Pod has."),
  },
};
