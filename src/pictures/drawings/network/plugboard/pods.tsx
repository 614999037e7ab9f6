// The Pods with their cables. A Pod's face says whether its pings get through.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import { BUTTON, Clickable, type Clicks } from "../../kit/controls/clickable.tsx";
import { Expression, type Mood } from "../../kit/cluster/face.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { around } from "../../kit/layout/seats.ts";
import { Badge, Pod, type PodLook } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlugboardScene, PlugboardSeat } from "./layout.ts";
import { type BoardPod, type Plugboard, replies, senderOf, targetsOf, UNSEEN } from "./model.ts";
import { STATUS_DROP, statusLinesOf } from "./status.ts";

interface Appearance {
  readonly mood: Mood;
  readonly look: PodLook;
  readonly color: string;
  readonly ink: string;
}

const LOOKS = {
  reached: { mood: "delighted", look: "solid", color: INK.act, ink: INK.paper },
  idle: { mood: "happy", look: "solid", color: INK.act, ink: INK.paper },
  waiting: { mood: "waiting", look: "solid", color: INK.act, ink: INK.paper },
  stuck: { mood: "waiting", look: "outline", color: INK.wait, ink: INK.wait },
  unscheduled: { mood: "waiting", look: "dashed", color: INK.wait, ink: INK.wait },
  deleted: { mood: "angry", look: "dashed", color: INK.bad, ink: INK.bad },
  unreached: { mood: "angry", look: "solid", color: INK.bad, ink: INK.paper },
} as const satisfies Record<string, Appearance>;
const CABLE = { width: 20, plugWidth: 28, plugHeight: 9, plugRise: 15 };
/** All Pods get the wording that fits this sandbox ID, so that their labels are alike. */
const WIDEST_ID = "00000";
const ADDRESS_GAP = 12;

/** An address, and its last numbers for where it does not fit. */
export function wordingsOf(address: string): readonly string[] {
  return [address, address.replace(/^\d+\.\d+/, ""), address.replace(/.*\./, ".")];
}

/** While `isPinging`, no face gives the outcome away. */
type Props = PlugboardScene & { readonly isPinging: boolean };

export function Pods(scene: Props): ReactNode {
  const { seats, vacancy, radius } = scene.layout;
  return (
    <>
      {seats.map((seat) => (
        <SeatedPod key={seat.pod.name} {...scene} seat={seat} />
      ))}
      {vacancy && <Pod {...vacancy} radius={radius} look="dashed" color={INK.quiet} />}
    </>
  );
}

function stateOf(board: Plugboard, { pod }: PlugboardSeat, isPinging: boolean): keyof typeof LOOKS {
  const { goal, source, isReached } = board;
  if (pod.isDeleted === true) return "deleted";
  if (pod.address === undefined || pod.status === "Terminating")
    return board.earlier !== undefined && pod.status === "Pending" ? "unscheduled" : "stuck";
  const hasPings = targetsOf(board).some(({ ping }) => ping !== undefined);
  if (pod.name === senderOf(board) ? board.earlier !== undefined && !hasPings : pod.ping === undefined) return "idle";
  if (isPinging) return "waiting";
  const wanted = targetsOf(board).filter((other) => goal !== "stuck" || other.failedCall === undefined);
  if (pod.name === senderOf(board))
    return (source === undefined ? wanted.every(replies) : isReached) ? "reached" : "waiting";
  return stateOfTarget(board, pod);
}

function stateOfTarget(board: Plugboard, pod: BoardPod): keyof typeof LOOKS {
  if (replies(pod)) return "reached";
  // A ping that is lost between the nodes is not the fault of its Pod.
  if (board.earlier !== undefined && pod.ping?.ending === "lost") return "waiting";
  return pod.ping?.ending === "unanswered" || pod.ping?.ending === "replyLost" ? "waiting" : "unreached";
}

function SeatedPod({ board, layout, seat, isPinging }: Props & { readonly seat: PlugboardSeat }): ReactNode {
  const { rows, radius, isFlat, show, isNamedByGoal } = layout;
  const { pod, x, y, room } = seat;
  const state = stateOf(board, seat, isPinging);
  const { mood, ink, ...look } = LOOKS[state];
  const hasAddressLine = (!isFlat || show.length > 0) && !show.includes("parts");
  const hasName = !isNamedByGoal || !board.goals.some(({ pods = [] }) => pods.includes(pod.name));
  const above = y - radius - (isFlat ? 9 : 11);
  const status = show.includes("parts") ? [] : statusLinesOf(layout, seat);
  return (
    <>
      {pod.has.veth && (
        <g className="plugboard-new" color={INK.cable} stroke="currentColor">
          <rect
            className="sheet-tint"
            x={x - CABLE.width / 2}
            y={y}
            width={CABLE.width}
            height={rows.bridge - CABLE.plugRise - y}
          />
          <rect
            {...around({ x, y: rows.bridge - CABLE.plugRise }, CABLE.plugWidth, CABLE.plugHeight)}
            rx={2}
            fill="currentColor"
          />
        </g>
      )}
      <g key={state} className="plugboard-new">
        <Pod x={x} y={y} radius={radius} {...look} isLabeled />
        <Expression x={x} y={y} radius={radius * 0.8} mood={mood} ink={ink} />
        {state === "deleted" && <Badge kind="cross" x={x + radius} y={y} />}
      </g>
      {hasName && (
        <Text
          x={x}
          y={hasAddressLine ? above - LINE : above}
          text={[pod.name, pod.name.replace(/.*-/, "")]}
          room={room}
          font="bold"
        />
      )}
      {hasAddressLine && <Address {...seat} y={above} />}
      {status.map((line, index) => (
        <Label key={line} x={x} y={y + radius + STATUS_DROP + index * LINE} ink={INK.wait}>
          {state === "unscheduled" ? plugboardText.unscheduled() : line}
        </Label>
      ))}
    </>
  );
}

function Address({ pod: { address = "", isDuplicate, sandbox: id, status }, x, y, room }: PlugboardSeat): ReactNode {
  if (status === "Terminating") return <Text x={x} y={y} text={[status, ""]} room={room} ink={INK.wait} />;
  if (id !== undefined && !isDuplicate) {
    const isRoomy = widthOf(plugboardText.sandbox({ id: id === UNSEEN ? id : WIDEST_ID })) <= room;
    return <Text x={x} y={y} text={isRoomy ? plugboardText.sandbox({ id }) : id} room={room} ink={INK.cable} />;
  }
  return (
    <>
      {isDuplicate && <rect {...around({ x, y }, Math.min(room - 2, 76), LINE + 1)} rx={4} fill={INK.bad} />}
      <Text
        x={x}
        y={y}
        text={wordingsOf(address)}
        room={room - ADDRESS_GAP}
        ink={isDuplicate ? INK.paper : INK.quiet}
      />
    </>
  );
}

export function NewPod({ board, layout, clicks }: PlugboardScene & { readonly clicks: Clicks }): ReactNode {
  const { vacancy, rows, radius, pitch } = layout;
  if (vacancy === undefined) return null;
  const numbers = board.pods.map(({ name }) => Number(/\d+$/.exec(name)?.[0] ?? 0));
  const middle = { x: vacancy.x, y: rows.cable };
  const text = plugboardText.addPod();
  return (
    <Clickable target={{ kind: "NewPod", name: String(Math.max(0, ...numbers) + 1) }} clicks={clicks} text={text}>
      <rect className="sheet-switch" {...around(vacancy, 2 * radius, 2 * radius)} rx={radius} />
      <rect {...around(middle, Math.min(64, pitch - 12), 24)} rx={6} {...BUTTON} />
      <Label {...middle} font="bold" ink={INK.act}>
        {text}
      </Label>
    </Clickable>
  );
}
