// The members of etcd above a row of seats, one for each vote. A write is saved once the votes reach the majority's line.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf, pathOf, type Point, sCurve } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { LINE } from "../kit/fit.ts";
import { Icon } from "../kit/icons.tsx";
import { Ring, Warning } from "../kit/marks.tsx";
import { progress } from "../kit/motion.ts";
import { inkOf, Pill } from "../kit/parts.tsx";
import { around, columnsOf } from "../kit/seats.ts";
import { Badge, Laptop, ResultBadge } from "../kit/shapes.tsx";
import { type Frame, sentence, Stage } from "../kit/stage.tsx";
import { Dot, INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Film } from "../reading/film.ts";
import { blameOf } from "./blame.ts";
import type { Member, Quorum as State } from "./reader.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return <Stage {...props} describe={describe} Scene={Scene} />;
}

function memberText({ state, isVoter, isLeader, willBeOff }: Member): string {
  if (state !== "removed" && !isVoter) return labClusterText.learner();
  if (state !== "up") return labClusterText[`member.${state}`]();
  if (willBeOff) return labClusterText.offTonight();
  return isLeader ? labClusterText.leader() : "";
}

function writeText({ isWritten }: State): string {
  return isWritten ? labClusterText.written() : labClusterText.unwritten();
}

function describe(state: State): readonly string[] {
  const { members, votes, voters, needed } = state;
  return [
    ...members.map((member) => sentence(member.name, memberText(member) || labClusterText["member.up"]())),
    sentence(
      labClusterText.write(),
      writeText(state),
      labClusterText.votesOf({ count: votes, total: voters }),
      needed !== undefined && labClusterText.majority({ count: needed, total: voters }),
    ),
  ];
}

const CLIENT_ROOM = 78;
const SEAT = { width: 76, height: 38, flatHeight: 22, gap: 12 };
const DISK_RADIUS = 23;
/** When the write has reached the members, and when their votes are in. */
const SENT = 0.4;
const COUNTED = 0.8;

interface Layout {
  readonly columns: readonly Box[];
  readonly seats: readonly Box[];
  readonly client: Point;
  readonly scale: number;
  readonly busY: number;
  readonly textY: number;
}

function layOut({ state: { members, voters }, width, height, isFlat }: Frame<State>): Layout {
  const floor = { x: CLIENT_ROOM, y: 0, width: width - CLIENT_ROOM, height };
  const scale = Math.min(isFlat ? 0.62 : height / 240, floor.width / members.length / 66);
  const [busY, diskY, seatHeight, below] = isFlat
    ? [4, 26, SEAT.flatHeight, 0]
    : [height * 0.05, height * 0.24, SEAT.height, 32];
  const seatsWidth = voters * Math.min(SEAT.width, floor.width / (voters + 1));
  const row = {
    x: centerOf(floor).x - seatsWidth / 2,
    y: height - seatHeight - below,
    width: seatsWidth,
    height: seatHeight,
  };
  return {
    columns: columnsOf(floor, members.length, 0),
    seats: columnsOf(row, voters, SEAT.gap),
    client: { x: CLIENT_ROOM / 2 - 6, y: diskY },
    scale,
    busY,
    textY: diskY + DISK_RADIUS * scale + 11,
  };
}

function Scene(frame: Frame<State>): ReactNode {
  const { state, width, isFlat, travel, ring } = frame;
  const { members, needed, isWritten, voters } = state;
  const layout = layOut(frame);
  const { seats, client, textY } = layout;
  const [first] = seats;
  const { culprit, isJudged } = blameOf(state);
  const writeInk = isJudged ? inkOf(isWritten) : INK.quiet;
  const y = first === undefined ? frame.height - SEAT.height : centerOf(first).y;
  const back = [
    { x: first?.x ?? client.x, y },
    { x: client.x, y },
    { x: client.x, y: textY + 12 },
  ];
  const deciding = seats[(needed ?? 0) - 1];
  const lineX = deciding === undefined ? 0 : deciding.x + deciding.width + SEAT.gap / 2;
  return (
    <>
      {members.map((member) => (
        <MemberFigure key={member.name} member={member} isAtFault={member === culprit} layout={layout} frame={frame} />
      ))}
      {deciding && (
        <>
          <path d={`M${lineX} ${deciding.y - 5}v${deciding.height + 10}`} stroke={INK.plain} strokeWidth={4} />
          <Text
            x={lineX}
            y={deciding.y + deciding.height + 18}
            text={isFlat ? "" : labClusterText.majority({ count: needed ?? 0, total: voters })}
            room={width / 2}
            font="bold"
          />
          <Ring
            {...around(centerOf(deciding), deciding.width + 8, deciding.height + 8)}
            share={culprit === undefined ? ring : 0}
          />
        </>
      )}
      <Wire points={back} share={progress(travel, COUNTED, 1)} ink={writeInk} isDashed={!isWritten} />
      <Laptop {...client} scale={Math.min(1.1, layout.scale * 1.1)} />
      <Text x={client.x} y={textY} text={labClusterText.write()} room={CLIENT_ROOM} font="bold" />
      {travel < 1 ? null : (
        <>
          <ResultBadge x={client.x + 20} y={client.y - 14} isGood={isWritten} scale={Number(isJudged)} />
          <Pill x={client.x} y={y} text={writeText(state)} room={CLIENT_ROOM - 6} font="bold" ink={writeInk} />
        </>
      )}
    </>
  );
}

interface MemberProps {
  readonly member: Member;
  readonly isAtFault: boolean;
  readonly layout: Layout;
  readonly frame: Frame<State>;
}

const LOOKS = { up: "solid", off: "outline", unstarted: "dashed", removed: "dashed" } as const;

function MemberFigure(props: MemberProps): ReactNode {
  const { member, isAtFault, layout, frame } = props;
  const { columns, client, scale, busY, textY } = layout;
  const { members } = frame.state;
  const index = members.indexOf(member);
  const column = columns[index];
  if (column === undefined) return null;
  const { x } = centerOf(column);
  const isUp = member.state === "up";
  const tail = [
    { x, y: busY },
    { x, y: client.y - 20 * scale },
  ];
  const path = isUp ? [client, { x: client.x, y: busY }, ...tail] : [{ x: x - column.width, y: busY }, ...tail];
  const idleInk = isAtFault ? INK.bad : INK.edge;
  const noteInk = member.willBeOff && isUp ? INK.wait : INK.quiet;
  const half = DISK_RADIUS * scale;
  return (
    <>
      {member.state === "removed" ? null : <Wire points={path} ink={isUp ? INK.act : INK.edge} isDashed={!isUp} />}
      <Dot points={path} share={Number(isUp) * progress(frame.travel, 0, SENT)} ink={INK.act} />
      <Vote {...props} x={x} ink={isUp ? INK.good : idleInk} />
      <Icon kind="disk" x={x} y={client.y} scale={scale} look={LOOKS[member.state]} ink={isUp ? INK.act : idleInk} />
      {member.state === "off" ? (
        <Badge kind="power" x={x} y={client.y + 6 * scale} scale={scale} color={INK.quiet} />
      ) : null}
      <Warning x={x} y={client.y} scale={Number(isAtFault) * scale} />
      <Text
        x={x}
        y={textY}
        text={[member.name, member.name.replace(/^\d+\.\d+\./, "…"), member.name.replace(/.*\./, "…")]}
        room={column.width - 12}
        font="bold"
      />
      <Text
        x={x}
        y={textY + LINE}
        text={member.state === "unstarted" ? [memberText(member), "unstarted"] : memberText(member)}
        room={column.width + 4}
        ink={isAtFault ? INK.bad : noteInk}
      />
      <Ring
        x={column.x}
        y={client.y - half - 6}
        width={column.width}
        height={2 * half + 42}
        share={Number(isAtFault) * frame.ring}
      />
    </>
  );
}

/** A member's seat, which its vote fills. */
function Vote({
  member,
  layout: { seats, textY },
  frame,
  x,
  ink,
}: MemberProps & { readonly x: number; readonly ink: string }): ReactNode {
  const seat = seats[frame.state.members.filter(({ isVoter }) => isVoter).indexOf(member)];
  if (seat === undefined) return null;
  const isUp = member.state === "up";
  const counted = progress(frame.travel, SENT, COUNTED);
  const dashes = isUp ? undefined : "3 5";
  const curve = sCurve({ x, y: textY + 2 * LINE - 3 }, { x: centerOf(seat).x, y: seat.y });
  return (
    <g color={ink}>
      <path
        d={pathOf([curve])}
        className="sheet-stroke"
        strokeWidth={isUp ? 2.5 : 1.5}
        strokeDasharray={dashes}
        opacity={counted}
      />
      <rect
        {...seat}
        rx={6}
        fill="currentColor"
        fillOpacity={Number(isUp) * counted}
        stroke="currentColor"
        strokeWidth={1.5}
        strokeDasharray={dashes}
      />
      <Text
        {...centerOf(seat)}
        text={[isUp ? labClusterText.vote() : labClusterText.learner(), ""]}
        room={seat.width}
        font="bold"
        ink={isUp ? INK.paper : undefined}
      />
    </g>
  );
}
