// Each Pod stands above the file that reserves its address. A Pod without an address waits beside them.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { DrawingProps } from "../../contract.ts";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { LabeledPod } from "../../kit/cluster/labeled-pod.tsx";
import { vertical } from "../../kit/layout/lines.ts";
import { during, mix } from "../../kit/layout/motion.ts";
import { Pod, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK, Label, sceneAt, Wire } from "../../kit/shapes/strokes.tsx";
import type { AddressScene } from "./reader.ts";

const HEIGHT = 204;
const PITCH_MAX = 130;
const MARGIN = 2;
const FOLDER_TAB = { width: 26, slope: 8, height: 10 };
/** A file covers the dashed outline of its place. */
const FILE_SCALE = { free: 1.2, reserved: 1.25 };
const POD = { radius: 26, badgeX: 21, badgeY: 18, verbIndent: 8 };
/** A deleted Pod moves aside for the next holder of its address. */
const DELETED = { shift: 48, y: 44, radius: 16 };
const ROWS = { pod: 34, folder: 92, file: 124, address: 158, path: 184, note: 74 } as const;
/** Shares of one change between two scenes. */
const STEP = { appear: [0, 0.15], move: [0.1, 0.5], reserve: [0.5, 0.8], vanish: [0.7, 1] } as const;
/** The shares of the whole run in which the verdict appears. */
const VERDICT = [0.88, 0.92] as const;

type Props = DrawingProps<readonly AddressScene[], { readonly directory: string }>;

export function Drawing(props: Props): ReactNode {
  return <Sheet height={HEIGHT}>{(width) => <Directory {...props} width={width} />}</Sheet>;
}

function Directory({ data, options, share, width }: Props & { readonly width: number }): ReactNode {
  const addresses = [...new Set(data.flatMap(({ files }) => files))];
  const names = [...new Set(data.flatMap(({ pods }) => pods.map(({ name }) => name)))];
  // The last column is for a Pod without an address.
  const columns = [...addresses, undefined];
  const pitch = Math.min(PITCH_MAX, (width - 2 * MARGIN) / columns.length);
  const left = (width - pitch * columns.length) / 2;
  const right = left + pitch * addresses.length;
  const xOf = (ip: string | undefined): number => left + (columns.indexOf(ip) + 0.5) * pitch;
  const tab = `M${left} ${ROWS.folder - FOLDER_TAB.height}h${FOLDER_TAB.width}l${FOLDER_TAB.slope} ${FOLDER_TAB.height}`;
  return (
    <>
      <path fill="var(--sunken)" stroke="var(--line)" d={`${tab}H${right}V${HEIGHT - MARGIN}H${left}Z`} />
      <Label x={(left + right) / 2} y={ROWS.path} font="code" ink={INK.quiet}>
        {options.directory}
      </Label>
      {addresses.map((address) => (
        <g key={address}>
          <Icon kind="file" x={xOf(address)} y={ROWS.file} scale={FILE_SCALE.free} look="dashed" ink={INK.edge} />
          <Label x={xOf(address)} y={ROWS.address} font="code">
            {address}
          </Label>
        </g>
      ))}
      {names.map((name) => (
        <Holder key={name} name={name} scenes={data} share={share} pitch={pitch} xOf={xOf} />
      ))}
    </>
  );
}

interface HolderProps {
  readonly name: string;
  readonly scenes: readonly AddressScene[];
  readonly share: number;
  readonly pitch: number;
  readonly xOf: (ip: string | undefined) => number;
}

/** A Pod, and the file that it holds. */
function Holder({ name, scenes, share, pitch, xOf }: HolderProps): ReactNode {
  const { before, scene, step } = sceneAt(scenes, share);
  if (before === undefined || scene === undefined) return null;
  const podIn = ({ pods }: AddressScene): AddressScene["pods"][number] | undefined =>
    pods.find((pod) => pod.name === name);
  const previous = podIn(before);
  const current = podIn(scene);
  const change = current === undefined ? during(step, ...STEP.vanish) : during(step, ...STEP.appear);
  const presence = mix(Number(previous !== undefined), Number(current !== undefined), change);
  if (presence === 0) {
    const former = scenes.slice(0, scenes.indexOf(scene)).map(podIn).findLast(Boolean);
    return former && <Deleted name={name} x={xOf(former.ip) - Math.min(DELETED.shift, pitch / 2)} />;
  }
  const ip = (current ?? previous)?.ip;
  const x = mix(xOf(previous?.ip), xOf(ip), during(step, ...STEP.move));
  const holding = mix(Number(hasFile(before, name)), Number(hasFile(scene, name)), during(step, ...STEP.reserve));
  const isNew = scenes.findIndex(podIn) > 0;
  const call = current === undefined ? { verb: "DEL", opacity: 1 } : { verb: "ADD", opacity: Number(isNew) * holding };
  const look = holding > 0.5 ? "solid" : "dashed";
  const verdict = during(share, ...VERDICT);
  return (
    <Named name={name}>
      <Wire points={vertical(x, ROWS.pod, ROWS.file)} share={holding} />
      <Icon kind="file" x={x} y={ROWS.file} scale={FILE_SCALE.reserved * holding} />
      <LabeledPod x={x} y={ROWS.pod} name={name} radius={POD.radius} presence={presence} look={look} />
      <Label x={x + POD.verbIndent} y={ROWS.note} anchor="start" font="code" opacity={call.opacity}>
        {call.verb}
      </Label>
      {isNew ? <ResultBadge x={x + POD.badgeX} y={POD.badgeY} isGood={ip !== undefined} scale={verdict} /> : null}
      <Label x={x} y={ROWS.note} ink={INK.bad} opacity={ip === undefined ? verdict : 0}>
        {placesText.noAddress()}
      </Label>
    </Named>
  );
}

function hasFile({ pods, files }: AddressScene, pod: string): boolean {
  return pods.some(({ name, ip = "" }) => name === pod && files.includes(ip));
}

function Deleted({ name, x }: { readonly name: string; readonly x: number }): ReactNode {
  return (
    <Named name={name}>
      <Pod isLabeled x={x} y={DELETED.y} radius={DELETED.radius} look="dashed" color="currentColor" />
      <Label x={x} y={DELETED.y - 1} isStruck>
        {name}
      </Label>
      <Label x={x} y={ROWS.note} font="code">
        DEL
      </Label>
    </Named>
  );
}
