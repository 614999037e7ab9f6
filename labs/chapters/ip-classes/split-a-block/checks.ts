import { contains, overlaps, parseCidr, parseIpv4, sizeOf, type World, type Cidr } from "@workbook/engine";
import { type Condition, goal } from "../../../checks/goals.ts";
import {
  addressesOf,
  allPings,
  getsReply,
  hostPing,
  memoizeByWorld,
  throughRouters,
  untranslated,
} from "../../../checks/network/pings.ts";
import { allAddressesOf } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const BLOCK = "192.168.40.0/24";
const LINKS = [
  { host: "office", device: "eth1", prefixLength: 25 },
  { host: "workshop", device: "eth2", prefixLength: 27 },
] as const;

/** For each link, the addresses of the router and of the host. */
const addresses = memoizeByWorld((world) =>
  LINKS.map(({ host, device }) => [addressesOf(world, "router", device), allAddressesOf(world, host)]),
);

function subnetOf(address = ""): Cidr {
  return parseCidr(address) ?? { first: 0, prefixLength: 0 };
}

function ipOf(address = ""): string {
  return address.replace(/\/.*/, "");
}

/** Reports the first link that lacks exactly one address at each end, or whose addresses are invalid. */
function eachLink(reason: string, isInvalid: (ends: readonly string[], prefixLength: number) => boolean): Condition {
  const inWorld = (world: World): Fact | undefined =>
    LINKS.flatMap(({ host, prefixLength }, index) => {
      const [router = [], hostAddresses = []] = addresses(world)[index] ?? [];
      const isWrong =
        router.length !== 1 || hostAddresses.length !== 1 || isInvalid([...router, ...hostAddresses], prefixLength);
      return isWrong
        ? phrase("link-addresses", {
            host,
            own: hostAddresses.length > 0 ? hostAddresses : phrase("no-value"),
            router: router.length > 0 ? router : phrase("no-value"),
          })
        : [];
    })[0];
  return { reason, inWorld };
}

function isUsableHostAddress(address: string): boolean {
  const subnet = subnetOf(address);
  const ip = parseIpv4(ipOf(address)) ?? 0;
  return contains(subnetOf(BLOCK), ip) && ip !== subnet.first && ip !== subnet.first + sizeOf(subnet) - 1;
}

const noOverlap: Condition = {
  reason: "subnets/overlap",
  inWorld: (world) => {
    const [one, other] = addresses(world).map(([router]) => router?.[0]);
    return overlaps(subnetOf(one), subnetOf(other))
      ? phrase("overlap", { one: one ?? "", other: other ?? "" })
      : undefined;
  },
};

export const code: LabCode = {
  checks: {
    subnets: goal(
      eachLink("subnets", ([router, host]) => router === host || subnetOf(router).first !== subnetOf(host).first),
      eachLink("subnets/size", (ends, wanted) => ends.some((address) => subnetOf(address).prefixLength !== wanted)),
      eachLink("subnets/usable", (ends) => !ends.every(isUsableHostAddress)),
      noOverlap,
    ),
    reach: goal(
      allPings(
        "reach",
        (world) => [
          hostPing(world, "office", "workshop", ipOf(addresses(world)[1]?.[1]?.[0])),
          hostPing(world, "workshop", "office", ipOf(addresses(world)[0]?.[1]?.[0])),
        ],
        getsReply,
        untranslated,
        throughRouters(1),
      ),
    ),
  },
};
