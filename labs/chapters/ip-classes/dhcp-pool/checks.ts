import { inHost, onNode, onSwitch } from "../../../checks/network/node-commands.ts";
import { fork } from "../../../checks/fork.ts";
import { type Condition, goal, outputOf } from "../../../checks/goals.ts";
import {
  addressesOf,
  allPings,
  getsReply,
  hostPing,
  memoizeByWorld,
  throughRouters,
  describeHostAddresses,
} from "../../../checks/network/pings.ts";
import { allAddressesOf, networkOf } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const WEB = "198.51.100.10";
const PCS = ["pc-1", "pc-2", "pc-3"];
const GUESTS = [1, 2, 3, 4, 5].map((number) => `guest-${number}`);
const LEASED = /inet 10\.30\.0\.1\d\d\/24 .*dynamic/;

/** The world after five more hosts have joined the link and asked for an address. */
const withGuests = memoizeByWorld((world) => {
  const steps = GUESTS.flatMap((name) => [...onSwitch(name), `ip netns exec ${name} dhcpcd -1 eth0`]);
  return fork(world, [onNode("worker-1", ...steps)]).world;
});

const insideThePool: Condition = {
  reason: "guests/range",
  inWorld: (world) => {
    const servers = Object.values(networkOf(world, "worker-1").spaces).flatMap(({ dhcp, listeners }) =>
      Object.values(listeners).includes("dnsmasq") ? Object.values(dhcp) : [],
    );
    const used = servers.flatMap(({ ranges, hosts }) => [
      ...ranges.flatMap(({ first, last }) => [first, last]),
      ...Object.values(hosts),
    ]);
    const outside = used.find((ip) => !/^10\.30\.0\.1\d\d$/.test(ip));
    return outside && phrase("outside-pool", { address: outside });
  },
};

const guestsLeased: Condition = {
  reason: "guests",
  inWorld: (world) => {
    const [address] = addressesOf(withGuests(world), "guest-5");
    if (address === undefined) return phrase("no-lease");
    return /^10\.30\.0\.\d+\/24$/.test(address) ? undefined : phrase("lease", { address });
  },
};

const onlyLeased: Condition = {
  reason: "leased",
  inWorld: (world) =>
    PCS.flatMap((name) => {
      const lines = outputOf(world, [inHost(name, "ip addr show eth0")]).match(/inet .*/g) ?? [];
      const isRight = allAddressesOf(world, name).length === 1 && LEASED.test(lines[0] ?? "");
      return isRight ? [] : [describeHostAddresses(name, allAddressesOf(world, name))];
    })[0],
};

export const code: LabCode = {
  checks: {
    leased: goal(
      onlyLeased,
      allPings("leased/gateway", (world) => [hostPing(world, "pc-3", "web", WEB)], getsReply),
      allPings(
        "leased/others",
        (world) => PCS.map((name) => hostPing(world, name, "web", WEB)),
        getsReply,
        throughRouters(1),
      ),
    ),
    guests: goal(
      insideThePool,
      guestsLeased,
      allPings(
        "guests/gateway",
        (world) => GUESTS.map((name) => hostPing(withGuests(world), name, "web", WEB)),
        getsReply,
        throughRouters(1),
      ),
    ),
  },
};
