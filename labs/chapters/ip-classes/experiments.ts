// Experiments that verify this chapter's quiz answers, mostly against the registry of special-purpose addresses.
import { classOf, type Cidr, hostsIn, parseCidr, specialBlockOf } from "@workbook/engine";
import type { Experiment, Experiments } from "../../model/experiment.ts";
import { printedBy, worldWith } from "../../authoring/small-world.ts";

function cidr(text: string): Cidr {
  return parseCidr(text) ?? { first: 0, prefixLength: 0 };
}

function blockNameOf(ip: string): string {
  return specialBlockOf(ip)?.name ?? "none";
}

const loopback: Experiment = () =>
  blockNameOf("127.0.0.1") === "loopback" && blockNameOf("126.0.0.1") === "none" ? "loopback" : "ordinary";
const justPastPrivateRange: Experiment = () => (blockNameOf("172.32.0.1") === "none" ? "public" : "private");
const classE: Experiment = () => (specialBlockOf("240.0.0.1")?.isDestination === false ? "no" : "yes");
const broadcast: Experiment = () =>
  specialBlockOf("255.255.255.255")?.isForwardable === false ? "segment" : "everywhere";
const unspecifiedAddress: Experiment = () =>
  specialBlockOf("0.0.0.0")?.isDestination === false ? "never" : "everybody";
const linkLocal: Experiment = () =>
  specialBlockOf("169.254.169.254")?.isDestination === true ? "works-on-its-link" : "broken";
const multicast: Experiment = () => (specialBlockOf("224.0.0.1")?.isForwardable === false ? "segment" : "world");
const hosts: Experiment = ({ prefix = 26 }) => hostsIn(cidr(`192.168.0.0/${prefix}`));
const firstOctetOfClassB: Experiment = () =>
  Array.from({ length: 256 }, (_, first) => first).findIndex((first) => classOf(`${first}.0.0.1`) === "B");

function loopbackOfAPod(): string {
  const pod = (name: string, image: string): string =>
    `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name} }\nspec: { containers: [{ name: a, image: "${image}", ${image === "busybox" ? 'command: [sleep, "3600"]' : "env: []"} }] }\n`;
  const world = worldWith(`${pod("web", "nginx:1.27")}---\n${pod("side", "busybox")}`, 20_000);
  return printedBy(world, "kubectl exec side -- wget -qO- localhost:80").includes("nginx") ? "node" : "pod";
}

export const experiments: Experiments = {
  "ip-loopback": loopback,
  "ip-172-32": justPastPrivateRange,
  "ip-class-e": classE,
  "ip-broadcast": broadcast,
  "ip-zero": unspecifiedAddress,
  "ip-link-local": linkLocal,
  "ip-multicast": multicast,
  "ip-hosts": hosts,
  "ip-first-of-b": firstOctetOfClassB,
  "ip-loopback-of-a-pod": loopbackOfAPod,
};
