// A call passes from the kubelet to the plugins, and an address returns. Below, each of them does its part of the Pod.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { LabeledPod } from "../../kit/cluster/labeled-pod.tsx";
import { horizontal, vertical } from "../../kit/layout/lines.ts";
import { during, mix } from "../../kit/layout/motion.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { Dot, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import type { PluginCallsPicture } from "./reader.ts";

const HEIGHT = 214;
const ROWS = {
  name: 10,
  verb: 27,
  call: 39,
  program: 44,
  reply: 51,
  abovePod: 100,
  aboveVeth: 114,
  veth: 126,
  pod: 140,
  label: 190,
} as const;
/** The share of the run that one call and its work take. */
const CALL = 0.2;
/** From the turn of a program: the call sets out, it arrives, and the work is done. */
const TURN = { sent: -0.16, arrived: -0.06, done: 0.04 } as const;
const REPLY = [0.68, 0.88] as const;

const PITCH_MAX = 150;
/** The columns. The Pod is below the runtime, and its cable ends between the two plugins. */
const COLUMNS = { kubelet: 0, runtime: 1, middle: 1.5, plugin: 2, plug: 2.55, ipam: 3 } as const;
/** The line to the address ends this far from its middle. */
const ADDRESS_REACH = 50;
const POD = { radius: 36, labelDistance: 40 };
const PROGRAM_SCALE = 1.15;

/** A program, and how far the call to it and its own work have come. */
interface Turn {
  readonly name: string;
  readonly isMissing: boolean;
  readonly call: number;
  readonly work: number;
}

/** The calls end at the first program that is not installed. */
function turnsOf({ plugins }: PluginCallsPicture, share: number): readonly Turn[] {
  const programs = [{ name: "kubelet", isInstalled: true }, { name: "containerd", isInstalled: true }, ...plugins];
  return programs.map(({ name, isInstalled }, index) => {
    const isCalled = programs.slice(0, index).every((caller) => caller.isInstalled);
    const start = index * CALL;
    return {
      name,
      isMissing: isCalled && !isInstalled,
      call: isCalled ? during(share, start + TURN.sent, start + TURN.arrived) : 0,
      work: isCalled && isInstalled ? during(share, start + TURN.arrived, start + TURN.done) : 0,
    };
  });
}

type Props = DrawingProps<PluginCallsPicture>;

export function Drawing(props: Props): ReactNode {
  return <Sheet height={HEIGHT}>{(width) => <Scene {...props} width={width} />}</Sheet>;
}

function Scene({ data, share, width }: Props & { readonly width: number }): ReactNode {
  const turns = turnsOf(data, share);
  const [, runtime, plugin, ipam] = turns;
  if (runtime === undefined || plugin === undefined || ipam === undefined) return null;
  const pitch = Math.min(PITCH_MAX, width / turns.length);
  const xOf = (column: number): number => width / 2 + (column - COLUMNS.middle) * pitch;
  const podX = xOf(COLUMNS.runtime);
  const ipamX = xOf(COLUMNS.ipam);
  const reply = {
    points: horizontal(ROWS.reply, plugin.isMissing ? xOf(COLUMNS.plugin) : ipamX, xOf(COLUMNS.kubelet)),
    share: during(share, ...REPLY),
    ink: data.address === undefined ? INK.bad : INK.good,
  };
  // An arm leads from each program to the thing that it makes.
  const makers = [
    { ...runtime, arm: vertical(podX, ROWS.program, ROWS.abovePod) },
    { ...plugin, arm: vertical(xOf(COLUMNS.plugin), ROWS.program, ROWS.aboveVeth) },
    { ...ipam, arm: [...vertical(ipamX, ROWS.program, ROWS.label), { x: podX + ADDRESS_REACH, y: ROWS.label }] },
  ];
  return (
    <>
      <Wire {...reply} />
      {makers.map((maker, caller) => (
        <Call key={caller} {...maker} fromX={xOf(caller)} toX={xOf(caller + 1)} isCni={caller !== COLUMNS.kubelet} />
      ))}
      {turns.map((turn, column) => (
        <Program key={turn.name} {...turn} x={xOf(column)} isDaemon={column < COLUMNS.plugin} share={share} />
      ))}
      <Dot {...reply} />
      <g color={INK.cable}>
        <Wire points={horizontal(ROWS.pod, podX, xOf(COLUMNS.plug))} share={plugin.work} width={4} />
        <Icon kind="port" x={xOf(COLUMNS.plug)} y={ROWS.pod} scale={plugin.work} />
        <Label x={xOf(COLUMNS.plugin)} y={ROWS.veth} opacity={plugin.work}>
          veth
        </Label>
      </g>
      <Named name={ipam.name}>
        <Label x={mix(ipamX, podX, ipam.work)} y={ROWS.label} font="code" opacity={ipam.work}>
          {data.address}
        </Label>
      </Named>
      <Sandbox data={data} x={podX} built={runtime.work} hasResult={reply.share === 1} />
    </>
  );
}

interface CallProps extends Turn {
  readonly fromX: number;
  readonly toX: number;
  readonly arm: readonly Point[];
  readonly isCni: boolean;
}

function Call({ call, work, fromX, toX, arm, isCni }: CallProps): ReactNode {
  const line = { points: horizontal(ROWS.call, fromX, toX), share: call, ink: INK.act };
  return (
    <g>
      <Wire {...line} />
      <Dot {...line} />
      <Label x={(fromX + toX) / 2} y={ROWS.verb} font="code" ink={INK.act} opacity={isCni ? call : 0}>
        ADD
      </Label>
      <Wire points={arm} share={work} ink={INK.edge} width={2} isDashed />
    </g>
  );
}

interface ProgramProps extends Turn {
  readonly x: number;
  readonly isDaemon: boolean;
  readonly share: number;
}

/** A daemon is a gear that keeps turning. A plugin exits once it has replied. */
function Program({ name, isMissing, call, x, isDaemon, share }: ProgramProps): ReactNode {
  const hasExited = !isDaemon && during(share, ...REPLY) >= 0.5;
  const look = call === 1 && !hasExited ? "solid" : "outline";
  const icon = isDaemon ? ({ kind: "process", degrees: share * 360 } as const) : ({ kind: "program" } as const);
  return (
    <Named name={name}>
      <g color={isDaemon ? INK.quiet : undefined}>
        <Label x={x} y={ROWS.name} font="bold" isStruck={isMissing}>
          {name}
        </Label>
        <Icon {...icon} x={x} y={ROWS.program} scale={PROGRAM_SCALE} look={isMissing ? "dashed" : look} />
        {isMissing && call === 1 ? <ResultBadge x={x} y={ROWS.program} isGood={false} /> : null}
      </g>
    </Named>
  );
}

interface SandboxProps {
  readonly data: PluginCallsPicture;
  readonly x: number;
  readonly built: number;
  readonly hasResult: boolean;
}

function Sandbox({ data: { pod, address, status }, x, built, hasResult }: SandboxProps): ReactNode {
  const runs = hasResult && status === "Running";
  const ink = runs ? INK.good : INK.quiet;
  return (
    <>
      <Named name={pod}>
        <LabeledPod
          x={x}
          y={ROWS.pod}
          name={pod}
          radius={POD.radius}
          presence={built}
          look={runs ? "solid" : "dashed"}
        />
      </Named>
      <Label x={x - POD.labelDistance} y={ROWS.pod} anchor="end" font="bold" ink={ink} opacity={built}>
        {runs ? status : placesText.sandbox()}
      </Label>
      <Label x={x} y={ROWS.label} font="bold" ink={INK.bad} opacity={Number(address === undefined && hasResult)}>
        {status}
      </Label>
    </>
  );
}
