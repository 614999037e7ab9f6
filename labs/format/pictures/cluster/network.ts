// The drawings of packets between nodes.
import { commandList } from "../../schema/schema-condition.ts";
import { flag, integer, mapping, matching, name, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { few } from "./fields.ts";

interface Call {
  readonly from: string;
  readonly to: string;
  readonly via?: string;
  readonly command?: string;
  readonly count?: number;
  readonly takes?: number;
  readonly keepsSource?: boolean;
  readonly source?: string;
  readonly direct?: boolean;
  readonly label?: string;
  readonly fails?: boolean;
  readonly after?: readonly string[];
  readonly spare?: boolean;
  readonly later?: boolean;
}

export interface PacketsOptions {
  readonly calls: readonly Call[];
  readonly diagnosis?: boolean;
  readonly link?: { readonly cidr: string; readonly gateway: string };
  readonly tunnel?: { readonly id: number; readonly port: number };
}

const call = mapping("A packet that must arrive with its own source address, and get a reply.", ["from", "to"], {
  from: text("The Pod that sends it, or a host: a node, or a network namespace as NODE:NAME."),
  to: text("The Pod or host that must receive it, or a name for another destination."),
  via: text("The name of the router or bridge between two hosts."),
  count: integer("How often it is sent, if a load balancer chooses among the calls' destinations.", 1, 40),
  takes: integer("How many of these must reach this destination.", 1, 40),
  keepsSource: flag("It must keep its source address, although the destination is no Pod."),
  source: text("The source address with which it must arrive after NAT."),
  direct: flag("It must take no tunnel."),
  command: text("Runs in the sender, with the destination's address for $IP. Defaults to a ping."),
  label: text("What is sent. It is not translated."),
  fails: flag("The task wants it to be stopped."),
  after: commandList("Commands that run first, on a copy of the cluster."),
  later: flag("It belongs to a later step, and is drawn once the packets before it go right."),
  spare: flag("Only a check draws it, and only if it goes wrong while all other packets go right."),
});

export const packetsFormat: PictureFormat<PacketsOptions> = {
  description: "The way of packets between Pods or hosts, and where each is lost.",
  required: ["calls"],
  fields: {
    calls: few("The packets.", call, 8),
    diagnosis: flag(
      "Without facts: the learner must find where a packet is lost. Defaults to true, unless there is a tunnel.",
    ),
    link: mapping("The link of the sending hosts. Their subnets are drawn against it.", ["cidr", "gateway"], {
      cidr: matching("Its addresses.", "^(\\d{1,3}\\.){3}\\d{1,3}/\\d\\d?$", "172.20.4.0/22"),
      gateway: matching("The address of its router.", "^(\\d{1,3}\\.){3}\\d{1,3}$", "172.20.4.1"),
    }),
    tunnel: mapping("The VXLAN tunnel that they must take.", ["id", "port"], {
      id: integer("Its ID.", 0, 16_777_215),
      port: integer("Its UDP port.", 1, 65_535),
    }),
  },
};

export interface EndpointsOptions {
  readonly service: string;
  readonly nodes: readonly string[];
}

export const endpointsFormat: PictureFormat<EndpointsOptions> = {
  description: "The Pods to which the iptables rules of two nodes send a Service's connections.",
  required: ["service", "nodes"],
  fields: {
    service: name("The Service, whose workload has the same name."),
    nodes: { ...few("The nodes.", name("A node."), 2), minItems: 2 },
  },
};

export interface MtuOptions {
  readonly client: string;
  readonly server: string;
  readonly command: string;
}

export const mtuFormat: PictureFormat<MtuOptions> = {
  description: "The MTUs of two Pods, and of the VXLAN tunnel between their nodes.",
  required: ["client", "server", "command"],
  fields: {
    client: name("The workload that downloads."),
    server: name("The workload that responds."),
    command: text("A command that succeeds if the large response arrives."),
  },
};

interface Link {
  readonly host: string;
  readonly interface: string;
  readonly hosts: number;
}

export interface SubnetsOptions {
  readonly node: string;
  readonly block: string;
  readonly router: string;
  readonly links: readonly Link[];
}

const link = mapping("A link that needs the smallest subnet that is large enough.", ["host", "interface", "hosts"], {
  host: name("The network namespace on it."),
  interface: text("The router's interface on it."),
  hosts: integer("The number of hosts that it needs.", 1, 65_534),
});

export const subnetsFormat: PictureFormat<SubnetsOptions> = {
  description: "A block of addresses, divided between the two links of a router.",
  required: ["node", "block", "router", "links"],
  fields: {
    node: name("The node that has the network namespaces."),
    block: matching("The block.", "^(\\d{1,3}\\.){3}\\d{1,3}/\\d\\d?$", "192.168.40.0/24"),
    router: name("The router's network namespace."),
    links: { ...few("The links.", link, 2), minItems: 2 },
  },
};
