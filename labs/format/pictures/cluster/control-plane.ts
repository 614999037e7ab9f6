// The drawings of the control plane.
import { name } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

export interface ComponentsOptions {
  readonly deployment: string;
  readonly node: string;
}

export const componentsFormat: PictureFormat<ComponentsOptions> = {
  description: "How far a Deployment gets through the controller manager, the scheduler and a kubelet.",
  required: ["deployment", "node"],
  fields: {
    deployment: name("The Deployment whose Pods must run."),
    node: name("The worker whose kubelet is drawn."),
  },
};

export interface QuorumOptions {
  readonly switchedOff?: string;
  readonly joining?: string;
}

export const quorumFormat: PictureFormat<QuorumOptions> = {
  description: "The members of etcd, and a write that needs a majority of them.",
  required: [],
  fields: {
    switchedOff: name("A member that the check will switch off."),
    joining: name("A member that the learner must add."),
  },
};
