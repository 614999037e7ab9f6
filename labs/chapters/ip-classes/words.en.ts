import type { LabWords, MisconceptionWords } from "../../words/words.ts";
import { words as cidrPlan } from "./cidr-plan/words.en.ts";
import { words as classifyTwenty } from "./classify-twenty/words.en.ts";
import { words as repairTheTable } from "./repair-the-table/words.en.ts";
import { words as threeWaysOfZero } from "./three-ways-of-zero/words.en.ts";
import { words as wrongMask } from "./wrong-mask/words.en.ts";
import { words as splitABlock } from "./split-a-block/words.en.ts";
import { words as dhcpPool } from "./dhcp-pool/words.en.ts";
import { words as allHosts } from "./all-hosts/words.en.ts";

/** The words of chapter 11: its labs, and its beliefs in the words of somebody who holds them. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "ip-classes/repair-the-table": repairTheTable,
  "ip-classes/classify-twenty": classifyTwenty,
  "ip-classes/three-ways-of-zero": threeWaysOfZero,
  "ip-classes/cidr-plan": cidrPlan,
  "ip-classes/wrong-mask": wrongMask,
  "ip-classes/split-a-block": splitABlock,
  "ip-classes/dhcp-pool": dhcpPool,
  "ip-classes/all-hosts": allHosts,
};

export const misconceptionWords: Readonly<Record<string, MisconceptionWords>> = {
  "ip-classes/127-is-ordinary": {
    belief: "Addresses that begin with 127 are ordinary addresses in class A or class B.",
    truth: "127 belongs to class A by its leading bit, but the whole block is reserved for loopback.",
  },
  "ip-classes/172-is-private": {
    belief: "Every address that begins with 172 is private.",
    truth: "Only 172.16.0.0/12 is private. It runs from 172.16.0.0 to 172.31.255.255.",
  },
  "ip-classes/three-private-ranges": {
    belief: "Every address outside the three private blocks is public.",
    truth: "Other blocks are set aside too, including shared, link-local and documentation addresses.",
  },
  "ip-classes/240-is-free": {
    belief: "Class E is free space that any cluster can use.",
    truth: "240.0.0.0/4 is reserved. Linux can use it, but many other systems and routers drop its packets.",
  },
  "ip-classes/broadcast-is-world-wide": {
    belief: "255.255.255.255 reaches every host, however large the network.",
    truth: "It reaches only the local link, because routers do not forward it.",
  },
  "ip-classes/zero-is-a-destination": {
    belief: "0.0.0.0 is a destination address that means all hosts.",
    truth:
      "It is the source address of a host that has none yet, or a server's wildcard address. Only the prefix 0.0.0.0/0 matches every destination.",
  },
  "ip-classes/default-route-wins": {
    belief: "The default route, or the first line of the routing table, takes priority.",
    truth:
      "The matching route with the longest prefix wins, so the default route applies only when no other route matches.",
  },
  "ip-classes/loopback-is-the-node": {
    belief: "localhost in a Pod is the node.",
    truth: "Each Pod has its own network namespace, so localhost in a Pod is that Pod.",
  },
  "ip-classes/private-never-clashes": {
    belief: "Private addresses cannot conflict with another network's addresses.",
    truth: "They conflict as soon as you connect two networks that use the same block.",
  },
  "ip-classes/every-address-is-a-host": {
    belief: "A /26 has room for 64 hosts.",
    truth:
      "It holds 62, because the network and broadcast addresses are reserved. A Pod CIDR also loses one address to the gateway.",
  },
  "ip-classes/class-decides": {
    belief: "Routers derive the mask from the class of an address.",
    truth: "Since CIDR was introduced in 1993, each route has carried its own prefix length.",
  },
  "ip-classes/link-local-is-broken": {
    belief: "A 169.254.x.x address means that the network is broken.",
    truth: "Link-local addresses work on their own link, and clouds use them deliberately for the metadata service.",
  },
};
