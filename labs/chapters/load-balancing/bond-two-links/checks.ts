import { goal, outputOf, prints } from "../../../checks/goals.ts";
import { allSucceed, type TrafficResult, times, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { onHost } from "../lvs-network.ts";
import { phrase } from "../../../model/phrase.ts";

const LINKS = [0, 1];
const CONNECT = onHost("server", "nc -zv -w 1 10.30.0.1 873");
const condition = trafficOf(times(16, CONNECT));

/** The links through which the server sent one connection's packets. */
function linksOf({ packets }: TrafficResult): readonly string[] {
  const sent = packets.filter(({ at, step, device }) => at === "server" && step === "out" && device !== "bond0");
  return [...new Set(sent.map(({ device }) => device))];
}

export const code: LabCode = {
  checks: {
    spread: goal(
      prints(
        "spread/bond",
        [onHost("server", "cat /proc/net/bonding/bond0")],
        /Interface: eth[01][^]*Interface: eth[01]/,
      ),
      condition("spread/address", (sent) => {
        const unbondedSyn = sent
          .flatMap(({ packets }) => packets)
          .find(
            ({ flags, step, device, source, at }) =>
              at === "server" && flags === "S" && step === "route" && (device !== "bond0" || source !== "10.30.0.10"),
          );
        return unbondedSyn && phrase("connection", { source: unbondedSyn.source, device: unbondedSyn.device });
      }),
      {
        reason: "spread/address",
        inWorld: (world) => {
          const [, link] = /^(eth\d).* 10\.30\.0\.10\//m.exec(outputOf(world, [onHost("server", "ip -br addr")])) ?? [];
          return link && phrase("address-on-link", { link });
        },
      },
      condition("spread/connects", allSucceed),
      condition("spread/together", (sent) =>
        sent.some((connection) => linksOf(connection).length > 1) ? phrase("both-links") : undefined,
      ),
      condition("spread", (sent) => {
        const used = [...new Set(sent.flatMap(linksOf))];
        return used.length === LINKS.length ? undefined : phrase("one-link", { link: used.join("") });
      }),
    ),
    failover: goal(
      ...LINKS.map((link) =>
        trafficOf(times(4, CONNECT), [onHost("storage", `ip link set port${link} down`)])("failover", allSucceed),
      ),
      prints(
        "failover/monitor",
        [onHost("server", "grep Polling /proc/net/bonding/bond0")],
        /: (?:[1-9]\d{0,2}|1000)$/,
      ),
    ),
  },
};
