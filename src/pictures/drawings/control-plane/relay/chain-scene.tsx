// The components stand below the API server in the order of their steps, and the handle moves a break between them.
// The change passes down to each and back, as far as the break.
import type { ReactNode } from "react";
import { dividersText } from "../../../text/dividers.ts";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { GoodStop } from "../../kit/canvas/good-stop.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { Badge, placeAt, Request, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Bar, Kubectl } from "../switchboard/parts.tsx";
import { PodFigure } from "../switchboard/pods.tsx";
import { Robot } from "../switchboard/robot.tsx";
import { captionOf } from "../switchboard/words.ts";
import { nameAfter } from "./change.tsx";
import { ACTORS, type Deed, type RelayPicture } from "./model.ts";
import { nodeOfNewPod } from "./status.ts";

const CHAIN = ["stored", "created", "scheduled", "started"] as const;
const ROWS = {
  verdict: 16,
  bar: 38,
  barName: 52,
  track: 84,
  barEnd: 108,
  robots: 166,
  name: 204,
  question: 222,
  rail: 280,
  goodStop: 300,
};
const WIDE = { left: 100, right: 56, robot: 26, inset: 28 };
const PHONE = { left: 56, right: 47, robot: 20, inset: 8 };
const POD_RADIUS = 18;
/** Between the way down to a component and the way back. */
const LOOP_WIDTH = 16;
const TAG_GAP = 24;

export function ChainScene(props: HandleProps<RelayPicture>): ReactNode {
  const { data, size, handle } = props;
  const isNarrow = size.width < NARROW;
  const sizes = isNarrow ? PHONE : WIDE;
  const pitch = (size.width - sizes.left - sizes.right) / CHAIN.length;
  const xOf = (steps: number): number => sizes.left + steps * pitch;
  const done = CHAIN.filter((deed) => data.visits.some((visit) => visit.deed === deed && visit.outcome === "done"));
  const bar = { x: sizes.left - sizes.inset, y: ROWS.bar, height: ROWS.barEnd - ROWS.bar };
  const kubectl = { x: bar.x / 2, y: ROWS.track };
  const loops = done.flatMap((_, index) => {
    const [down, up] = [xOf(index + 0.5) - LOOP_WIDTH / 2, xOf(index + 0.5) + LOOP_WIDTH / 2];
    return [
      { x: down, y: ROWS.track },
      { x: down, y: ROWS.robots },
      { x: up, y: ROWS.robots },
      { x: up, y: ROWS.track },
    ];
  });
  const names = handle.stops.map(({ text }) => text);
  const end = { x: xOf(done.length), y: ROWS.track };
  return (
    <HandleSheet {...props} rail={{ y: ROWS.rail, xOf, names, text: dividersText.break(), stemTo: ROWS.barEnd + 6 }}>
      <Bar box={{ ...bar, width: size.width - bar.x - 1 }} isUp />
      <Label x={bar.x + 10} y={ROWS.barName} anchor="start" font="bold">
        {gatesText.apiServer()}
      </Label>
      <Wire points={[kubectl, ...loops, end]} ink={INK.act} width={3} />
      <Kubectl {...kubectl} />
      <Label x={kubectl.x} y={kubectl.y - 26} font="bold" ink={data.reply ? INK.good : INK.bad} room={bar.x}>
        {data.reply ?? gatesText.error()}
      </Label>
      {CHAIN.map((deed, index) => (
        <g key={deed} transform={placeAt({ x: xOf(index + 0.5), y: 0 })}>
          <Step
            deed={deed}
            data={data}
            isDone={done.includes(deed)}
            radius={sizes.robot}
            room={pitch}
            isNarrow={isNarrow}
          />
        </g>
      ))}
      <g className="handle-glide" style={{ translate: `${end.x}px ${end.y}px` }}>
        <Token latest={done.at(-1)} data={data} roomAhead={size.width - end.x} />
      </g>
      <GoodStop handle={handle} xOf={xOf} y={ROWS.goodStop} width={size.width} />
      <HandleVerdict handle={handle} x={bar.x} y={ROWS.verdict} room={size.width - bar.x} />
    </HandleSheet>
  );
}

interface StepProps {
  readonly deed: (typeof CHAIN)[number];
  readonly data: RelayPicture;
  readonly isDone: boolean;
  readonly radius: number;
  readonly room: number;
  readonly isNarrow: boolean;
}

/** A component, and the question that kubectl can answer about its step. One beyond the stopped one runs, but is idle. */
function Step({ deed, data, isDone, radius, room, isNarrow }: StepProps): ReactNode {
  const component = ACTORS[deed];
  const isStopped = data.outage?.component === component;
  const isManager = component === "kube-controller-manager";
  const [name] = isNarrow && isManager ? [gatesText.controllers()] : captionOf({ name: component, state: "up" });
  const idleInk = isStopped ? INK.bad : INK.quiet;
  const wire = [ROWS.barEnd, ROWS.robots].map((y) => ({ x: 0, y }));
  return (
    <>
      {!isDone && !isStopped && <Wire points={wire} ink="var(--line)" />}
      {isStopped && (
        <Label x={0} y={(ROWS.barEnd + ROWS.robots - radius) / 2} font="bold" ink={INK.bad} room={room}>
          {gatesText.stopped()}
        </Label>
      )}
      <Robot name={component} x={0} y={ROWS.robots} radius={radius} mood={isStopped ? "stopped" : "happy"} />
      {(isDone || isStopped) && <ResultBadge x={radius} y={ROWS.robots + 0.7 * radius} isGood={isDone} scale={0.85} />}
      <Label x={0} y={ROWS.name} font="bold" room={room}>
        {name}
      </Label>
      <Label x={0} y={ROWS.question} ink={isDone ? INK.good : idleInk} room={room}>
        {switchboardText[`question.${deed}`]()}
      </Label>
    </>
  );
}

interface TokenProps {
  /** The last step that was done. */
  readonly latest: Deed | undefined;
  readonly data: RelayPicture;
  readonly roomAhead: number;
}

/** What the change has become, around the origin. Its name is ahead of it, or else above it. */
function Token({ latest, data, roomAhead }: TokenProps): ReactNode {
  if (latest === undefined) return <Badge kind="cross" x={0} y={0} />;
  const text = nameAfter(latest, nodeOfNewPod(data)) ?? "Deployment";
  const place =
    TAG_GAP + chipWidth(text) < roomAhead
      ? ({ x: TAG_GAP, y: 0, anchor: "start" } as const)
      : ({ x: Math.min(0, roomAhead - chipWidth(text) / 2 - 6), y: ROWS.barName - ROWS.track } as const);
  const isRunning = latest === "started";
  return (
    <>
      {latest === "stored" ? (
        <Request x={0} y={0} radius={POD_RADIUS / 2} color={INK.act} />
      ) : (
        <PodFigure stage={isRunning ? "running" : "unscheduled"} radius={POD_RADIUS} />
      )}
      <Chip {...place} text={text} tone={isRunning ? "good" : "wait"} />
    </>
  );
}
