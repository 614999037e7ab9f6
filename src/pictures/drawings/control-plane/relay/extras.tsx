// What the option `show` adds outside the workers.
import type { ReactNode } from "react";
import { switchboardText } from "../../../text/switchboard.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { during, progress } from "../../kit/layout/motion.ts";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label, leadingPart, Wire } from "../../kit/shapes/strokes.tsx";
import { ICONS } from "../../kit/shapes/symbols.ts";
import { COMPONENTS } from "../switchboard/components.ts";
import { SHORT_NAMES } from "../switchboard/links.tsx";
import { PAINTS, Robot } from "../switchboard/robot.tsx";
import { MANIFESTS_HEIGHT, RADIUS, wireFromDoor, wireTo } from "./layout.ts";
import type { Manifest } from "./model.ts";
import { isDone, type RelayMoment, statusOf } from "./status.ts";

const OBJECTS = [
  ["Deployment", "stored"],
  ["ReplicaSet", "createdSet"],
  ["Pod", "created"],
] as const;
const HEART = "M0 7C-14-2-6-12 0-4 6-12 14-2 0 7Z";
const HEART_BEATS = 0.7;
const FILE = { path: "M-9-11H3l6 6V11H-9Z", y: 38, width: 26, moveBeats: 1, noticeBeats: 0.3 };

/** Each object is dashed in the API server's bar until it is stored, and each watcher's wire is labeled. */
export function Watches(moment: RelayMoment): ReactNode {
  const { bar, stations, width, kubectl } = moment.layout;
  const names = OBJECTS.map(([name]) => (width < NARROW ? (SHORT_NAMES[name] ?? name) : name));
  const rightOf = (index: number): number =>
    bar.x + bar.width - names.slice(index + 1).reduce((sum, name) => sum + chipWidth(name) + 5, 6);
  const watchers = stations.filter(
    (one) => one.component !== "kube-apiserver" && one.component !== "etcd" && !statusOf(moment, one).isStopped,
  );
  return (
    <>
      {OBJECTS.map(([name, deed], index) => (
        <Chip
          key={name}
          x={rightOf(index)}
          y={kubectl.y}
          anchor="end"
          text={names[index] ?? name}
          tone={isDone(moment, deed) ? "plain" : "quiet"}
          isDashed={!isDone(moment, deed)}
        />
      ))}
      {watchers.map(({ door, node, component }) => (
        <Label key={component + node} x={door.x + 14} y={door.y} anchor="start" ink={INK.quiet}>
          watch
        </Label>
      ))}
    </>
  );
}

export function Heartbeats({ layout, now }: RelayMoment): ReactNode {
  return layout.stations.flatMap((station) => {
    const { renewals = [] } = layout.trays.find(({ node }) => node.name === station.node)?.node.pulse ?? {};
    const sentAt = renewals.findLast((at) => at <= now) ?? -Infinity;
    const share = progress(now, sentAt, sentAt + HEART_BEATS);
    const way = [...wireTo(layout, station.door), ...wireFromDoor({ ...station, y: station.y - RADIUS })].toReversed();
    const at = leadingPart(way, share).at(-1);
    if (station.component !== "kubelet" || at === undefined || share === 1) return [];
    return <path key={station.node} d={HEART} transform={placeAt(at, 1.2)} fill={INK.act} stroke={INK.paper} />;
  });
}

/** The control plane's own kubelet, and the directory that it watches. */
export function Manifests(moment: RelayMoment): ReactNode {
  const { data, layout, now } = moment;
  const { controlPlane, kubectl, width } = layout;
  const { from = Infinity, until = Infinity } = data.outage ?? {};
  const moveBefore = (beat: number): number =>
    during(now, beat - FILE.noticeBeats - FILE.moveBeats, beat - FILE.noticeBeats);
  const away = moveBefore(from) - (until === Infinity ? 0 : moveBefore(until));
  const box = { x: controlPlane.x + 8, y: 5, width: controlPlane.width - 16, height: MANIFESTS_HEIGHT - 5 };
  // In this order, the files are above their components.
  const manifests = data.manifests.toReversed();
  const widths = manifests.map(({ name }) => FILE.width + (width < 640 ? 0 : widthOf(name)));
  const gap = (box.width - widths.reduce((sum, one) => sum + one, 0)) / (widths.length + 1);
  const kubelet = { x: kubectl.x, y: RADIUS + 9 };
  const deed = now >= until ? switchboardText.started() : switchboardText.stoppedIt();
  return (
    <>
      <Wire points={[kubelet, { x: box.x, y: kubelet.y }]} ink={INK.edge} />
      <Robot name="kubelet" {...kubelet} radius={RADIUS} mood="happy" />
      <Label x={kubelet.x} y={kubelet.y + RADIUS + 10} font="bold">
        kubelet
      </Label>
      <Label x={kubelet.x} y={kubelet.y + RADIUS + 25} ink={now >= from ? INK.act : INK.quiet}>
        {now >= from ? deed : switchboardText.runs()}
      </Label>
      <rect {...box} rx={7} fill={INK.paper} stroke={INK.edge} />
      <Label x={box.x + 8} y={box.y + 9} anchor="start" font="bold">
        /etc/kubernetes/manifests
      </Label>
      {manifests.map((manifest, index) => {
        const x = box.x + widths.slice(0, index).reduce((sum, one) => sum + one + gap, gap) + FILE.width / 2;
        return (
          <g key={manifest.name} transform={placeAt({ x, y: FILE.y })}>
            <File manifest={manifest} away={manifest.isMoved ? away : 0} hasName={widths[index] !== FILE.width} />
          </g>
        );
      })}
    </>
  );
}

interface FileProps {
  readonly manifest: Manifest;
  /** How far it has moved out of the directory, from 0 to 1. */
  readonly away: number;
  readonly hasName: boolean;
}

function File({ manifest: { name }, away, hasName }: FileProps): ReactNode {
  const component = COMPONENTS.find((one) => name === `${one}.yaml`);
  return (
    <>
      {away > 0 && <path d={FILE.path} fill="none" stroke={INK.bad} strokeDasharray="3 3" />}
      <g transform={placeAt({ x: 0, y: -FILE.y * away })} opacity={1 - away ** 3}>
        <path d={FILE.path} fill={component ? PAINTS[component] : INK.edge} />
        {component && (
          <path
            d={ICONS[component]}
            transform="translate(0 2) scale(.75)"
            fill="none"
            stroke="#fff"
            strokeWidth={1.8}
          />
        )}
      </g>
      {hasName && (
        <Label x={FILE.width / 2} y={0} anchor="start" ink={away === 1 ? INK.bad : INK.plain} isStruck={away === 1}>
          {name}
        </Label>
      )}
    </>
  );
}
