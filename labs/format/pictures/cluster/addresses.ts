// The drawings of addresses and their holders.
import { choice, integer, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { names } from "./fields.ts";

export interface PoolOptions {
  readonly of: "pod-cidrs" | "pod-addresses" | "load-balancers";
  readonly needs: readonly string[];
  readonly replicas?: number;
  readonly note?: string;
}

export const poolFormat: PictureFormat<PoolOptions> = {
  description: "A pool of up to 16 addresses or blocks, and who holds each.",
  required: ["of", "needs"],
  fields: {
    of: choice("What the pool has.", ["pod-cidrs", "pod-addresses", "load-balancers"]),
    needs: names("The nodes, workloads or Services that each need their own."),
    replicas: integer("With pod-addresses: the number of Pods that the workload must have.", 1, 12),
    note: text("With pod-cidrs: the annotation that a checked picture shows for each node."),
  },
};

export interface FlannelOptions {
  readonly app: string;
}

export const flannelFormat: PictureFormat<FlannelOptions> = {
  description: "Flannel on the first two nodes, from its ConfigMap to a ping between them.",
  required: ["app"],
  fields: { app: name("The workload that must run.") },
};
