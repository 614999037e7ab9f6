import { goal } from "../../../checks/goals.ts";
import { allSucceed, type TrafficCheck, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { onHost } from "../lvs-network.ts";
import { phrase } from "../../../model/phrase.ts";

const RACKS = [1, 2];
const PUBLIC_IP = "203.0.113.2";

/** Each end is a host, its interface and that interface's address, if it has one. */
const LINKS = [
  ["tor-1 uplink", "core rack1 10.1.1.1/24"],
  ["tor-2 uplink", "core rack2 10.1.2.1/24"],
  ["core outside 10.1.0.2/30", "nat inside 10.1.0.1/30"],
  [`nat outside ${PUBLIC_IP}/30`, "border inside 203.0.113.1/30"],
  ["border outside 198.51.100.1/24", "internet eth0 198.51.100.7/24"],
] as const;

function connect(from: string, to: string): string {
  return onHost(from, `nc -zv -w 1 ${to}`);
}

/** Each host's interfaces at the start, as `HOST DEVICE`. */
const PORTS: readonly string[] = [
  ...LINKS.flat().map((end) => end.split(" ").slice(0, 2).join(" ")),
  ...RACKS.flatMap((rack) => [`srv-${rack} eth0`, `tor-${rack} to-srv-${rack}`]),
];

/** The connection passes exactly these hosts, over the existing links, and arrives with this source. */
function followsPath(path: string, source: string): TrafficCheck {
  return ([sent]) => {
    const visited = [...new Set(sent?.packets.filter(({ flags }) => flags === "S").map(({ at }) => at))].join(", ");
    const observedSource = sent?.arrivals.at(-1)?.source;
    const packetOnNewLink = sent?.packets.find(
      ({ at, step, device }) => step === "out" && !device.startsWith("br") && !PORTS.includes(`${at} ${device}`),
    );
    if (packetOnNewLink !== undefined)
      return phrase("new-link", { device: packetOnNewLink.device, host: packetOnNewLink.at });
    if (observedSource === undefined) return phrase("no-arrival", { hosts: visited });
    return visited === path && observedSource === source
      ? undefined
      : phrase("other-path", { source: observedSource, hosts: visited });
  };
}

const crossRackTests = [
  [trafficOf([connect("srv-1", "10.1.2.10 22")]), followsPath("srv-1, tor-1, core, tor-2, srv-2", "10.1.1.10")],
  [trafficOf([connect("srv-2", "10.1.1.10 22")]), followsPath("srv-2, tor-2, core, tor-1, srv-1", "10.1.2.10")],
] as const;

export const code: LabCode = {
  checks: {
    racks: goal(
      ...crossRackTests.flatMap(([condition, path]) => [condition("racks", allSucceed), condition("racks/path", path)]),
    ),
    internet: goal(
      ...RACKS.flatMap((rack) => {
        const server = `srv-${rack}`;
        const condition = trafficOf([connect(server, "198.51.100.7 443")]);
        const path = followsPath(`srv-${rack}, tor-${rack}, core, nat, border, internet`, PUBLIC_IP);
        return [
          condition("internet/arrives", ([sent]) =>
            sent?.arrivals.length === 0
              ? phrase("stops", { server, host: sent.packets.at(-1)?.at ?? server })
              : undefined,
          ),
          condition("internet/source", path),
          condition("internet", allSucceed),
        ];
      }),
    ),
    private: goal(
      trafficOf(RACKS.flatMap((rack) => [22, 8443].map((port) => connect("internet", `10.1.${rack}.10 ${port}`))))(
        "private",
        (sent) => {
          const arrival = sent
            .flatMap(({ packets }) => packets)
            .find(({ at, step }) => at.startsWith("srv-") && step === "process");
          return arrival && phrase("reached", { host: arrival.at });
        },
      ),
    ),
  },
};
