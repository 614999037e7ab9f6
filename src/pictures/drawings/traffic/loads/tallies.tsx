// What a figure writes beside the client and the load balancer: the connections so far, how often a Pod has been picked,
// and the addresses that a proxy holds.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { spreadText } from "../../../text/spread.ts";
import { centerOf } from "../../../views/geometry.ts";
import { LINE, wrapTightly } from "../../kit/layout/fit.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { serviceNames, Station } from "./balancers.tsx";
import { progressOn } from "./connections.tsx";
import type { LoadsScene } from "./layout.ts";
import type { ShownOrder } from "./moment.ts";

type Props = LoadsScene & { readonly shown: readonly ShownOrder[] };

const GAP = 8;

export function Tallies(props: Props): ReactNode {
  const { loads, layout, shown } = props;
  const isShared = loads.orders.every(({ connection }) => connection === 0);
  const opened = loads.stream === undefined ? countConnections(shown) : 1;
  const hasBackends = loads.stream === undefined && ["pods", "gone"].includes(loads.upstream?.kind ?? "");
  return (
    <>
      <Label x={2} y={layout.client.y + 27 + LINE} anchor="start" font="bold" ink={INK.act}>
        {loads.stream === undefined || isShared
          ? spreadText.connections({ count: opened })
          : spreadText.ownConnections()}
      </Label>
      {loads.upstream?.kind !== "gone" && <Picks {...props} />}
      {hasBackends && <Headless {...props} />}
      {hasBackends && <Backends {...props} />}
    </>
  );
}

function countConnections(shown: readonly ShownOrder[]): number {
  return new Set(shown.map(({ order }) => order.connection)).size;
}

/** A Pod has been picked once an order is on its last leg. */
function pickedOf({ shown, ...scene }: Props): readonly ShownOrder[] {
  return shown.filter((one) => (progressOn(scene, one).at(-1)?.reach ?? 0) > 0);
}

function Picks(props: Props): ReactNode {
  const { loads, layout } = props;
  const { service, hub } = layout;
  const [proxy] = loads.proxies;
  const picked = pickedOf(props);
  const count = proxy?.layer === 7 ? picked.length : countConnections(picked);
  if (proxy === undefined)
    return (
      <Label x={service.x + service.width + GAP} y={centerOf(service).y} anchor="start" font="bold">
        {loadsText.picks({ count })}
      </Label>
    );
  const room = hub.x - GAP;
  const rule = proxy.layer === 7 ? loadsText.perRequest() : loadsText.perConnection();
  const isCounted = loads.stream === undefined;
  const lines = isCounted
    ? [spreadText.connections({ count }), loadsText.picks({ count })]
    : wrapTightly(rule, room, 2, "bold");
  return lines.map((line, index) => (
    <Label
      key={index}
      x={room}
      y={centerOf(hub).y + (index - (lines.length - 1) / 2) * LINE}
      anchor="end"
      font="bold"
      room={room}
      ink={isCounted && index === 0 ? INK.cable : undefined}
    >
      {line}
    </Label>
  ));
}

/** It stands above the addresses that the proxy got from it. */
function Headless({ loads: { headless }, layout: { service, hub, width } }: Props): ReactNode {
  if (headless === undefined) return null;
  const box = { ...service, x: service.x + service.width + GAP };
  const x = box.x + 3 * GAP;
  const [from, to] = [box.y + box.height, hub.y - GAP];
  const text = [loadsText.lookup(), "DNS"];
  return (
    <>
      <path d={`M${x} ${from}V${to}m-4-5 4 5 4-5`} fill="none" stroke={INK.quiet} strokeWidth={1.5} />
      <Text x={x + GAP} y={(from + to) / 2} text={text} room={width - x - GAP} anchor="start" ink={INK.quiet} />
      <Station box={box} names={serviceNames(headless)} note={loadsText.headless()} isService />
    </>
  );
}

/** An address is marked if no Pod has it, and while it is the latest pick. */
function Backends(props: Props): ReactNode {
  const { pods, backends } = props.loads;
  const { hub } = props.layout;
  const latest = pickedOf(props).findLast(({ way }) => way < 1)?.order.pod;
  return backends.map((ip, index) => {
    const pod = pods.find((one) => one.ip === ip);
    const turn = pod?.name === latest ? " ←" : "";
    return (
      <Label
        key={ip}
        x={hub.x + hub.width + GAP}
        y={centerOf(hub).y + (index - (backends.length - 1) / 2) * LINE}
        anchor="start"
        font="code"
        ink={pod === undefined ? INK.bad : INK.cable}
      >
        {pod === undefined ? loadsText.gone({ ip }) : ip + turn}
      </Label>
    );
  });
}
