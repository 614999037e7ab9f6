// A component, with the numbers of its steps and what it has done.
import type { ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { pressable } from "../../kit/controls/pressable.ts";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { progress } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { Badge } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Robot } from "../switchboard/robot.tsx";
import { captionOf } from "../switchboard/words.ts";
import { RADIUS, type RelayStation } from "./layout.ts";
import { isParking, nodeOfNewPod, RESULT_BEATS, type RelayMoment, statusOf, visitFor } from "./status.ts";

type Props = RelayMoment & { readonly station: RelayStation };
type Note = readonly [text: string, ink: string];

const NUMBER_RADIUS = 8.5;
const HOP = 2;
const BAR_SCALE = 0.76;

export function Program({ station, ...moment }: Props): ReactNode {
  const { data, layout, now } = moment;
  const { component, node, x, y } = station;
  const { isStopped, done } = statusOf(moment, station);
  const isNarrow = layout.width < NARROW;
  const isManager = component === "kube-controller-manager";
  const [name] = isNarrow && isManager ? [gatesText.controllers()] : captionOf({ name: component, state: "up" });
  const isBar = component === "kube-apiserver";
  const played = data.visits.filter(({ isPlayed }) => isPlayed);
  const numbers = done.map((visit) => played.indexOf(visit) + 1).filter((number) => number > 0 && played.length > 1);
  const { end = 0 } = done.at(-1) ?? {};
  const hop = HOP * Math.sin(Math.PI * progress(now, end - RESULT_BEATS, end + RESULT_BEATS / 2));
  const notes = notesOf({ station, ...moment });
  const nameY = node === undefined ? y - RADIUS - 9 - notes.length * LINE : y + RADIUS + 10;
  // The lowest note is in line with those of its neighbors.
  const column = layout.controlPlane.width / 3 + 4;
  const nameX = x + RADIUS * 1.3;
  // A waiting change takes the room of the API server's note, and on a phone so do the objects.
  const [barNote] = isParking(moment) || (data.show === "watches" && isNarrow) ? [] : notes;
  return (
    <>
      <Robot
        name={component}
        x={x}
        y={y - (done.length > 0 && end > 0 ? hop : 0)}
        radius={RADIUS * (isBar ? BAR_SCALE : 1)}
        mood={isStopped ? "stopped" : "happy"}
      />
      {numbers.map((number, index) => {
        const middle = { x: x - RADIUS - 3, y: y - (isBar ? 17 : 10) + index * (2 * NUMBER_RADIUS + 1) };
        return (
          <g key={number}>
            <circle cx={middle.x} cy={middle.y} r={NUMBER_RADIUS} fill={INK.act} stroke={INK.paper} />
            <Label {...middle} font="bold" ink="var(--on-act)">
              {number}
            </Label>
          </g>
        );
      })}
      <Label {...(isBar ? { x: nameX, y, anchor: "start" } : { x, y: nameY })} font="bold">
        {name}
      </Label>
      {isBar
        ? barNote && (
            <Label x={nameX + widthOf(name, "bold") + 4} y={y} anchor="start" ink={barNote[1]}>
              {barNote[0]}
            </Label>
          )
        : notes.map(([text, ink], index) => (
            <Label
              key={text}
              x={x}
              y={nameY + (index + 1) * LINE}
              ink={ink}
              room={index === notes.length - 1 ? column : Infinity}
            >
              {text}
            </Label>
          ))}
    </>
  );
}

function notesOf({ station, ...moment }: Props): readonly Note[] {
  const { data, layout, now } = moment;
  const { isStopped, isBack, done } = statusOf(moment, station);
  if (isStopped) return [[gatesText.stopped(), INK.bad]];
  const notes = done.map(({ deed, isPlayed }): Note => [
    deed === "scheduled" && layout.width >= NARROW
      ? switchboardText.picked({ node: nodeOfNewPod(data) })
      : switchboardText[deed](),
    isPlayed || deed === "marked" ? INK.act : INK.quiet,
  ]);
  const isCounting = data.show === "count" && station.component === "kube-controller-manager";
  if (isCounting && now >= (visitFor(moment, "created")?.arrival ?? Infinity)) {
    const found = data.pods.filter(({ isNew, isDeleted }) => !isNew && !isDeleted).length;
    return [[switchboardText.compared({ desired: data.desired, found }), INK.wait], ...notes];
  }
  const room = station.node === undefined && station.component !== "kube-apiserver" ? layout.noteLines : 1;
  if (isBack && notes.length < room) return [[switchboardText.restarted(), INK.good], ...notes];
  const [, job] = captionOf({ name: station.component, state: "up" });
  return notes.length > 0 ? notes : [[job, INK.quiet]];
}

interface SwitchProps extends Pick<Props, "station" | "layout"> {
  /** Whether the reader has chosen to stop it, even if it is back by now. */
  readonly isChosen: boolean;
  readonly onPress: () => void;
}

export function PowerSwitch({ station, layout: { bar }, isChosen, onPress }: SwitchProps): ReactNode {
  const { component, node, x, y } = station;
  const [name] = captionOf({ name: component, state: "up" });
  const label = switchboardText[node === undefined ? "stop" : "stopAll"]({ name });
  const isBar = component === "kube-apiserver";
  const corner = isBar ? { x: bar.x + bar.width - 18, y } : { x: x + RADIUS + 8, y: y + RADIUS * 0.4 };
  return (
    <g {...pressable(label, isChosen, onPress)} onClick={onPress}>
      <rect className="sheet-switch" {...(isBar ? bar : around(station, 2.5 * RADIUS, 2.1 * RADIUS))} rx={10} />
      <Badge kind="power" {...corner} color={isChosen ? INK.quiet : INK.act} />
    </g>
  );
}
