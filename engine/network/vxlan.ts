// After RFC 7348 and Linux drivers/net/vxlan: a frame travels as the load of a packet of UDP between two machines. Not modelled: multicast, learning from the other end.
import type { Space } from "./fabric.ts";
import { lengthOf, packetOf, type Udp } from "./frame.ts";
import { sourceFor } from "./routing.ts";
import { type At, note, spaceIn, type Travel } from "./travel.ts";

/** The row of the forwarding table for everybody who is not in it. */
const ANYBODY = "00:00:00:00:00:00";
const HEAD_BYTES = 8;

export function encapsulate(travel: Travel, { space, device, frame }: At): void {
  const { devices, forwarding } = spaceIn(travel, space);
  const { tunnel } = devices[device] ?? {};
  const row = forwarding[`${device} ${frame.destination}`] ?? forwarding[`${device} ${ANYBODY}`] ?? tunnel;
  if (tunnel === undefined || row?.remote === undefined)
    return note(travel, {
      space,
      device,
      frame,
      step: "bridge",
      decision: "dropped",
      row: `${frame.destination}: unknown`,
    });
  const { network, port, local } = tunnel;
  const body: Udp = { protocol: "udp", sourcePort: 49_152, destinationPort: port, tunnelled: { network, frame } };
  const source = local === "" ? sourceFor(spaceIn(travel, space), row.remote) : local;
  const packet = packetOf({ source, destination: row.remote }, body, HEAD_BYTES + lengthOf(frame));
  travel.moves.push({ kind: "send", space, packet });
}

/** Whether the packet belongs to a tunnel that ends here; the frame in it then arrives at the tunnel's device. */
export function decapsulate(travel: Travel, space: string, { tunnelled, destinationPort }: Udp): boolean {
  const device =
    tunnelled === undefined ? undefined : endOf(spaceIn(travel, space), tunnelled.network, destinationPort);
  if (tunnelled === undefined || device === undefined) return false;
  travel.moves.push({ kind: "arrive", space, device, frame: tunnelled.frame });
  return true;
}

function endOf({ devices }: Space, network: number, port: number): string | undefined {
  return Object.keys(devices).find((name) => {
    const { tunnel, isUp } = devices[name] ?? {};
    return isUp === true && tunnel?.network === network && tunnel.port === port;
  });
}
