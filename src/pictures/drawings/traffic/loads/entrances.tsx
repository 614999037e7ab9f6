// The way in for a client outside the cluster: the load balancers, the nodes and their ports. One that the client calls
// but no Service has is dashed.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { centerOf, pathOf, type Point, sCurve } from "../../../views/geometry.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Client, Proxies, serviceNames, Station } from "./balancers.tsx";
import { colorOf } from "./cups.tsx";
import type { LoadsScene } from "./layout.ts";
import type { Entrance, Loads } from "./model.ts";

const CARD = { gap: 10, padding: 5, slack: 20 };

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
          const names = service === undefined ? [loadsText.closed()] : portNames(loads, service.name);
          const note = [loadsText.port({ port: address }), address];
          return (
            box && (
              <Station key={node + address} box={box} names={names} note={note} isService {...lookOf(loads, port)} />
            )
          );
        }),
      )}
      <Proxies loads={loads} layout={layout} />
      {loads.isFigure && <Rules loads={loads} layout={layout} />}
    </>
  );
}

/** A figure has one Service, whose kind matters more than its name. */
function portNames({ isFigure }: Loads, name: string): readonly string[] {
  return isFigure ? serviceNames(name) : [`Service ${name}`, name, "Service"];
}

/** The Ingress's rules, on a card beside the proxy that follows them. */
function Rules({ loads: { rules }, layout }: LoadsScene): ReactNode {
  const named = useNames();
  const [proxy] = layout.proxies;
  if (proxy === undefined || rules.length === 0) return null;
  const lines = rules.map(({ url, service }) => `${url} → ${service}`);
  const width = Math.max(...lines.map((line) => widthOf(line, "code"))) + CARD.slack;
  const height = LINE * (lines.length + 1) + CARD.padding;
  const card = {
    x: proxy.x + proxy.width + CARD.gap,
    y: proxy.y + proxy.height - height,
    width,
    height,
  };
  const lineAt = (index: number): Point => ({
    x: card.x + CARD.padding,
    y: card.y + CARD.padding / 2 + (index + 0.5) * LINE,
  });
  return (
    <>
      <path d={`M${card.x} ${centerOf(proxy).y}h${-CARD.gap}`} stroke={INK.cable} />
      <rect {...card} rx={3} fill={INK.paper} stroke={INK.cable} />
      <Label {...lineAt(0)} anchor="start" font="bold" ink={INK.cable}>
        Ingress
      </Label>
      {rules.map(({ url, service }, index) => (
        <g key={url} {...named(service)}>
          <Label {...lineAt(index + 1)} anchor="start" font="code" ink="var(--name-color)">
            {lines[index]}
          </Label>
        </g>
      ))}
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
