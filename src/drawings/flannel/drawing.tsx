// Flannel's network above the nodes' Pod CIDRs. On each node, flanneld writes subnet.env, from which the plugin gives
// the Pods their addresses. A tunnel joins the nodes.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Ring } from "../kit/marks.tsx";
import { progress } from "../kit/motion.ts";
import { NAMEPLATE } from "../kit/node-tray.tsx";
import { inkOf, nodeText, Pill, PodInState, podTexts, Tint } from "../kit/parts.tsx";
import { around, columnsOf } from "../kit/seats.ts";
import { Badge } from "../kit/shapes.tsx";
import { type Frame, sentence, Stage } from "../kit/stage.tsx";
import { Cable, INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { Trail } from "../kit/trail.tsx";
import type { Film } from "../reading/film.ts";
import { NodeChain, POD_SHARE } from "./chain.tsx";
import type { Flannel as State, FlannelNode } from "./reader.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return <Stage {...props} describe={describe} Scene={Scene} />;
}

function networkText({ network }: State): string {
  return network === undefined ? labClusterText.notInstalled() : `${labClusterText.network()} ${network}`;
}

function fileText({ file }: FlannelNode): string {
  return { node: labClusterText.onNode(), pod: labClusterText.insidePod(), nowhere: labClusterText.notOnNode() }[file];
}

function describe(state: State): readonly string[] {
  return [
    `${networkText(state)}.`,
    ...state.nodes.flatMap((node) => [
      sentence(node.name, nodeText(node.state), node.podCidr, node.isInside === false && labClusterText.outside()),
      sentence("flanneld", podTexts(node.agent ?? { state: "missing", status: "" })[0]),
      sentence("subnet.env", fileText(node)),
    ]),
    ...state.pods.map((pod) => sentence(pod.app, podTexts(pod)[0], pod.ip)),
    `${labClusterText[`ping.${state.ping}`]()}.`,
  ];
}

const RANGE_HEIGHT = 64;
const TUNNEL_HEIGHT = 58;
const GAP = 14;
/** Shares of the travel time. */
const PING = { request: [0.4, 0.7], reply: [0.7, 1] } as const;

function Scene(frame: Frame<State>): ReactNode {
  const { state, width, height, isFlat, ring } = frame;
  const { nodes, network, clusterCidr } = state;
  const top = isFlat ? 22 : RANGE_HEIGHT + 8;
  const bottom = height - (isFlat ? 0 : TUNNEL_HEIGHT);
  const trays = columnsOf({ x: 0, y: top, width, height: bottom - top }, nodes.length, isFlat ? 6 : GAP);
  const isNetworkWrong = network !== undefined && clusterCidr !== undefined && network !== clusterCidr;
  return (
    <>
      {isFlat ? (
        <Text
          x={width / 2}
          y={8}
          text={networkText(state)}
          room={width}
          font="bold"
          ink={isNetworkWrong ? INK.bad : INK.cable}
        />
      ) : (
        <Ranges state={state} trays={trays} width={width} isWrong={isNetworkWrong} ring={ring} />
      )}
      {nodes.map((node, index) => {
        const tray = trays[index];
        const own = state.pods.filter((pod) => pod.node === node.name);
        const ip = state.testIps[index] || undefined;
        const app = labClusterText.newPod();
        const test = { name: app, app, node: node.name, status: "", ip, state: ip ? "ready" : "starting" } as const;
        const pods = own.length > 0 || state.testIps.length === 0 ? own : [test];
        const isFirstBroken = node === nodes.find(({ file }) => file !== "node");
        return (
          tray && (
            <NodeChain
              key={node.name}
              node={node}
              box={tray}
              pods={pods}
              frame={frame}
              ring={isFirstBroken && !isNetworkWrong ? ring : 0}
            />
          )
        );
      })}
      {isFlat ? null : <Tunnel trays={trays} frame={frame} />}
    </>
  );
}

interface RangesProps {
  readonly state: State;
  readonly trays: readonly Box[];
  readonly width: number;
  readonly isWrong: boolean;
  readonly ring: number;
}

const BLOCK = { width: 170, height: 22 };

/** The network's frame encloses the Pod CIDRs that it contains. */
function Ranges({ state, trays, width, isWrong, ring }: RangesProps): ReactNode {
  const { network, nodes, clusterCidr } = state;
  const encloses = nodes.every(({ isInside }) => isInside === true);
  const outline = encloses ? { x: 0, y: 0, width, height: RANGE_HEIGHT - 4 } : around({ x: width / 2, y: 13 }, 250, 26);
  const networkInk = network === undefined ? INK.quiet : INK.cable;
  const suffix = isWrong && encloses ? ` ≠ ${clusterCidr}` : "";
  return (
    <>
      <g color={isWrong ? INK.bad : networkInk}>
        <rect
          {...outline}
          rx={10}
          className="sheet-tint"
          stroke="currentColor"
          strokeWidth={1.5}
          strokeDasharray={network === undefined ? "4 5" : undefined}
        />
        <Text x={width / 2} y={13} text={networkText(state) + suffix} room={outline.width} font="bold" />
        <Ring {...around({ x: width / 2, y: 13 }, encloses ? 350 : 260, 34)} share={isWrong ? ring : 0} />
      </g>
      {nodes.map(({ name, podCidr, isInside }, index) => {
        const center = { x: centerOf(trays[index] ?? outline).x, y: RANGE_HEIGHT - BLOCK.height / 2 - 9 };
        const ink = isInside === false ? INK.bad : INK.cable;
        const text =
          isInside === false
            ? labClusterText.outsideRange({ range: podCidr })
            : labClusterText["pool.pod-addresses"]({ range: podCidr });
        return (
          <g key={name}>
            <Wire points={[center, { ...center, y: RANGE_HEIGHT + 8 }]} ink={ink} />
            <Pill {...center} text={text} room={width / 2 - 12} ink={ink} />
          </g>
        );
      })}
    </>
  );
}

function Tunnel({
  trays,
  frame: { state, travel, height, ring },
}: {
  readonly trays: readonly Box[];
  readonly frame: Frame<State>;
}): ReactNode {
  const [first, last] = [trays[0], trays.at(-1)];
  if (first === undefined || last === undefined) return null;
  const y = height - 17;
  const top = first.y + (state.ping === "unsent" ? first.height : (first.height - NAMEPLATE) * 0.42 + 62);
  const waiting = state.pods.filter(({ node }) => node === undefined);
  const [left, right] = [first.x + first.width * POD_SHARE, last.x + last.width * POD_SHARE];
  const points = [
    { x: left, y: top },
    { x: left, y },
    { x: right, y },
    { x: right, y: top },
  ];
  const middle = { x: (left + right) / 2, y };
  const { ping } = state;
  return (
    <>
      {ping === "unsent" ? (
        <Wire points={points} ink={INK.edge} isDashed />
      ) : (
        <g strokeLinecap="butt">
          <Cable points={points} width={26} ink="var(--line)" />
        </g>
      )}
      {ping === "unsent" ? null : (
        <Trail
          points={ping === "lost" ? [...points.slice(0, 2), middle] : points}
          share={progress(travel, ...PING.request)}
        />
      )}
      {ping === "replied" ? (
        <Trail points={points.toReversed()} share={progress(travel, ...PING.reply)} isReply />
      ) : null}
      <Tint color={0}>
        {waiting.slice(0, 2).map((pod, index) => (
          <PodInState key={pod.name} x={22 + index * 40} y={y - 8} radius={18} state={pod.state} />
        ))}
        <Text
          x={Math.min(2, waiting.length) * 40 + 6}
          y={y - 8}
          text={waiting.slice(0, 1).map(({ app, status }) => `${app} · ${status}`)}
          room={left - 86}
          anchor="start"
        />
      </Tint>
      {ping === "lost" ? <Badge kind="cross" x={middle.x} y={y} /> : null}
      <Pill
        x={middle.x}
        y={y - 24}
        text={labClusterText[`ping.${ping}`]()}
        room={150}
        ink={inkOf(ping === "replied")}
      />
      <Ring {...around(middle, 34, 34)} share={ping === "lost" ? ring : 0} />
    </>
  );
}
