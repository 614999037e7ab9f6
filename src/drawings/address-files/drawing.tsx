// Each Pod stands above the file that reserves its address. A Pod without an address waits beside them.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { DrawingProps } from "../contract.ts";
import { Icon, Named } from "../kit/icons.tsx";
import { LabeledPod } from "../kit/labeled-pod.tsx";
import { vertical } from "../kit/lines.ts";
import { during, mix } from "../kit/motion.ts";
import { Pod, ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label, sceneAt, Wire } from "../kit/strokes.tsx";
import type { AddressScene } from "./reader.ts";

const HEIGHT = 204;
const PITCH_MAX = 130;
/** How far a deleted Pod moves aside for the next holder of its address. */
const DELETED_SHIFT = 48;
const ROWS = { pod: 34, folder: 92, file: 124, address: 158, path: 184, problem: 74 } as const;
/** Shares of one change between two scenes. */
const STEP = { appear: [0, 0.15], move: [0.1, 0.5], reserve: [0.5, 0.8], vanish: [0.7, 1] } as const;
/** The shares of the whole run in which the verdict appears. */
const VERDICT = [0.88, 0.92] as const;

export function Drawing({
  data,
  options,
  share,
}: DrawingProps<readonly AddressScene[], { readonly directory: string }>): ReactNode {
  const addresses = [...new Set(data.flatMap(({ files }) => files))];
  const names = [...new Set(data.flatMap(({ pods }) => pods.map(({ name }) => name)))];
  const draw = (width: number): ReactNode => {
    const pitch = Math.min(PITCH_MAX, (width - 4) / (addresses.length + 1));
    const xOf = (ip: string | undefined): number =>
      width / 2 + ((ip === undefined ? addresses.length : addresses.indexOf(ip)) - addresses.length / 2) * pitch;
    const left = xOf(addresses[0]) - pitch / 2;
    return (
      <>
        <path
          fill="var(--sunken)"
          stroke="var(--line)"
          d={`M${left} ${ROWS.folder - 10}h26l8 10H${left + pitch * addresses.length}V${HEIGHT - 2}H${left}Z`}
        />
        <Label x={left + (pitch * addresses.length) / 2} y={ROWS.path} font="code" ink={INK.quiet}>
          {options.directory}
        </Label>
        {addresses.map((address) => (
          <g key={address}>
            <Icon kind="file" x={xOf(address)} y={ROWS.file} scale={1.2} look="dashed" ink={INK.edge} />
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
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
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
  const was = podIn(before);
  const is = podIn(scene);
  const change = is === undefined ? during(step, ...STEP.vanish) : during(step, ...STEP.appear);
  const presence = mix(Number(was !== undefined), Number(is !== undefined), change);
  if (presence === 0) {
    const former = scenes.slice(0, scenes.indexOf(scene)).map(podIn).findLast(Boolean);
    return former && <Deleted name={name} x={xOf(former.ip) - Math.min(DELETED_SHIFT, pitch / 2)} />;
  }
  const ip = (is ?? was)?.ip;
  const x = mix(xOf(was?.ip), xOf(ip), during(step, ...STEP.move));
  const holding = mix(Number(hasFile(before, name)), Number(hasFile(scene, name)), during(step, ...STEP.reserve));
  const isNew = scenes.findIndex(podIn) > 0;
  const call = is === undefined ? { verb: "DEL", opacity: 1 } : { verb: "ADD", opacity: Number(isNew) * holding };
  const look = holding > 0.5 ? "solid" : "dashed";
  const verdict = during(share, ...VERDICT);
  return (
    <Named name={name}>
      <Wire points={vertical(x, ROWS.pod, ROWS.file)} share={holding} />
      <Icon kind="file" x={x} y={ROWS.file} scale={1.25 * holding} />
      <LabeledPod x={x} y={ROWS.pod} name={name} radius={26} presence={presence} look={look} />
      <Label x={x + 8} y={ROWS.problem} anchor="start" font="code" opacity={call.opacity}>
        {call.verb}
      </Label>
      {isNew ? <ResultBadge x={x + 21} y={ROWS.pod - 16} isGood={ip !== undefined} scale={verdict} /> : null}
      <Label x={x} y={ROWS.problem} ink={INK.bad} opacity={ip === undefined ? verdict : 0}>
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
      <Pod isLabeled x={x} y={ROWS.pod + 10} radius={16} look="dashed" color="currentColor" />
      <Label x={x} y={ROWS.pod + 9} isStruck>
        {name}
      </Label>
      <Label x={x} y={ROWS.problem} font="code">
        DEL
      </Label>
    </Named>
  );
}
