// The way in for a client outside the cluster: the load balancers, the nodes and their ports. One that the client calls
// but no Service has is dashed.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { centerOf, pathOf, sCurve } from "../../../views/geometry.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Client, Proxies, Station } from "./balancers.tsx";
import { colorOf } from "./cups.tsx";
import type { LoadsScene } from "./layout.ts";
import type { Entrance, Loads } from "./model.ts";

/** They lie below everything else, with lines from a load balancer that may pick any node. */
export function Nodes({ loads: { entrances }, layout }: LoadsScene): ReactNode {
  const nodes = [...(layout.entrances?.nodes ?? [])];
  const lines = (entrances?.balancers ?? []).flatMap(({ address, service }) => {
    const from = layout.entrances?.balancers.get(address);
    const port = entrances?.ports.find((one) => service?.isLocal === false && one.service?.name === service.name);
    const ports = nodes.flatMap(([, node]) => node.ports.get(port?.address ?? "") ?? []);
    return from === undefined ? [] : ports.map((to) => sCurve(centerOf(from), centerOf(to)));
  });
  return (
    <>
      {nodes.map(([name, { tray }]) => (
        <NodeTray key={name} {...tray} name={name} />
      ))}
      {lines.length > 0 && <path d={pathOf(lines)} fill="none" stroke={INK.edge} />}
    </>
  );
}

export function Entrances({ loads, layout }: LoadsScene): ReactNode {
  const { balancers = [], ports = [] } = loads.entrances ?? {};
  return (
    <>
      <Client loads={loads} layout={layout} />
      {balancers.map((balancer) => {
        const { address, service } = balancer;
        const box = layout.entrances?.balancers.get(address);
        const name = service === undefined ? loadsText.noBalancer() : loadsText.balancer();
        return box && <Station key={address} box={box} names={[name]} note={address} {...lookOf(loads, balancer)} />;
      })}
      {[...(layout.entrances?.nodes ?? [])].flatMap(([node, boxes]) =>
        ports.map((port) => {
          const { address, service } = port;
          const box = boxes.ports.get(address);
          const names =
            service === undefined ? [loadsText.closed()] : [`Service ${service.name}`, service.name, "Service"];
          const note = [loadsText.port({ port: address }), address];
          return (
            box && (
              <Station key={node + address} box={box} names={names} note={note} isService {...lookOf(loads, port)} />
            )
          );
        }),
      )}
      <Proxies loads={loads} layout={layout} />
    </>
  );
}

/** In a lab, an entrance has the color of the app that it leads to. */
function lookOf(
  loads: Loads,
  { service }: Entrance,
): { readonly isMissing?: boolean; readonly ink?: string; readonly color?: string } {
  if (service === undefined) return { isMissing: true, ink: INK.quiet };
  return loads.isFigure ? {} : { color: colorOf(loads, service.app) };
}

export function describeEntrances({ entrances }: Loads): readonly string[] {
  const { balancers = [], ports = [] } = entrances ?? {};
  return [
    ...balancers.map(({ address, service }) =>
      service === undefined
        ? `${address}, ${loadsText.noBalancer()}`
        : `${loadsText.balancer()} ${address}, ${service.name}`,
    ),
    ...ports.map(
      ({ address, service }) => `${loadsText.everyNode({ port: address })}, ${service?.name ?? loadsText.closed()}`,
    ),
  ];
}
