// Pods leave the queue for their nodes, and a zone can lose its power.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import { type Box, interpolate, type Point } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Building } from "../kit/building.tsx";
import { Named } from "../kit/icons.tsx";
import { during, mix } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Pod, ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label, sceneAt, Switch } from "../kit/strokes.tsx";
import { fit } from "../kit/fit.ts";
import type { PlacedPod, ZoneNode, ZonesPicture } from "./reader.ts";

/** The shares of a change in which each thing happens. */
const TIMES = { appearance: [0, 0.1], powerCut: [0.3, 0.6], newHealth: 0.6 } as const;
/** The Pods leave one after another, from `first` and within `spread`. */
const FLIGHT = { first: 0.15, spread: 0.5, length: 0.35 } as const;
const HEIGHT = 284;
const ROWS = { rule: 54, roof: 80, tray: 126, floor: 256 } as const;
const POD_PITCH = 60;
/** The strip at the top, in which Pods wait for a node. */
const QUEUE = { margin: 72, height: 44 } as const;

interface Options {
  /** A choice whose values are the zones' names and `none`. */
  readonly control?: string;
}

type PlacedNode = ZoneNode & { readonly tray: Box };

/** Without a zone label, each node stands by itself. */
function layOut(
  nodes: readonly ZoneNode[],
  width: number,
): readonly { readonly name: string; readonly box: Box; readonly nodes: readonly PlacedNode[] }[] {
  const groups = [...Map.groupBy(nodes, ({ zone, name }) => zone ?? name)];
  const pitch = width / groups.length;
  const zoneWidth = Math.min(320, pitch * 0.92);
  return groups.map(([name, members], index) => {
    const x = pitch * (index + 0.5) - zoneWidth / 2;
    const trayPitch = (zoneWidth - 8) / members.length;
    return {
      name,
      box: { x, y: ROWS.roof, width: zoneWidth, height: ROWS.floor - ROWS.roof },
      nodes: members.map((node, place) => ({
        ...node,
        tray: { x: x + 8 + place * trayPitch, y: ROWS.tray, width: trayPitch - 8, height: ROWS.floor - ROWS.tray - 8 },
      })),
    };
  });
}

/** A place in the coarsest grid that holds `count` Pods. */
function slotIn({ x, y, width, height }: Box, index: number, count: number): Point & { readonly scale: number } {
  let pitch: number = POD_PITCH;
  while (pitch > 4 && Math.floor(width / pitch) * Math.floor(height / pitch) < count) pitch--;
  const rows = Math.ceil(count / Math.max(1, Math.floor(width / pitch)));
  const columns = Math.ceil(count / rows);
  return {
    x: x + width / 2 + ((index % columns) - (columns - 1) / 2) * pitch,
    y: y + height / 2 + (Math.floor(index / columns) - (rows - 1) / 2) * pitch,
    scale: pitch / 46,
  };
}

export function Drawing({
  data,
  options: { control },
  share,
  settings,
  onSet,
}: DrawingProps<ZonesPicture, Options>): ReactNode {
  const everyPod = [...new Map(data.scenes.flatMap(({ pods }) => pods).map((pod) => [pod.uid, pod])).values()];
  const queued = everyPod.filter(({ uid }) => data.scenes[0]?.pods.find((pod) => pod.uid === uid)?.node === undefined);
  const draw = (width: number): ReactNode => {
    const { before, scene, step } = sceneAt(data.scenes, share);
    if (before === undefined || scene === undefined) return null;
    const zones = layOut(data.nodes, width);
    const darknessOf = (node = ""): number =>
      mix(Number(before.down.includes(node)), Number(scene.down.includes(node)), during(step, ...TIMES.powerCut));
    const slotOf = ({ uid }: PlacedPod, node: string | undefined): ReturnType<typeof slotIn> => {
      const tray = zones.flatMap(({ nodes }) => nodes).find(({ name }) => name === node)?.tray;
      const group = tray === undefined ? queued : everyPod.filter((pod) => pod.node === node);
      const area =
        tray === undefined
          ? { x: QUEUE.margin, y: 0, width: width - 2 * QUEUE.margin, height: QUEUE.height }
          : { ...tray, y: tray.y + 4, height: tray.height - 30 };
      return slotIn(
        area,
        group.findIndex((pod) => pod.uid === uid),
        group.length,
      );
    };
    const shown = step < TIMES.newHealth ? before : scene;
    return (
      <>
        <Label
          x={width / 2 - Math.min(width / 2 - QUEUE.margin, (queued.length * QUEUE.height) / 2) - 8}
          y={QUEUE.height / 2}
          anchor="end"
          ink={INK.wait}
          opacity={Number(shown.pods.some(({ node }) => node === undefined))}
        >
          Pending
        </Label>
        {data.nodes.some(({ zone }) => zone !== undefined) ? (
          <Label x={width / 2} y={ROWS.rule} font="bold" ink={data.rule === undefined ? INK.quiet : INK.act}>
            {placesText[data.rule ?? "noRule"]()}
          </Label>
        ) : null}
        {zones.map(({ name, box, nodes }) => {
          const darkness = Math.min(...nodes.map((node) => darknessOf(node.name)));
          const count = shown.pods.filter(
            ({ node, health }) =>
              health === "ready" && darknessOf(node) < 0.5 && nodes.some((each) => each.name === node),
          ).length;
          return (
            <g key={name}>
              <Building
                {...box}
                darkness={darkness}
                label={fit(
                  nodes[0]?.zone === undefined ? [name] : [placesText.zone({ name }), name],
                  box.width,
                  "bold",
                  "large",
                )}
              />
              {nodes.map((node) => (
                <ZoneNode key={node.name} node={node} darkness={darknessOf(node.name)} />
              ))}
              <Label x={box.x + box.width / 2} y={ROWS.floor + 18} font="bold" ink={count > 0 ? INK.good : INK.quiet}>
                {placesText.runningCount({ count })}
              </Label>
            </g>
          );
        })}
        {scene.pods.map((pod, index) => {
          const earlier = before.pods.find(({ uid }) => uid === pod.uid);
          const from = slotOf(pod, earlier?.node);
          const to = slotOf(pod, pod.node);
          const start = FLIGHT.first + (FLIGHT.spread * index) / scene.pods.length;
          const flight = during(step, start, start + FLIGHT.length);
          const at = interpolate(from, to, flight);
          const { health = "pending" } = (step < TIMES.newHealth ? earlier : pod) ?? {};
          const isLost = darknessOf(pod.node) > 0.5 || health === "failing";
          const scale =
            mix(from.scale, to.scale, flight) * (earlier === undefined ? during(step, ...TIMES.appearance) : 1);
          const idleLook = pod.node === undefined ? "dashed" : "outline";
          return (
            <Named key={pod.uid} name={pod.name}>
              <Pod
                {...at}
                radius={20 * scale}
                look={health === "ready" || isLost ? "solid" : idleLook}
                color={isLost ? INK.edge : undefined}
              />
              {isLost ? <ResultBadge {...at} isGood={false} scale={scale * 0.8} /> : null}
            </Named>
          );
        })}
        {zones.map(({ name, box }) => (
          <Switch
            key={name}
            {...box}
            y={box.y - 14}
            height={box.height + 14}
            control={control}
            value={settings?.[control ?? ""] === name ? "none" : name}
            onSet={onSet}
          />
        ))}
      </>
    );
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
}

function ZoneNode({
  node: { name, zone, taint, taintKey, tray },
  darkness,
}: {
  readonly node: PlacedNode;
  readonly darkness: number;
}): ReactNode {
  const notes = {
    soft: [placesText.avoidedNode({ taint: taintKey }), placesText.avoided()],
    hard: [placesText.taint()],
    none: zone === undefined ? [] : [placesText.node({ name }), name],
  };
  return (
    <>
      <g opacity={1 - darkness * 0.4}>
        <NodeTray {...tray} hasNameplate />
      </g>
      <Label x={tray.x + tray.width / 2} y={tray.y + tray.height - 12}>
        {fit(notes[taint ?? "none"], tray.width - 4, "sans", "large")}
      </Label>
    </>
  );
}
