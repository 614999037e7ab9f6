// The PriorityClasses as stairs, with each application on its step.
import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { type Box, centerOf, type Point } from "../../../views/geometry.ts";
import { inColumns } from "../../kit/layout/arrange.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { Ring, Tint } from "../../kit/shapes/marks.tsx";
import { PodInState } from "../../kit/cluster/parts.tsx";
import { grown } from "../../kit/layout/seats.ts";
import { INK, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { Arrowhead } from "../../kit/shapes/trail.tsx";
import { isInTrouble } from "./pods.ts";
import type { Capacity, FittedPod, PriorityStep } from "./reader.ts";
import { classText } from "./words.ts";

const TITLE = { x: 2, y: 8, widthShare: 1 / 3 };
const STEP = { heightMin: 20, gap: 2, textY: 10, oneLineUntil: 34 };
const POD = { radius: 10, room: 24, gap: 1, widthWithName: 80 };
const VICTIM = { podX: 14, textX: 27, ringMargin: 2 };
/** It comes down at `share` of the victims' step. */
const ARROW = { startGap: 4, tipGap: 9, share: 0.7 };

interface Props {
  readonly box: Box;
  readonly state: Capacity;
  readonly ring: number;
}

export function Stairs({ box, state, ring }: Props): ReactNode {
  const rise = (box.height - STEP.heightMin - POD.room) / Math.max(1, state.classes.length - 1);
  const title = `▲ ${labClusterText.priorities()}`;
  return (
    <>
      <Text
        x={box.x + TITLE.x}
        y={box.y + TITLE.y}
        text={title}
        room={box.width * TITLE.widthShare}
        anchor="start"
        font="bold"
      />
      {inColumns(state.classes, box, STEP.gap).map(({ item: step, place: column }, index) => {
        const height = STEP.heightMin + index * rise;
        const stepBox = { ...column, y: box.y + box.height - height, height };
        const besideTopStep = { x: box.x + box.width - column.width - ARROW.startGap, y: box.y + POD.radius };
        return <Step key={step.value} step={step} box={stepBox} arrowStart={besideTopStep} state={state} ring={ring} />;
      })}
    </>
  );
}

interface StepProps extends Props {
  readonly step: PriorityStep;
  readonly arrowStart: Point;
}

function Step(props: StepProps): ReactNode {
  const { step, box, state, ring } = props;
  const pods = state.pods.filter((pod) => pod.priority === step.value && pod.state !== "missing");
  const onePerApp = pods.filter((pod) => pod === pods.find(({ app }) => app === pod.app));
  const label = { x: centerOf(box).x, y: box.y + STEP.textY, room: box.width };
  const value = String(step.value);
  const hasTwoLines = box.height > STEP.oneLineUntil;
  const isBlamed = ring > 0 && step.isDefault && state.preempted.length > 0;
  return (
    <g>
      <rect {...box} rx={3} fill="var(--line)" />
      <Text {...label} text={hasTwoLines ? value : [`${value} · ${classText(step)}`, value]} font="bold" />
      {hasTwoLines && (
        <Text {...label} y={label.y + LINE} text={classText(step)} ink={isBlamed ? INK.bad : INK.quiet} />
      )}
      {pods.length === 0 && <Victims {...props} />}
      {inColumns(onePerApp, box, 0).map(({ item, place }) => (
        <StandingApp key={item.app} pod={item} box={place} />
      ))}
    </g>
  );
}

function StandingApp({ pod, box }: { readonly pod: FittedPod; readonly box: Box }): ReactNode {
  const left = Math.max(box.x, centerOf(box).x - POD.widthWithName / 2);
  const right = left + 2 * POD.radius;
  const y = box.y - POD.radius;
  return (
    <Tint color={pod.color}>
      <PodInState x={left + POD.radius} y={y - POD.gap} radius={POD.radius} state="ready" />
      <Text x={right + POD.gap} y={y} text={pod.app} room={box.x + box.width + STEP.gap - right} anchor="start" />
    </Tint>
  );
}

/** The Pods that were preempted from this step, if their application now lacks them. */
function Victims({ step, box, arrowStart, state, ring }: StepProps): ReactNode {
  const victims = state.preempted.filter(({ priority }) => priority === step.value);
  const app = victims[0]?.app;
  if (app === undefined || !isInTrouble(app, state)) return null;
  const count = victims.length;
  const texts = [labClusterText.preemptedOf({ count, app }), labClusterText.preempted({ count })];
  const area = { ...box, y: box.y - POD.room, height: POD.room };
  const y = box.y - POD.radius;
  const corner = { x: box.x + box.width * ARROW.share, y: arrowStart.y };
  const tip = { x: corner.x, y: area.y - ARROW.tipGap };
  return (
    <g color={INK.bad}>
      <PodInState x={box.x + VICTIM.podX} y={y - POD.gap} radius={POD.radius} state="failing" />
      <Text x={box.x + VICTIM.textX} y={y} text={texts} room={box.width - 2 * POD.radius} anchor="start" font="bold" />
      <Wire points={[arrowStart, corner, tip]} />
      <Arrowhead from={corner} to={tip} share={1} />
      <Ring {...grown(area, 0, VICTIM.ringMargin)} share={ring} />
    </g>
  );
}
