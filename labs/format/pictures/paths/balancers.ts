// The drawings of what chooses a backend: an AWS load balancer, or a node's DNAT rule. Their objects are in `default`.
import { flag, integer, list, mapping, matching, name } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

interface AlbRequest {
  readonly host: string;
  readonly path: string;
  readonly to: string;
  readonly spare?: boolean;
}

export interface AlbOptions {
  readonly ingress: string;
  readonly requests: readonly AlbRequest[];
}

const request = mapping("An HTTP request.", ["host", "path", "to"], {
  host: matching("Its Host header.", "^[a-z0-9.-]+$", "shop.example"),
  path: matching("Its path.", "^/[\\w./-]*$", "/cart"),
  to: name("The Service that it must reach."),
  spare: flag("It is drawn only if it goes wrong while all other requests go right."),
});

export const albFormat: PictureFormat<AlbOptions> = {
  description: "The rules of an Application Load Balancer in their order, and the one that takes each request.",
  required: ["ingress", "requests"],
  fields: {
    ingress: name("The Ingress."),
    requests: list("The requests.", request, 1),
  },
};

export interface NlbOptions {
  readonly service: string;
  readonly pod: string;
  readonly port: number;
  readonly neighbor: string;
}

export const nlbFormat: PictureFormat<NlbOptions> = {
  description: "The path from a Network Load Balancer to a Pod, which must be direct and keep the client's address.",
  required: ["service", "pod", "port", "neighbor"],
  fields: {
    service: name("The Service."),
    pod: name("Its only Pod."),
    port: integer("The HTTP port of both. NetworkPolicies must open it to the internet, and no other.", 1, 65_535),
    neighbor: name("A Pod that NetworkPolicies must keep out."),
  },
};

interface Flow {
  readonly from: string;
  readonly sourcePort: number;
  readonly to: string;
}

export interface ConntrackOptions {
  readonly node: string;
  readonly address: string;
  readonly port: number;
  readonly flows: readonly Flow[];
  readonly newFlowsTo: string;
}

const flow = mapping("A running flow.", ["from", "sourcePort", "to"], {
  from: name("The Pod that sends it."),
  sourcePort: integer("Its source port.", 1, 65_535),
  to: name("The Pod that it must reach."),
});

export const conntrackFormat: PictureFormat<ConntrackOptions> = {
  description: "UDP flows to a virtual address, each of which follows its conntrack entry or else a DNAT rule.",
  required: ["node", "address", "port", "flows", "newFlowsTo"],
  fields: {
    node: name("The node of the senders."),
    address: matching("The virtual address.", "^\\d+(\\.\\d+){3}$", "10.200.0.30"),
    port: integer("Its port.", 1, 65_535),
    flows: list("The running flows.", flow, 1),
    newFlowsTo: name("The Pod that every new flow must reach."),
  },
};
