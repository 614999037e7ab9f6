// The nodes with their bridges, the link between them, and their routes.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { plugboardText } from "../../../text/plugboard.ts";
import type { Box, Point } from "../../../views/geometry.ts";
import type { Handles } from "../../contract.ts";
import { Clickable } from "../../kit/controls/clickable.tsx";
import { pressable } from "../../kit/controls/pressable.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { vertical } from "../../kit/layout/lines.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { around } from "../../kit/layout/seats.ts";
import { Cable, INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { BRIDGE_HEIGHT, type PlugboardScene } from "./layout.ts";
import type { BoardNode, NodeRoute, PlugboardSide } from "./model.ts";

export const SIDES: readonly PlugboardSide[] = ["home", "away"];
const BRIDGE = { flatHeight: 16, inset: 6, labelDrop: 23, labelEnd: 52, labelEndWithAddress: 120 };
export const SIGN = { outline: "M-54-19H47L56 0 47 19H-54Z", room: 104, height: 38, halfPitch: 8, addressDrop: 30 };
const ROUTER_LABEL = { drop: 22, rise: 26, room: 60 };
/** Where the route that a stray one displaces is written. The files take the room below the first node's sign. */
const DISPLACED = { home: { x: -110, y: 17 }, away: { x: 0, y: 46 } };

/** `children` are drawn on the trays, below the link. */
export function Nodes({ board, layout, children }: PlugboardScene & { readonly children?: ReactNode }): ReactNode {
  const { rows, spines, signs, trays, router, show, isFlat } = layout;
  // The bridge's label moves into its bar where a signpost would cover it.
  const labelRoom = show.includes("routes") ? signs.home - SIGN.room / 2 : Infinity;
  const drop = labelRoom < BRIDGE.labelEnd ? 0 : BRIDGE.labelDrop;
  const showsGateway = show.includes("bridge") || (show.includes("parts") && labelRoom >= BRIDGE.labelEndWithAddress);
  const link = [...vertical(spines.home, rows.bridge, rows.link), ...vertical(spines.away, rows.link, rows.bridge)];
  return (
    <>
      {SIDES.map((side) => (
        <Tray
          key={side}
          box={trays[side]}
          node={board.nodes[side]}
          saysReady={side === "home" && board.goal === "stuck"}
        />
      ))}
      {children}
      <Cable points={link} />
      {show.includes("routes") && <Cable points={vertical(router.x, rows.link, router.y)} />}
      {SIDES.map((side) => (
        <Bridge key={side} layout={layout} box={trays[side]} node={board.nodes[side]} />
      ))}
      {!isFlat && board.junction === undefined && board.nodes.home.hasBridge && (
        <Label x={2 * BRIDGE.inset} y={rows.bridge + drop} anchor="start" ink={INK.cable}>
          {placesText.bridge()} {showsGateway ? board.nodes.home.gateway : ""}
        </Label>
      )}
    </>
  );
}

interface NodeProps extends Pick<PlugboardScene, "layout"> {
  readonly box: Box;
  readonly node: BoardNode;
}

export function Bridge({ layout: { rows, isFlat }, box: { x, width }, node: { hasBridge } }: NodeProps): ReactNode {
  const height = isFlat ? BRIDGE.flatHeight : BRIDGE_HEIGHT;
  return (
    <rect
      className="sheet-tint"
      {...around({ x: x + width / 2, y: rows.bridge }, width - 2 * BRIDGE.inset, height)}
      rx={8}
      color={hasBridge ? INK.cable : INK.edge}
      stroke="currentColor"
      strokeWidth={1.8}
      strokeDasharray={hasBridge ? undefined : "4 5"}
    />
  );
}

export function Tray({
  box,
  node,
  saysReady,
}: Omit<NodeProps, "layout"> & { readonly saysReady?: boolean }): ReactNode {
  const { name, isReady } = node;
  const ready = saysReady === true ? "Ready" : undefined;
  return <NodeTray {...box} name={name} note={isReady ? ready : "NotReady"} tone={isReady ? undefined : "bad"} />;
}

export function PodCidrs({
  board: { nodes, junction },
  layout: { rows, show, trays, far, isFlat },
}: PlugboardScene): ReactNode {
  if (!show.includes("cidrs")) return null;
  const sites = [
    ...SIDES.map((side) => ({ ...trays[side], cidr: nodes[side].podCidr })),
    ...(junction && far ? [{ ...far.tray, cidr: junction.far.podCidr }] : []),
  ];
  return sites.map(({ x, width, cidr }) => (
    <Text
      key={x}
      x={x + width / 2}
      y={rows.cidr + 2}
      text={isFlat ? cidr : [plugboardText.pods({ cidr }), cidr]}
      room={width}
      ink={INK.cable}
    />
  ));
}

/** Each node's route to the other's Pods is a signpost. Without one, packets go to the router. */
export function Routes({ board, layout }: PlugboardScene): ReactNode {
  const { rows, signs, router, show } = layout;
  if (!show.includes("routes")) return null;
  const y = rows.link;
  const isOnLink = router.y === y;
  return (
    <>
      <Icon kind="router" {...router} ink={INK.quiet} scale={0.8} />
      <Text
        x={router.x}
        y={router.y + (isOnLink ? -ROUTER_LABEL.rise : ROUTER_LABEL.drop)}
        text={placesText.router()}
        room={ROUTER_LABEL.room}
        ink={INK.quiet}
      />
      {SIDES.map((side) => {
        const { strayRoute, address, route: toOther } = board.nodes[side];
        const x = signs[side];
        return (
          <g key={side}>
            <Signpost
              x={x}
              y={y}
              direction={side === "home" ? 1 : -1}
              route={strayRoute ?? toOther}
              ink={strayRoute === undefined ? INK.cable : INK.bad}
            />
            {!show.includes("agents") && (
              <Text
                x={x}
                y={y + SIGN.addressDrop}
                text={[placesText.node({ name: address }), address]}
                room={SIGN.room + 10}
                ink={INK.plain}
              />
            )}
            {strayRoute && toOther && (
              <Text
                x={x + DISPLACED[side].x}
                y={y + DISPLACED[side].y}
                text={[side === "home" ? `${toOther.to} +` : `+ ${toOther.to}`, toOther.to]}
                room={SIGN.room}
                ink={INK.cable}
              />
            )}
          </g>
        );
      })}
    </>
  );
}

interface SignpostProps extends Point {
  readonly route: NodeRoute | undefined;
  /** 1 points to the right, and -1 to the left. */
  readonly direction: number;
  readonly height?: number;
  readonly ink?: string;
}

/** A signpost that is too low for two lines says only where the route leads. */
export function Signpost({ x, y, route, direction, height = SIGN.height, ink = INK.cable }: SignpostProps): ReactNode {
  const shift = height < 2 * LINE ? 0 : SIGN.halfPitch;
  return (
    <g color={route === undefined ? INK.quiet : ink}>
      <path
        d={SIGN.outline}
        transform={`translate(${x} ${y}) scale(${direction} ${height / SIGN.height})`}
        className="sheet-tint"
        stroke="currentColor"
        strokeDasharray={route === undefined ? "4 4" : undefined}
      />
      {route === undefined ? (
        <Text x={x} y={y} text={placesText.noRoute()} room={SIGN.room} />
      ) : (
        <>
          {shift > 0 && <Text x={x} y={y - shift} text={route.to} room={SIGN.room} />}
          <Text
            x={x}
            y={y + shift}
            text={route.tunnel === undefined ? [`via ${route.via}`, route.via] : `dev ${route.tunnel}`}
            room={SIGN.room}
          />
        </>
      )}
    </g>
  );
}

/** A level binds a click on either signpost. In a figure, the second node's sets the switch `route`. */
export function RouteControls({ board, layout, handles }: PlugboardScene & { readonly handles: Handles }): ReactNode {
  if (!layout.show.includes("routes")) return null;
  const { controls, settings, onSet } = handles;
  const outlineOf = (side: PlugboardSide): ReactNode => (
    <path
      className="sheet-switch"
      d={SIGN.outline}
      transform={`translate(${layout.signs[side]} ${layout.rows.link}) scale(${side === "home" ? 1 : -1} 1)`}
      stroke={INK.act}
      strokeWidth={2.5}
    />
  );
  const control = controls?.["route"];
  if (control !== undefined) {
    const hasRoute = settings?.["route"] === true;
    const toggle = (): void => onSet?.("route", !hasRoute);
    return (
      <g {...pressable(control.label, hasRoute, toggle)} onClick={toggle}>
        {outlineOf("away")}
      </g>
    );
  }
  return SIDES.map((side) => (
    <Clickable key={side} target={{ kind: "Route", name: board.nodes[side].name }} clicks={handles}>
      {outlineOf(side)}
    </Clickable>
  ));
}
