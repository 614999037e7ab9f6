// The way of each ping and its reply, and where they are lost.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import type { Point } from "../../../views/geometry.ts";
import { progress } from "../../kit/layout/motion.ts";
import { Badge, Request } from "../../kit/shapes/shapes.tsx";
import { INK, leadingPart } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { Trail } from "../../kit/shapes/trail.tsx";
import { type PlugboardScene, wayBetween } from "./layout.ts";
import { type PacketEnd, type Ping, senderOf } from "./model.ts";
import { WrappedPackets } from "./tunnels.tsx";

interface Trip extends Pick<Ping, "ending"> {
  readonly name: string;
  readonly ping: Ping;
  readonly request: readonly Point[];
  readonly reply: readonly Point[];
}

const ABOVE_SIGN = 28;
const WORDS = { inset: 12, drop: 41 };

function tripsOf({ board, layout }: PlugboardScene): readonly Trip[] {
  const source: PacketEnd = { kind: "pod", name: senderOf(board) };
  return layout.seats.flatMap((seat) => {
    const { name, ping } = seat.pod;
    if (ping === undefined) return [];
    const { ending, request, reply } = ping;
    // The question about the address's owner travels up a cable that is plugged in.
    const isAsked = ending === "unowned" && request.kind === "bridge" && request.side === "home";
    return {
      name,
      ping,
      ending,
      request: wayBetween(layout, [source, isAsked ? { kind: "pod", name } : request], seat),
      reply: reply === undefined || ending === "misdelivered" ? [] : wayBetween(layout, [request, reply], seat),
    };
  });
}

interface PingsProps extends PlugboardScene {
  readonly share: number;
  /** Whether packets keep travelling along the finished ways. */
  readonly repeats: boolean;
}

export function Pings({ share, repeats, ...scene }: PingsProps): ReactNode {
  const trips = tripsOf(scene);
  const placeOf = (ping: Ping): Point | undefined =>
    share < 0.5 ? leadingPart(trips.find((trip) => trip.ping === ping)?.request ?? [], 2 * share).at(-1) : undefined;
  return (
    <>
      {trips.map(({ name, request, reply }) => (
        <g key={name}>
          <Trail points={request} share={progress(share, 0, 0.5)} hasArrows={trips.length === 1} />
          <Trail points={reply} share={progress(share, 0.5, 1)} hasArrows={trips.length === 1} isReply />
        </g>
      ))}
      {(repeats ? trips : []).map(({ name, ending, request, reply }) => (
        <g key={`${name} ${ending}`}>
          <Packet points={request} leg="request" />
          <Packet points={reply} leg="reply" />
        </g>
      ))}
      <WrappedPackets {...scene} placeOf={placeOf} />
    </>
  );
}

function Packet({ points, leg }: { readonly points: readonly Point[]; readonly leg: "request" | "reply" }): ReactNode {
  if (points.length < 2) return null;
  const offsetPath = `path("M${points.map(({ x, y }) => `${x} ${y}`).join("L")}")`;
  return (
    <g className="plugboard-packet" data-leg={leg} style={{ offsetPath }}>
      <Request x={0} y={0} radius={8} color={leg === "reply" ? INK.good : INK.act} />
    </g>
  );
}

/** A logged request, from where it left its node. It begins at its Pod once the learner has found and deleted that. */
export function LoggedRequest({ board: { source: address, client, pods }, layout }: PlugboardScene): ReactNode {
  const seat = layout.seats.find(({ pod }) => pod === client);
  if (address === undefined || seat === undefined) return null;
  const sender = pods.find(({ isDeleted }) => isDeleted === true);
  const from: PacketEnd = sender ? { kind: "pod", name: sender.name } : { kind: "node", side: "home" };
  const points = wayBetween(layout, [from, { kind: "pod", name: seat.pod.name }], seat);
  return (
    <>
      <Trail points={points} share={1} hasArrows />
      {sender ? null : <Packet points={points} leg="request" />}
      <Text
        x={layout.spines.home - WORDS.inset}
        y={layout.rows.link}
        anchor="end"
        text={[plugboardText["source.long"]({ address }), plugboardText.source({ address }), address]}
        room={layout.spines.home - 2 * WORDS.inset}
        font="bold"
        ink={INK.bad}
      />
    </>
  );
}

export function Losses(scene: PlugboardScene): ReactNode {
  const { rows, spines, signs, show, isFlat } = scene.layout;
  const calls = (["ADD", "DEL"] as const).filter((call) => scene.board.pods.some((pod) => pod.failedCall === call));
  const failed = tripsOf(scene).filter(({ ending }) => ending !== "replied");
  const [first] = failed;
  const words =
    calls.length > 0
      ? [
          plugboardText.failedCalls({ calls: calls.join(", ") }),
          plugboardText["failedCalls.short"]({ calls: calls.join(", ") }),
        ]
      : first && [plugboardText[`ending.${first.ending}`]()];
  return (
    <>
      {failed.map(({ name, request, reply }) => {
        const end = reply.at(-1) ?? request.at(-1);
        if (end === undefined) return null;
        const isOnSign = show.includes("routes") && end.y === rows.link && Object.values(spines).includes(end.x);
        return <Badge key={name} kind="cross" x={end.x} y={isOnSign ? end.y - ABOVE_SIGN : end.y} />;
      })}
      {words && !isFlat && scene.board.junction === undefined && scene.board.earlier === undefined && (
        <Text
          x={WORDS.inset}
          y={rows.bridge + WORDS.drop}
          anchor="start"
          text={[...words, ""]}
          room={show.includes("routes") ? signs.home - 66 : spines.home - 24}
          font="bold"
          ink={INK.bad}
        />
      )}
    </>
  );
}
