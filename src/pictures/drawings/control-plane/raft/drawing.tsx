import { lazy, type ReactNode } from "react";
import { raftText } from "../../../text/raft.ts";
import type { DrawingProps, Target } from "../../contract.ts";
import { mix, progress } from "../../kit/layout/motion.ts";
import { KeyDrawing } from "./key-drawing.tsx";
import type { KeyScene, RaftOptions } from "./key-model.ts";
import type { RaftPicture } from "./model.ts";
import "./raft.css";

const CutScene = lazy(async () => ({ default: (await import("./cut-scene.tsx")).CutScene }));

export function Drawing({ data, ...props }: DrawingProps<RaftPicture | KeyScene, RaftOptions>): ReactNode {
  if ("goals" in data) return <KeyDrawing data={data} {...props} />;
  if (props.handle === undefined) return <Figure data={data} {...props} />;
  const last = data.frames.at(-1);
  return last && <CutScene {...props} data={last.scene} handle={props.handle} />;
}

/** The scene at the displayed time, with each timer and message where it is then. */
function Figure({ data: { frames, flights }, ...props }: DrawingProps<RaftPicture, RaftOptions>): ReactNode {
  const now = mix(frames[0]?.at ?? 0, frames.at(-1)?.at ?? 0, props.share);
  const frame = frames.findLast(({ at }) => at <= now);
  if (frame === undefined) return null;
  const { scene, at } = frame;
  const { flightMillis = scene.lagMillis } = props.options;
  const members = scene.members.map(({ timer, ...member }) => ({
    ...member,
    timer: timer && { ...timer, left: Math.max(0, timer.left - (now - at)) },
  }));
  const underWay = flights.flatMap(({ sentAt, ...flight }) => {
    const share = progress(now, sentAt ?? flight.arrivesAt - flightMillis, flight.arrivesAt);
    return (sentAt ?? 0) <= now && share < 1 ? { ...flight, share } : [];
  });
  // A live figure sends only the present frame, and a recording all of them.
  const clickOf = frames.length === 1 ? describeClick : undefined;
  return (
    <div data-running={props.speed > 0 ? "" : undefined}>
      <KeyDrawing {...props} data={{ ...scene, members, flights: underWay }} clickOf={clickOf} />
    </div>
  );
}

function describeClick({ kind, name, isUp }: Target): string | undefined {
  if (kind === "Member") return raftText[isUp === true ? "crash" : "restart"]({ name });
  return kind === "Client" ? "etcdctl put" : undefined;
}
