// The scheduler's decision: a wall on each node that a filter rejects, and a stack of scores on each of the others.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf, interpolate } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { LINE } from "../kit/fit.ts";
import { Ring } from "../kit/marks.tsx";
import { during } from "../kit/motion.ts";
import { Alert, nodeText, PodInState, podTexts, Tint } from "../kit/parts.tsx";
import { around, columnsOf } from "../kit/seats.ts";
import { type Frame, sentence, Stage } from "../kit/stage.tsx";
import { INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Film } from "../reading/film.ts";
import { colorOf, filterText, RatedNode, totalOf, Verdict, WALL_HEIGHT } from "./node.tsx";
import type { RankedNode, Ranking as State } from "./reader.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return <Stage {...props} describe={describe} Scene={Scene} />;
}

function describe({ pod, nodes, plugins }: State): readonly string[] {
  return [
    sentence(pod.app, pod.node ?? podTexts(pod)[0]),
    ...nodes.map(({ name, state, isMarked, refusedBy, scores = [] }) =>
      sentence(
        name,
        nodeText(state),
        isMarked && labClusterText.wantedNode(),
        refusedBy && filterText(refusedBy),
        ...scores.map((score, index) => `${plugins[index]} ${score}`),
      ),
    ),
  ];
}

/** A lower tray has no room for the Pod's name above its labels. */
const NAMED_FROM = 140;
const LEGEND_HEIGHT = 20;
/** The scores grow until this share of the time, and the Pod then moves. */
const SCORED = 0.6;

function culpritOf({ pod, nodes }: State): RankedNode | undefined {
  return nodes.find(({ isGood }) => !isGood) ?? nodes.find(({ isWanted, scores }) => !pod.isGood && isWanted && scores);
}

function Scene(frame: Frame<State>): ReactNode {
  const { state, width, height, isFlat, travel, ring } = frame;
  const { pod, nodes, plugins } = state;
  const legend = isFlat ? [] : plugins;
  const trayHeight = isFlat ? 56 : height * 0.46;
  const floor = { x: 0, y: height - trayHeight, width, height: trayHeight };
  const trays = columnsOf(floor, nodes.length, nodes.length > 5 ? 4 : 8);
  const scale = (floor.y - (isFlat ? 0 : 2 * LEGEND_HEIGHT) - LINE - 6) / Math.max(1, ...nodes.map(totalOf));
  const culprit = culpritOf(state);
  return (
    <>
      {columnsOf({ x: 0, y: 0, width, height: LEGEND_HEIGHT }, legend.length).map((box, index) => (
        <Tint key={index} color={colorOf(legend[index])}>
          <rect x={box.x} y={LEGEND_HEIGHT + 2} width={12} height={12} rx={3} fill="currentColor" />
          <Text x={box.x + 16} y={LEGEND_HEIGHT + 8} text={legend[index] ?? ""} room={box.width - 12} anchor="start" />
        </Tint>
      ))}
      {nodes.map((node, index) => {
        const tray = trays[index] ?? floor;
        const pile = LINE + (node.refusedBy === undefined ? totalOf(node) * scale : WALL_HEIGHT);
        return (
          <g key={node.name}>
            <RatedNode node={node} box={tray} isFlat={isFlat} />
            <Verdict
              node={node}
              plugins={plugins}
              box={tray}
              scale={scale * during(travel, 0, SCORED)}
              isChosen={node.name === pod.node}
            />
            <Ring
              x={tray.x - 2}
              y={tray.y - pile - 6}
              width={tray.width + 4}
              height={pile + 4}
              share={node === culprit ? ring : 0}
            />
          </g>
        );
      })}
      {isFlat ? null : <Tolerations state={state} culprit={culprit} width={width} />}
      <Tint color={0}>
        <Candidate
          frame={frame}
          home={trays[nodes.findIndex(({ name }) => name === pod.node)]}
          floor={floor}
          ring={culprit === undefined && !pod.isGood ? ring : 0}
        />
      </Tint>
    </>
  );
}

/** The Pod's tolerations, beside the taint of a node that it should have got. */
function Tolerations({
  state: { pod, tolerations },
  culprit,
  width,
}: {
  readonly state: State;
  readonly culprit: RankedNode | undefined;
  readonly width: number;
}): ReactNode {
  const own = labClusterText.podTolerates({ app: pod.app, taints: tolerations.join(", ") || labClusterText.noTaint() });
  const [taint] = culprit?.taints ?? [];
  return pod.state === "missing" ? null : (
    <>
      <Text x={0} y={7} text={own} room={taint === undefined ? width : width * 0.52} anchor="start" ink={INK.act} />
      {culprit && taint && (
        <Text
          x={width}
          y={7}
          text={labClusterText.nodeHas({ node: culprit.name, taint })}
          room={width * 0.5}
          anchor="end"
          ink={INK.bad}
        />
      )}
    </>
  );
}

interface CandidateProps {
  readonly frame: Frame<State>;
  /** The tray of the node that it has got. */
  readonly home: Box | undefined;
  readonly floor: Box;
  readonly ring: number;
}

function Candidate({
  frame: {
    state: { pod, nodes },
    isFlat,
    travel,
  },
  home,
  floor,
  ring,
}: CandidateProps): ReactNode {
  const radius = Math.min(isFlat ? 9 : 22, floor.width / nodes.length / 3.2, floor.height / 7 + 3);
  const sky = { x: floor.width / 2, y: isFlat ? 5 : floor.y * 0.38 };
  const seat = home === undefined ? sky : { x: centerOf(home).x, y: home.y + radius + 6 };
  const at = interpolate(sky, seat, during(travel, SCORED, 1));
  const caption = pod.state === "missing" ? labClusterText.notApplied() : podTexts(pod)[0];
  return (
    <>
      <PodInState {...at} radius={radius} state={pod.state} />
      {pod.isGood ? null : <Alert {...at} radius={radius} />}
      {home === undefined ? (
        <Text
          x={at.x + radius + 12}
          y={at.y}
          text={`${pod.app} · ${caption}`}
          room={floor.width / 2 - radius}
          anchor="start"
          ink={pod.isGood ? undefined : INK.bad}
        />
      ) : (
        <Text
          x={at.x}
          y={at.y + radius + 8}
          text={floor.height < NAMED_FROM ? "" : pod.app}
          room={home.width}
          font="bold"
        />
      )}
      <Ring {...around(at, 2 * radius + 14, 2 * radius + 6)} share={ring} />
    </>
  );
}
