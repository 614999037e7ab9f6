// A tunnel between two nodes, and the packet in it, which is wrapped in another.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import type { Point } from "../../../views/geometry.ts";
import { around } from "../../kit/layout/seats.ts";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlugboardScene } from "./layout.ts";
import type { Ping } from "./model.ts";

/** The stretch of the link between the nodes that a wrapper names. */
interface Tunnel {
  readonly ping: Ping;
  readonly from: number;
  readonly to: number;
}

const VIOLET = { "data-color": "violet", color: "var(--name-color)" };
const SLEEVE = { height: 32, overhang: 16 };
/** A card is lower where it must share the shelf. */
const CARD = { line: 15, roomyLine: 24, inset: 4, widthMax: 290 };
/** Where the packet rests, as a share of the way through its tunnel. A shorter one between two signposts has no room. */
const REST = { share: 0.76, lengthMin: 300, laneOffset: 10 };

function tunnelsOf({
  board: { nodes, junction },
  layout: { seats, spines, far, show },
}: PlugboardScene): readonly Tunnel[] {
  if (!show.includes("tunnels")) return [];
  const spineOf = new Map([
    [nodes.home.address, spines.home],
    [nodes.away.address, spines.away],
    [junction?.far.address, far?.spine],
  ]);
  return seats.flatMap(({ pod: { ping } }) => {
    if (ping?.wrapper === undefined) return [];
    const from = spineOf.get(ping.wrapper.source);
    const to = spineOf.get(ping.wrapper.destination);
    return from === undefined || to === undefined ? [] : [{ ping, from, to }];
  });
}

export function Sleeves(scene: PlugboardScene): ReactNode {
  return tunnelsOf(scene).map(({ ping, from, to }) => (
    <g key={ping.destination} {...VIOLET}>
      <rect
        className="sheet-tint"
        {...around(
          { x: (from + to) / 2, y: scene.layout.rows.link },
          Math.abs(to - from) + 2 * SLEEVE.overhang,
          SLEEVE.height,
        )}
        rx={SLEEVE.height / 2}
        stroke="currentColor"
        strokeWidth={2.5}
      />
    </g>
  ));
}

interface WrappedProps extends PlugboardScene {
  /** Where a request is, or undefined once it has ended. */
  readonly placeOf: (ping: Ping) => Point | undefined;
}

/** The wrapper travels with its request, and then stays in the tunnel. Between two nodes, a card spells it out. */
export function WrappedPackets({ placeOf, ...scene }: WrappedProps): ReactNode {
  const { rows, router, far, trays } = scene.layout;
  return tunnelsOf(scene).map(({ ping, from, to }) => {
    const place = placeOf(ping);
    const isInside = place?.y === rows.link;
    if (place !== undefined && !isInside && Math.abs(place.x - from) < Math.abs(place.x - to)) return null;
    const x = isInside ? place.x : from + REST.share * (to - from);
    const isVisible = isInside || far !== undefined || Math.abs(to - from) >= REST.lengthMin;
    const width = trays.away.x + trays.away.width;
    return (
      <g key={ping.destination} {...VIOLET}>
        {far === undefined && (
          <>
            <Wire
              points={[
                { x: router.x, y: rows.link + SLEEVE.height / 2 },
                { x: router.x, y: rows.shelf },
              ]}
              isDashed
            />
            <PacketCard x={router.x} y={rows.shelf} room={Math.min(CARD.widthMax, width)} ping={ping} isRoomy />
          </>
        )}
        <g
          transform={placeAt({ x, y: rows.link - (far === undefined ? Math.sign(to - from) * REST.laneOffset : 0) })}
          opacity={Number(isVisible)}
        >
          <rect
            x={-17}
            y={-13}
            width={34}
            height={26}
            rx={5}
            fill="currentColor"
            stroke={INK.paper}
            strokeWidth={1.5}
          />
          <rect x={-11} y={-7.5} width={22} height={15} rx={3} fill={INK.act} stroke={INK.paper} strokeWidth={2} />
          <path d="M-7-3.5 0 1.5 7-3.5" fill="none" stroke={INK.paper} strokeWidth={1.6} />
        </g>
      </g>
    );
  });
}

interface CardProps extends Point {
  readonly ping: Ping;
  readonly room: number;
  readonly isRoomy?: boolean;
}

/** The addresses of a request, inside those of its wrapper if it has one. */
export function PacketCard({ x, y, room, ping, isRoomy = false }: CardProps): ReactNode {
  const line = isRoomy ? CARD.roomyLine : CARD.line;
  const { wrapper } = ping;
  const inner = { x, y: wrapper === undefined ? y : y + line / 2 - 1 };
  const wordingsOf = (
    kind: "outer" | "inner",
    { source, destination }: NonNullable<Ping["wrapper"]>,
  ): readonly string[] => [
    plugboardText[`packet.${kind}`]({ source, destination }),
    `${source} → ${destination}`,
    `→ ${destination}`,
  ];
  return (
    <>
      {wrapper && (
        <g {...VIOLET}>
          <rect
            className="sheet-tint"
            {...around({ x, y }, room, 2 * line + CARD.inset)}
            rx={5}
            stroke="currentColor"
            strokeWidth={2}
          />
          <Text x={x} y={y - line / 2 - 1} text={wordingsOf("outer", wrapper)} room={room - CARD.inset} />
        </g>
      )}
      <rect {...around(inner, room - 2 * CARD.inset, line)} rx={3} fill={INK.act} />
      <Text {...inner} text={wordingsOf("inner", ping)} room={room - 3 * CARD.inset} ink={INK.paper} />
    </>
  );
}
