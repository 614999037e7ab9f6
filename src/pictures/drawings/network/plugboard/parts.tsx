// The three parts of one Pod's network: their places, and those that still lie on the shelf.
import type { ReactNode } from "react";
import type { Values } from "../../../../runtime/protocol/explorable.ts";
import { placesText } from "../../../text/places.ts";
import { plugboardText } from "../../../text/plugboard.ts";
import type { Point } from "../../../views/geometry.ts";
import type { Handles, Target } from "../../contract.ts";
import { BUTTON } from "../../kit/controls/clickable.tsx";
import { around } from "../../kit/layout/seats.ts";
import { INK, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlugboardScene, PlugboardSeat } from "./layout.ts";
import { LoosePart } from "./loose-part.tsx";
import type { NetworkPart } from "./model.ts";

type Props = PlugboardScene & { readonly seat: PlugboardSeat };

const TAG = { width: 148, height: 26, gap: 12, halfPitch: 16, top: 17, inset: 6 };
const TILE = { height: 58, gap: 10 };
/** Not the order in which they work, which the learner finds from where the ping stops. */
const PARTS: readonly NetworkPart[] = ["address", "gateway", "veth"];
const ORIGIN = { x: 0, y: 0 };
/** A cable with two plugs, a label and a signpost, in the upper half of a tile. */
const SYMBOLS: Readonly<Record<NetworkPart, string>> = {
  veth: "M-24-15h9v10h-9ZM15-15h9v10h-9ZM-15-10C-4-28 4 8 15-10",
  address: "M-18-10l9-9h26v18h-26ZM-8-10h.1M0-10h10",
  gateway: "M-15-20h24l7 6-7 6h-24ZM-2-8v9",
};

function placeOf({ layout: { radius, rows, trays, arePartsAbove }, seat: { x, y } }: Props, part: NetworkPart): Point {
  if (part === "veth") return { x, y: rows.cable };
  const isUpper = part === "address";
  if (arePartsAbove)
    return {
      x: Math.min(x, trays.home.width - TAG.inset - TAG.width / 2),
      y: TAG.top + (isUpper ? 0 : TAG.height + 2),
    };
  return { x: x + radius + TAG.gap + TAG.width / 2, y: y + (isUpper ? -TAG.halfPitch : TAG.halfPitch) };
}

export function PartPlaces({ settings, ...props }: Props & { readonly settings: Values | undefined }): ReactNode {
  const { seat, layout } = props;
  const { has, address = "" } = seat.pod;
  const texts = { address, gateway: plugboardText["part.gateway"]() };
  const isRefused = isRouteRefused(settings);
  const missing = {
    address: placesText["missing.address"](),
    gateway: isRefused ? plugboardText.routeRefused() : placesText["missing.gateway"](),
  };
  const cable = placeOf(props, "veth");
  const isBeside = !layout.arePartsAbove;
  return (
    <g color={INK.quiet}>
      {!has.veth && (
        <>
          <rect
            {...around(cable, 20, 2 * (cable.y - seat.y - layout.radius))}
            fill="none"
            stroke="currentColor"
            strokeDasharray="4 4"
          />
          {isBeside && (
            <Text x={cable.x + 20} y={cable.y} anchor="start" text={plugboardText.unplugged()} room={TAG.width} />
          )}
        </>
      )}
      {has.veth && isBeside && (
        <Text
          x={cable.x + 20}
          y={cable.y}
          anchor="start"
          text={plugboardText["part.veth"]()}
          room={TAG.width}
          ink={INK.cable}
        />
      )}
      {(["address", "gateway"] as const).map((part) => {
        const place = placeOf(props, part);
        return (
          <g key={part} className={has[part] ? "plugboard-new" : undefined} color={has[part] ? INK.cable : undefined}>
            {isBeside && <Wire points={[{ x: seat.x + layout.radius * 0.9, y: place.y }, place]} width={1.5} />}
            <rect
              {...around(place, TAG.width, TAG.height)}
              rx={5}
              className="sheet-tint"
              stroke="currentColor"
              strokeDasharray={has[part] ? undefined : "4 4"}
            />
            <Text
              {...place}
              text={has[part] ? texts[part] : missing[part]}
              room={TAG.width}
              ink={part === "gateway" && isRefused ? INK.bad : undefined}
            />
          </g>
        );
      })}
    </g>
  );
}

/** Linux refuses a route whose gateway is in none of the Pod's subnets: "Nexthop has invalid gateway". */
function isRouteRefused(settings: Values = {}): boolean {
  return settings["gateway"] === true && settings["address"] === false;
}

/** The switches that a move sets. Linux removes a route with its address, and does not remember one that it has refused. */
export function fitPart(part: NetworkPart, isFitted: boolean): Values {
  return part === "address" ? { gateway: false, address: isFitted } : { [part]: isFitted };
}

/** What a part does when it is moved. */
interface PartHandle {
  readonly label: string;
  readonly isFitted: boolean;
  readonly onFit: (isFitted: boolean) => void;
}

/** In a figure, a part sets the switch of its name, and can be taken out again. In a level, it types a command. */
function handleOf({ board, seat }: Props, part: NetworkPart, handles: Handles): PartHandle | undefined {
  const { controls, settings, onSet, clickOf, onClick } = handles;
  const text = plugboardText[`part.${part}`]();
  const control = controls?.[part];
  if (control !== undefined)
    return {
      label: `${control.label}: ${text}`,
      isFitted: settings?.[part] === true && !(part === "gateway" && isRouteRefused(settings)),
      onFit: (isFitted) => {
        if (isFitted === settings?.[part]) return;
        for (const [name, value] of Object.entries(fitPart(part, isFitted))) onSet?.(name, value);
      },
    };
  const { has, veth, address = "" } = seat.pod;
  const targets: Readonly<Record<NetworkPart, Target>> = {
    veth: { kind: "Cable", name: veth },
    address: { kind: "Address", name: address },
    gateway: { kind: "Gateway", name: board.nodes.home.gateway },
  };
  const command = clickOf?.(targets[part]);
  if (has[part] || command === undefined) return undefined;
  return {
    label: `${text} ${command}`,
    isFitted: false,
    onFit: (isFitted) => (isFitted ? onClick(targets[part]) : undefined),
  };
}

export function LooseParts({ handles, ...props }: Props & { readonly handles: Handles }): ReactNode {
  const { trays, rows } = props.layout;
  const pitch = (trays.home.width - TILE.gap) / PARTS.length;
  return PARTS.map((part, index) => {
    const handle = handleOf(props, part, handles);
    const loose = { x: trays.home.x + TILE.gap / 2 + (index + 0.5) * pitch, y: rows.shelf };
    return handle === undefined ? null : (
      <LoosePart
        key={part}
        {...handle}
        places={{ loose, fitted: placeOf(props, part) }}
        glow={<circle r={TAG.height} fill={INK.act} opacity={0.25} />}
      >
        {handle.isFitted ? (
          <rect {...around(ORIGIN, part === "veth" ? 36 : TAG.width, TAG.height)} rx={5} {...BUTTON} />
        ) : (
          <>
            <rect {...around(ORIGIN, pitch - TILE.gap / 2, TILE.height)} rx={8} {...BUTTON} />
            <path d={SYMBOLS[part]} fill="none" stroke={INK.act} strokeWidth={2} />
            <Text x={0} y={16} text={plugboardText[`part.${part}`]()} room={pitch} ink={INK.act} />
          </>
        )}
      </LoosePart>
    );
  });
}
