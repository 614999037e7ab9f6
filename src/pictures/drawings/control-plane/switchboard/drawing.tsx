import "../../kit/canvas/sheet.css";
import "./switchboard.css";
import type { ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import { clamp } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Svg } from "../../kit/canvas/canvas.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { chipWidth } from "../../kit/shapes/chip.tsx";
import { GoalOutline, WANTED_STYLE, WON_STYLE } from "../../kit/shapes/goal.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Robot } from "./robot.tsx";
import { BoardControls } from "./controls.tsx";
import { GoalLabels, Turns } from "./goal-marks.tsx";
import { placeGoals } from "./goals.ts";
import { layOut, type SwitchboardScene, type SwitchboardStation, workerOf } from "./layout.ts";
import { Links } from "./links.tsx";
import { Bar, Kubectl } from "./parts.tsx";
import { BoardPods, CpuSlots } from "./pods.tsx";
import type { Switchboard } from "./model.ts";
import { Customers, Stall } from "./shop.tsx";
import { captionOf, describe } from "./words.ts";

/** The width of the API server's bar above which `kube-controller-manager` fits between its neighbors. */
const FULL_NAMES_FROM = 400;
/** The width of a tray from which `NotReady` fits beside the node's name. In a narrower one, it is below the kubelet. */
const STATUS_FROM = 140;
const MOODS = { up: "happy", down: "stopped", due: "stopped", unknown: "disguised" } as const;

export function Drawing({
  data: board,
  size,
  verdict: given,
  ...clicks
}: DrawingProps<Switchboard, unknown>): ReactNode {
  const layout = layOut(board, size);
  const scene = { board, layout };
  const verdict = given ?? { isSolved: board.isSolved, passed: [] };
  const goals = placeGoals(scene, verdict);
  return (
    <div>
      <Svg className="drawing-sheet" width={size.width} height={size.height} isNarrow>
        <g role="img" aria-label={describe(board)} style={verdict.isSolved ? WON_STYLE : undefined}>
          {layout.isFlat ? null : <Machines {...scene} />}
          {layout.isFlat ? null : <Turns board={board} isMet={verdict.isSolved} />}
          {goals.map(({ box, isMet }) => (
            <GoalOutline key={`${box.x} ${box.y}`} box={box} isMet={isMet} />
          ))}
          {layout.isFlat ? null : <Kubectl {...layout.kubectl} />}
          {board.routes === undefined ? null : (
            <Customers {...scene} isInGoal={goals.some(({ place }) => place === "users")} />
          )}
          {layout.stations.map((station) => (
            <Program key={`${station.name} ${station.worker}`} station={station} {...scene} />
          ))}
          {layout.isFlat ? null : <Links {...scene} />}
          {layout.seats.map((seat) => (
            <Stall key={seat.x} seat={seat} {...scene} />
          ))}
          {layout.isFlat && board.show === "sunglasses" && <KubeletNodes {...scene} />}
          <g style={verdict.isSolved && board.goal === "dead" ? WANTED_STYLE : undefined}>
            <BoardPods {...scene} />
          </g>
          <GoalLabels goals={goals} width={size.width} />
        </g>
        <BoardControls {...scene} clicks={clicks} />
      </Svg>
    </div>
  );
}

function Machines({
  board,
  layout: { controlPlane, trays, bar, kubectl, stations, radius, runtime },
}: SwitchboardScene): ReactNode {
  const hasLinks = board.links.length > 0;
  const kubelet = stations.find(({ name }) => name === "kubelet");
  const isApiUp = stations.some(({ name, state }) => name === "kube-apiserver" && MOODS[state] !== "stopped");
  return (
    <>
      <NodeTray {...controlPlane} />
      {board.show === "sunglasses" && (
        <path
          d={`M${bar.x + 4} 1H11q-10 0-10 10V${bar.y - 20}q0 10 10 10H${controlPlane.x + 1}`}
          fill="var(--sunken)"
          stroke="var(--line)"
        />
      )}
      <Label x={bar.x + bar.width * (hasLinks ? 0.66 : 0.43)} y={controlPlane.height - 11} font="bold" ink={INK.quiet}>
        control-plane
      </Label>
      {board.workers.map(({ name, cpus, isReady }, index) => {
        const tray = trays[index] ?? controlPlane;
        const own = board.pods
          .filter(({ node, stage }) => node === name && stage === "running")
          .reduce((sum, pod) => sum + pod.cpus, 0);
        const y = tray.y + tray.height - 12;
        return (
          <g key={name}>
            <NodeTray {...tray} />
            <Label x={tray.x + 8} y={y} anchor="start" font="bold" ink={INK.quiet}>
              {name}
            </Label>
            {board.show === "workers" && !isReady && tray.width >= STATUS_FROM && (
              <Label x={tray.x + tray.width - 4} y={y} anchor="end" ink={INK.wait}>
                NotReady
              </Label>
            )}
            {board.hidesCpus && (
              <Label x={tray.x + 8} y={y - radius * 0.9} anchor="start" ink={INK.quiet}>
                CPU ?
              </Label>
            )}
            {board.show === "workers" && !board.hidesCpus && (
              <CpuSlots x={tray.x + 8} y={y - radius * 0.9} size={radius * 0.56} {...cpus} own={own} />
            )}
          </g>
        );
      })}
      <g stroke={INK.edge} strokeWidth={2.5} opacity={0.5} fill="none">
        <path d={`M${kubectl.x} ${kubectl.y}H${bar.x}`} strokeDasharray={isApiUp ? undefined : "1 6"} />
        {hasLinks && (
          <path d={`M${kubelet?.x} ${runtime.y}H${runtime.x - chipWidth(switchboardText.container()) / 2}`} />
        )}
        {stations.map(({ name, worker, state, x, y }) => (
          <path
            key={`${name} ${worker}`}
            d={`M${clamp(x, bar.x + 12, bar.x + bar.width - 12)} ${kubectl.y}V${Math.min(y, controlPlane.height + 5)}H${x}V${y}`}
            strokeDasharray={MOODS[state] === "stopped" ? "1 6" : undefined}
          />
        ))}
      </g>
      <Bar box={bar} isUp={isApiUp} />
    </>
  );
}

function ApiServer({
  station,
  board,
  layout: { controlPlane, radius },
}: SwitchboardScene & { readonly station: SwitchboardStation }): ReactNode {
  const { name, x, y, state } = station;
  const [, note] = captionOf(station);
  const robot = { name, x, y, mood: MOODS[state] };
  const hasLinks = board.links.length > 0;
  const ink = robot.mood === "stopped" ? INK.wait : INK.quiet;
  return (
    <>
      <Robot {...robot} radius={radius * 0.72} />
      <Label
        x={x + (hasLinks ? 0 : radius * 1.5)}
        y={hasLinks ? controlPlane.height - 9 : y}
        anchor="start"
        font="bold"
      >
        {name}
      </Label>
      <Label x={x + radius * 1.8 + (hasLinks ? 0 : widthOf(name, "bold"))} y={y} anchor="start" ink={ink}>
        {note}
      </Label>
    </>
  );
}

function Program(props: SwitchboardScene & { readonly station: SwitchboardStation }): ReactNode {
  const { station, board } = props;
  const { radius, isFlat } = props.layout;
  if (station.name === "kube-apiserver" && !isFlat) return <ApiServer {...props} />;
  const { x, y, nameY, state } = station;
  const [, note] = captionOf(station);
  const robot = { name: station.name, x, y, mood: MOODS[state] };
  const ink = robot.mood === "stopped" ? INK.wait : INK.quiet;
  const hasNote = !isFlat && (board.show !== "workers" || station.name !== "kubelet");
  // A robot hops when it starts or stops, and when it has created or restarted a Pod.
  const work: Readonly<Record<string, unknown>> = {
    "kube-controller-manager": board.pods.at(-1)?.name,
    kubelet: board.pods.at(-1)?.restarts,
  };
  return (
    <>
      <g key={state === "up" ? String(work[station.name]) : state} className="switchboard-hop">
        <Robot {...robot} radius={radius} />
      </g>
      <ProgramName {...props} />
      <Label x={x} y={nameY + LINE} ink={ink} opacity={hasNote ? 1 : 0}>
        {note}
      </Label>
    </>
  );
}

function ProgramName({
  station,
  board,
  layout,
}: SwitchboardScene & { readonly station: SwitchboardStation }): ReactNode {
  const { bar, trays, isFlat } = layout;
  const { name, x, nameY } = station;
  const isNarrow = !isFlat && trays.some(({ width }) => width < STATUS_FROM);
  if (isNarrow && name === "kubelet" && workerOf(board, station)?.isReady === false)
    return (
      <Label x={x} y={nameY} ink={INK.wait}>
        NotReady
      </Label>
    );
  const [title] = captionOf(station);
  const text = !isFlat && bar.width >= FULL_NAMES_FROM ? name : title;
  return (
    <Label x={x} y={nameY} font="bold">
      {isFlat && name === "kube-controller-manager" ? gatesText.controllers() : text}
    </Label>
  );
}

/** A flat picture has no trays to tell the kubelets apart. */
function KubeletNodes({ board, layout }: SwitchboardScene): ReactNode {
  return layout.stations
    .filter(({ name }) => name === "kubelet")
    .map((station) => (
      <Label key={station.x} x={station.x} y={station.y + 41} ink={INK.quiet}>
        {workerOf(board, station)?.name ?? "control-plane"}
      </Label>
    ));
}
