// A worker node, with its stalls and what the option `show` adds to it.
import type { ReactNode } from "react";
import { switchboardText } from "../../../text/switchboard.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { during, progress } from "../../kit/layout/motion.ts";
import { placeAt, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, leadingPart } from "../../kit/shapes/strokes.tsx";
import { StallFront } from "../switchboard/parts.tsx";
import { CpuSlots, PodFigure } from "../switchboard/pods.tsx";
import type { RelaySeat, RelayTray } from "./layout.ts";
import type { RelayPod } from "./model.ts";
import { isDone, nodeOfNewPod, phaseAt, type RelayMoment, RESULT_BEATS, visitFor } from "./status.ts";

type Props = RelayMoment & { readonly tray: RelayTray };
type StallContent = "none" | "gone" | "pod";

/** How long a new Pod takes from its kubelet to its stall. */
const MOVE_IN_BEATS = 0.9;
const SLOT = 13;
/** Of the text that says when the last heartbeat was. */
const WIDEST_AGE = 128;
/** The shares of the scheduler's work after which it has filtered, and scored. */
const VERDICTS = { filter: 0.1, score: 0.5 };

export function Tray({ tray, now }: Props): ReactNode {
  const { node, x, y, width, height } = tray;
  const isNotReady = now >= (node.pulse?.notReadyFrom ?? Infinity);
  const baseline = y + height - 12;
  return (
    <>
      <NodeTray x={x} y={y} width={width} height={height} tone={isNotReady ? "wait" : undefined} />
      <Label x={x + 8} y={baseline} anchor="start" font="bold" ink={INK.quiet}>
        {node.name}
      </Label>
      {node.pulse && (
        <Label x={x + width - 8} y={baseline} anchor="end" font="bold" ink={isNotReady ? INK.bad : INK.good}>
          {isNotReady ? "NotReady" : "Ready"}
        </Label>
      )}
    </>
  );
}

export function Contents(props: Props): ReactNode {
  const { tray } = props;
  return (
    <>
      {tray.seats.map((seat) => (
        <Stall key={seat.x} seat={seat} {...props} />
      ))}
      <Room {...props} />
      <LastHeartbeat {...props} />
    </>
  );
}

function movedIn(moment: RelayMoment): number {
  const started = visitFor(moment, "started");
  if (started?.outcome !== "done") return 0;
  return during(moment.now, started.end - RESULT_BEATS, started.end - RESULT_BEATS + MOVE_IN_BEATS);
}

function Stall({ seat, ...props }: Props & { readonly seat: RelaySeat }): ReactNode {
  const { tray, data } = props;
  const { pod } = seat;
  if (pod === undefined)
    return (
      <>
        <StallFront {...seat} isOpen={false} />
        <Sign {...props} seat={seat} content="none" />
      </>
    );
  // A further stall would give away which node the scheduler is about to pick.
  const isSecret = pod.isNew && data.nodes.length > 1 && tray.seats.length > 1 && !isDone(props, "scheduled");
  return isSecret ? null : <TakenStall seat={seat} pod={pod} {...props} />;
}

function contentOf(movedShare: number, isGone: boolean): StallContent {
  if (movedShare < 1) return "none";
  return isGone ? "gone" : "pod";
}

function TakenStall({ seat, pod, ...props }: Props & { readonly seat: RelaySeat; readonly pod: RelayPod }): ReactNode {
  const { tray, data, now } = props;
  const { radius, x, y } = seat;
  const { pods = [], requests = [] } = phaseAt(data, now) ?? {};
  const isGone = !pod.isNew && !pods.includes(pod.name);
  const share = pod.isNew ? movedIn(props) : 1;
  const way = [tray.kubelet, seat];
  const request = requests.findLast((one) => one.pod === pod.name);
  const stage = pod.isDeleted && isDone(props, "stored") ? "terminating" : "running";
  return (
    <>
      <StallFront {...seat} isOpen={share === 1 && !isGone} />
      {share > 0 && !isGone && (
        <g transform={placeAt(leadingPart(way, share).at(-1) ?? seat)}>
          <PodFigure stage={share < 1 ? "unscheduled" : stage} radius={radius * 0.92} />
        </g>
      )}
      {request && <ResultBadge x={x + radius * 1.1} y={y + radius * 0.7} isGood={request.isServed} scale={0.7} />}
      <Sign {...props} seat={seat} content={contentOf(share, isGone)} />
    </>
  );
}

/** The stall shows what is true, and with heartbeats, the sign above it says what the control plane believes. */
function Sign({
  tray: { node, isStacked },
  seat,
  content,
  data,
  now,
}: Props & { readonly seat: RelaySeat; readonly content: StallContent }): ReactNode {
  if (isStacked) return null;
  const sign = (text: string, ink: string): ReactNode => (
    <Label x={seat.x} y={seat.y - seat.radius * 1.7 - 9} ink={ink} font="bold">
      {text}
    </Label>
  );
  // Only the simplest scene explains what a stall is.
  const isExplained = data.nodes.length === 1;
  if (content === "none") return isExplained && sign(switchboardText.emptyStall(), INK.quiet);
  if (now >= (node.pulse?.notReadyFrom ?? Infinity)) return sign(switchboardText.countsAsUnready(), INK.bad);
  if (node.pulse !== undefined) return sign(switchboardText.countsAsReady(), INK.good);
  if (content === "gone") return sign(switchboardText.gonePod(), INK.quiet);
  if (seat.pod?.isNew === true) return sign(switchboardText.newPod(), INK.act);
  return isExplained && sign("Pod", INK.quiet);
}

/** The scheduler's verdicts appear in the order in which it reaches them. */
function Room(props: Props): ReactNode {
  const { tray, data, now } = props;
  const { room, name } = tray.node;
  const visit = visitFor(props, "scheduled");
  if (room === undefined || visit === undefined) return null;
  const share = progress(now, visit.arrival, visit.end);
  const isChosen = name === nodeOfNewPod(data) && isDone(props, "scheduled");
  const x = tray.x + tray.width / 2;
  const y = tray.y + tray.height - 15 - LINE;
  const hasScore = room.score !== undefined && share >= VERDICTS.score;
  const passed = hasScore ? switchboardText.score({ score: room.score }) : switchboardText.passes();
  return (
    <>
      <CpuSlots
        x={x - (room.total * (SLOT + 2)) / 2}
        y={y - LINE - 2}
        size={SLOT}
        {...room}
        own={isChosen ? room.own : 0}
      />
      {share >= VERDICTS.filter && (
        <Label x={x} y={y} font="bold" ink={room.isFiltered ? INK.bad : isChosen ? INK.good : INK.plain}>
          {room.isFiltered ? `✕ ${switchboardText.tooFull()}` : `${isChosen ? "✓ " : ""}${passed}`}
        </Label>
      )}
    </>
  );
}

function LastHeartbeat({ tray: { node, kubelet, x, y, height }, now }: Props): ReactNode {
  if (node.pulse === undefined) return null;
  const { renewals, secondsPerBeat } = node.pulse;
  const seconds = Math.round((now - (renewals.findLast((at) => at <= now) ?? now)) * secondsPerBeat);
  return (
    <Label x={Math.max(x + 8, kubelet.x - WIDEST_AGE / 2)} y={y + height - 14 - LINE} anchor="start" ink={INK.plain}>
      {switchboardText.lastHeartbeat({ seconds })}
    </Label>
  );
}
