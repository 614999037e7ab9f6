// The client, the Services and the proxies.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { type Box, centerOf } from "../../../views/geometry.ts";
import { LINE, wrap } from "../../kit/layout/fit.ts";
import { Laptop } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { Scene } from "./layout.ts";
import type { ProxyMark } from "./model.ts";

export function Balancers({ loads, layout }: Scene): ReactNode {
  const { client, service, hub, width } = layout;
  const { upstream, proxies } = loads;
  const noteX = service.x + service.width + 10;
  const note =
    proxies.length === 0
      ? wrap(loadsText.perConnection(), Math.min(120, width - noteX), 2)
      : [loadsText.selects(), loads.selector];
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
      <Laptop {...client} color={INK.plain} />
      <Label x={client.x} y={client.y + 27} font="bold">
        {loads.client}
      </Label>
      <Station box={service} names={serviceNames(loads.service)} note={loadsText.layer({ layer: 4 })} isService />
      {note.map((text, line) => (
        <Text
          key={text}
          x={noteX}
          y={12 + line * LINE}
          text={text}
          room={width - noteX}
          anchor="start"
          ink={INK.quiet}
        />
      ))}
      {upstream?.kind === "service" && (
        <Station box={hub} names={serviceNames(upstream.name)} note={loadsText.atRandom()} isService />
      )}
      {proxies.map((proxy, index) => (
        <Station
          key={proxy.name}
          box={layout.proxies[index] ?? hub}
          names={[`app: ${proxy.name}`, proxy.name]}
          note={proxy.isReady ? loadsText.proxy({ layer: proxy.layer }) : loadsText.notRunning()}
          ink={inkOf(proxy)}
        />
      ))}
    </>
  );
}

function serviceNames(name: string): readonly string[] {
  return [`Service ${name}`, name];
}

function inkOf({ isReady, layer }: ProxyMark): string {
  if (!isReady) return INK.bad;
  return layer === 7 ? INK.cable : INK.act;
}

interface StationProps {
  readonly box: Box;
  /** From the longest wording to the shortest. */
  readonly names: readonly string[];
  readonly note: string;
  readonly ink?: string;
  readonly isService?: boolean;
}

function Station({ box, names, note, ink = INK.act, isService = false }: StationProps): ReactNode {
  const { x, y } = centerOf(box);
  return (
    <>
      <rect
        className="sheet-tint"
        {...box}
        rx={isService ? box.height / 2 : 6}
        color={ink}
        stroke={ink}
        strokeWidth={1.75}
      />
      <Text x={x} y={y - 8} text={names} room={box.width} font="bold" ink={ink} />
      <Text x={x} y={y + 7} text={note} room={box.width} />
    </>
  );
}
