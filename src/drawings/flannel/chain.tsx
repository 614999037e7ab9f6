import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import type { Box, Point } from "../../views/geometry.ts";
import { LINE } from "../kit/fit.ts";
import { Icon } from "../kit/icons.tsx";
import { Ring } from "../kit/marks.tsx";
import { progress } from "../kit/motion.ts";
import { NAMEPLATE } from "../kit/node-tray.tsx";
import { inkOf, Machine, PodInState, podTexts, Tint } from "../kit/parts.tsx";
import { around } from "../kit/seats.ts";
import { Pod } from "../kit/shapes.tsx";
import type { Frame } from "../kit/stage.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Flannel as State, FlannelNode } from "./reader.ts";

interface Props {
  readonly node: FlannelNode;
  readonly box: Box;
  readonly pods: State["pods"];
  readonly frame: Frame<State>;
  readonly ring: number;
}

/** Where a tray has its Pods, below which the tunnel begins. */
export const POD_SHARE = 0.83;
const SHARES = [0.17, 0.5, POD_SHARE];
/** The share of the travel time for each link. */
const LINK_TIME = 0.2;

interface Place extends Point {
  readonly radius: number;
  readonly room: number;
}

/** The agent writes the file, which gives the Pods their addresses. */
export function NodeChain({ node, box, pods, frame: { isFlat, travel }, ring }: Props): ReactNode {
  const inner = box.height - NAMEPLATE;
  const radius = isFlat ? 13 : Math.min(28, inner / 5.2, box.width / 8.6);
  const y = box.y + (isFlat ? 22 : inner * 0.42);
  const placeOf = (index: number): Place => ({
    x: box.x + box.width * (SHARES[index] ?? 0),
    y,
    radius,
    room: box.width / 3 + 6,
  });
  const links = [node.file === "node", ...pods.slice(0, 1).map(({ ip }) => ip !== undefined)];
  return (
    <>
      <Machine {...box} name={node.name} state={node.state} />
      {links.map((isWhole, index) => (
        <Wire
          key={index}
          points={[
            { x: placeOf(index).x + radius, y },
            { x: placeOf(index + 1).x - radius, y },
          ]}
          share={isWhole ? progress(travel / LINK_TIME, index, index + 1) : 1}
          ink={isWhole ? INK.act : INK.edge}
          isDashed={!isWhole}
          width={3}
        />
      ))}
      <Agent node={node} place={placeOf(0)} isFlat={isFlat} />
      <SubnetFile node={node} place={placeOf(1)} />
      <Pods pods={pods} place={placeOf(2)} />
      <Ring {...around(placeOf(0), 2 * radius + 14, 2 * radius + 8)} share={ring} />
    </>
  );
}

function Captions({
  place: { x, y, radius, room },
  name,
  note,
  ink,
}: {
  readonly place: Place;
  readonly name: readonly string[];
  readonly note: readonly string[];
  readonly ink: string;
}): ReactNode {
  return (
    <>
      <Text x={x} y={y + radius + 11} text={name} room={room} font="bold" />
      <Text x={x} y={y + radius + 11 + LINE} text={note} room={room} ink={ink} />
    </>
  );
}

/** A file that reaches no volume of the node stays inside the agent's Pod. */
function Agent({
  node: { agent, file, volume },
  place,
  isFlat,
}: {
  readonly node: FlannelNode;
  readonly place: Place;
  readonly isFlat: boolean;
}): ReactNode {
  const { x, y, radius, room } = place;
  const pod = agent ?? { state: "missing", status: "" };
  if (file !== "pod")
    return (
      <Tint color={1}>
        <PodInState x={x} y={y} radius={radius} state={pod.state} />
        <Captions
          place={place}
          name={["flanneld"]}
          note={podTexts(pod)}
          ink={pod.state === "failing" ? INK.bad : INK.quiet}
        />
      </Tint>
    );
  const mount = volume || labClusterText.noVolume();
  return (
    <Tint color={1}>
      <Pod x={x} y={y} radius={radius} look="outline" color="currentColor" />
      <Icon kind="file" x={x} y={y} scale={radius / 26} ink={INK.cable} />
      <Captions
        place={place}
        name={["flanneld"]}
        note={isFlat ? [mount] : [labClusterText.keepsFile(), mount]}
        ink={INK.bad}
      />
      <Text
        x={x - radius}
        y={y - radius - 14}
        text={isFlat ? "" : [`/run/flannel: ${mount}`, mount]}
        room={room * 2.7}
        anchor="start"
        font="bold"
        ink={INK.bad}
      />
    </Tint>
  );
}

function SubnetFile({
  node: { agent, file },
  place,
}: {
  readonly node: FlannelNode;
  readonly place: Place;
}): ReactNode {
  const isWritten = file === "node";
  const absentInk = agent?.state === "ready" ? INK.bad : INK.quiet;
  const note = isWritten ? labClusterText.onNode() : labClusterText["pod.missing"]();
  return (
    <g color={isWritten ? INK.cable : absentInk}>
      <Icon kind="file" x={place.x} y={place.y} scale={place.radius / 18} look={isWritten ? "solid" : "dashed"} />
      <Captions place={place} name={["subnet.env", ".env"]} note={[note, ""]} ink={isWritten ? INK.quiet : absentInk} />
    </g>
  );
}

function Pods({ pods, place }: { readonly pods: State["pods"]; readonly place: Place }): ReactNode {
  const { x, y, radius } = place;
  const [pod, second] = pods;
  if (pod === undefined) return null;
  return (
    <Tint color={0}>
      {second && (
        <g opacity={0.55}>
          <PodInState x={x + radius * 0.3} y={y - radius * 0.55} radius={radius * 0.9} state={second.state} />
        </g>
      )}
      <PodInState x={x} y={y} radius={radius} state={pod.state} />
      <Captions
        place={{ ...place, room: place.room - 8 * Number(radius < 20) }}
        name={[second ? `${pod.app} ×${pods.length}` : pod.app]}
        note={[pod.ip ?? labClusterText.noIp(), ""]}
        ink={inkOf(pod.state === "ready")}
      />
    </Tint>
  );
}
