import { hostsIn } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";
import { devicesBetween } from "../../../chapters/load-balancing/data-center.ts";

/**
 * The highest-layer field that each device must read. Source: linuxvirtualserver.org, tech.meituan.com (MGW), RFC 3022
 * (ports), kubernetes.io (Ingress).
 */
const HIGHEST_FIELD_READ = {
  tor: "mac",
  core: "ip",
  border: "ip",
  lvs: "port",
  mgw: "port",
  nat: "port",
  nginx: "url",
  ingress: "url",
} as const;

const SERVERS = 48;

export const code: LabCode = { calculated };

function calculated(): Truth {
  const lengths = Array.from({ length: 8 }, (_, index) => 31 - index);
  const isEnough = (prefixLength: number): boolean => hostsIn({ first: 0, prefixLength }) >= SERVERS;
  return {
    devices: HIGHEST_FIELD_READ,
    "same-rack": devicesBetween("server-a1", "server-a2") ?? 0,
    "other-rack": devicesBetween("server-a1", "server-b1") ?? 0,
    "other-site": devicesBetween("server-a1", "server-z1") ?? 0,
    usable: hostsIn({ first: 0, prefixLength: 24 }),
    smallest: lengths.find(isEnough) ?? 0,
    left: workingBorderRouters(["border-static carrier-1", "border-bgp carrier-2"]),
  };
}

/** Returns which of the two border routers still reach the internet when these links are down. */
function workingBorderRouters(broken: readonly string[]): string {
  const reachesInternet = (border: string, other: string): boolean =>
    devicesBetween(border, "internet", [...broken, `core ${other}`, `core ${border}`]) !== undefined;
  const staticWorks = reachesInternet("border-static", "border-bgp");
  const bgpWorks = reachesInternet("border-bgp", "border-static");
  if (staticWorks && bgpWorks) return "both";
  if (staticWorks) return "static";
  return bgpWorks ? "bgp" : "none";
}
