// The client, the Services and the proxies.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { type Box, centerOf } from "../../../views/geometry.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { Laptop, Pod } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { LoadsScene } from "./layout.ts";
import type { Loads, LoadProxyMark } from "./model.ts";

/** Layer 4 has the color that a Service has in the chapter's figures, because a blue outline is a button. */
const LAYER_4 = "var(--name-color)";
const METHOD_TEXTS = {
  "round-robin": "roundRobin",
  "least-connections": "leastConnections",
  "subnet-hash": "hash",
  "address-hash": "hash",
  random: "atRandom",
  "random-two": "betterOfTwo",
} as const;

export function Balancers({ loads, layout }: LoadsScene): ReactNode {
  const { service, hub, width } = layout;
  const { upstream } = loads;
  const noteX = service.x + service.width + 10;
  const room = width - noteX;
  // A key with a domain is too long to be shown.
  const pairs = loads.selector.map((pair) => pair.replace(/^.*\/.*: /, ""));
  const selects = loads.isFigure ? [] : [loadsText.selects(), ...(loads.hides?.selector === true ? ["?"] : pairs)];
  return (
    <>
      {upstream?.kind === "loop" && (
        <path
          d={`M${hub.x + hub.width} ${hub.y + 19}c40 0 30-20-8 ${service.y + 21 - hub.y}m2 10-2-10 10 1`}
          fill="none"
          stroke={INK.bad}
          strokeWidth={3}
        />
      )}
      <Client loads={loads} layout={layout} />
      {loads.service !== "" && (
        <Station box={service} names={serviceNames(loads.service)} note={loadsText.layer({ layer: 4 })} isService />
      )}
      {selects.map((text, line) => (
        <Text key={text} x={noteX} y={12 + line * LINE} text={text} room={room} anchor="start" ink={INK.quiet} />
      ))}
      {upstream?.kind === "service" && (
        <Station box={hub} names={serviceNames(upstream.name)} note={loadsText.atRandom()} isService />
      )}
      <Proxies loads={loads} layout={layout} />
    </>
  );
}

export function Proxies({ loads, layout }: LoadsScene): ReactNode {
  return loads.proxies.map((proxy, index) => {
    return (
      <Station
        key={proxy.name}
        box={layout.proxies[index] ?? layout.hub}
        names={proxy.kind === "ingress" ? [loadsText.controller()] : proxyNames(loads, proxy)}
        note={roleOf(loads, proxy)}
        ink={inkOf(proxy)}
      />
    );
  });
}

export function Client({ loads, layout: { client, entrances } }: LoadsScene): ReactNode {
  const isOutside = entrances !== undefined;
  const name = isOutside
    ? { x: client.x - 26, y: client.y, anchor: "end" as const }
    : { x: client.x, y: client.y + 27 };
  return (
    <>
      {isOutside ? <Laptop {...client} color={INK.plain} /> : <Pod {...client} radius={18} color={INK.quiet} />}
      <Label {...name} font="bold">
        {loads.client}
      </Label>
    </>
  );
}

/** A proxy's layer is left for the learner to tell from its protocol, until it is in use. */
export function roleOf({ upstream }: Loads, { isReady, isSelected, layer }: LoadProxyMark): string {
  if (!isReady) return loadsText.notRunning();
  if (!isSelected) return loadsText.protocolProxy({ protocol: layer === 4 ? "TCP" : "HTTP" });
  const method = upstream?.kind === "pods" ? upstream.method : undefined;
  return method === undefined ? loadsText.proxy({ layer }) : loadsText[METHOD_TEXTS[method]]();
}

function proxyNames({ isFigure, upstream }: Loads, { name, layer }: LoadProxyMark): readonly string[] {
  // A level's Service finds the proxy by this label.
  if (!isFigure) return [`app: ${name}`, name];
  // The algorithm has taken the layer's line.
  return upstream?.kind === "pods" ? [loadsText.atLayer({ name, layer }), name] : [name];
}

export function serviceNames(name: string): readonly string[] {
  return [`Service ${name}`, "Service"];
}

function inkOf({ isReady, isSelected, layer }: LoadProxyMark): string {
  if (!isReady) return INK.bad;
  if (!isSelected) return INK.quiet;
  return layer === 7 ? INK.cable : LAYER_4;
}

interface StationProps {
  readonly box: Box;
  /** From the longest wording to the shortest. */
  readonly names: readonly string[];
  readonly note: string | readonly string[];
  readonly ink?: string;
  /** What `--name-color` is. */
  readonly color?: string;
  readonly isService?: boolean;
  readonly isMissing?: boolean;
}

export function Station({
  box,
  names,
  note,
  ink = LAYER_4,
  color = "violet",
  isService = false,
  isMissing = false,
}: StationProps): ReactNode {
  const { x, y } = centerOf(box);
  const hasName = box.height > 2 * LINE;
  return (
    <g data-color={color}>
      <rect
        className="sheet-tint"
        {...box}
        rx={isService ? box.height / 2 : 6}
        color={ink}
        stroke={ink}
        strokeWidth={1.75}
        strokeDasharray={isMissing ? "5 4" : undefined}
      />
      {hasName && <Text x={x} y={y - 8} text={names} room={box.width} font="bold" ink={ink} />}
      <Text x={x} y={hasName ? y + 7 : y} text={note} room={box.width} />
    </g>
  );
}
