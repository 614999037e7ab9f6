import "../../kit/canvas/sheet.css";
import "./plugboard.css";
import { type CSSProperties, lazy, type ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { plugboardText } from "../../../text/plugboard.ts";
import { type DrawingProps, forPresentGoal, type Verdict } from "../../contract.ts";
import { Svg } from "../../kit/canvas/canvas.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { type ListedStep, stepAt, StepList, stepListHeight } from "../../kit/canvas/step-list.tsx";
import { Agents } from "./agents.tsx";
import { Calls, whileCalling } from "./calls.tsx";
import { GoalLabels, GoalOutlines } from "./goals.tsx";
import { FarNode, JunctionSigns } from "./junction.tsx";
import { layOut } from "./layout.ts";
import { leaksOf, type Plugboard, type PlugboardOptions, targetsOf, UNSEEN } from "./model.ts";
import { Nodes, PodCidrs, RouteControls, Routes } from "./nodes.tsx";
import { LooseParts, PartPlaces } from "./parts.tsx";
import { LoggedRequest, Losses, Pings } from "./pings.tsx";
import { NewPod, Pods } from "./pods.tsx";
import { plugboardGoal } from "./present-goal.ts";
import { Repairs } from "./repairs.tsx";
import { Shelf, ShelfControls } from "./shelf.tsx";
import { Sleeves } from "./tunnels.tsx";

const PartsScene = lazy(async () => ({ default: (await import("./parts-scene.tsx")).PartsScene }));

const UNSOLVED: Verdict = { isSolved: false, passed: [] };
/** Once the level is won, the damage that its task wants is green. */
const WANTED_DAMAGE = { "--bad": "var(--good)", "--wait": "var(--good)" } as CSSProperties;
/** The share of a step in which the agents write, before the pings start. */
const AGENTS_SHARE = 0.3;

type Props = DrawingProps<Plugboard, Pick<PlugboardOptions, "steps">>;

export function Drawing(props: Props): ReactNode {
  const { handle } = props;
  return handle === undefined ? <Board {...props} /> : <PartsScene {...props} handle={handle} />;
}

function Board(props: Props): ReactNode {
  const { data, options, size, onClick, clickOf } = props;
  const boards = [...(data.earlier ?? []), data];
  const steps = boards.flatMap((one, index) => {
    const label = options.steps?.[index]?.label;
    return label === undefined ? [] : [{ label, ...outcomeOf(one) }];
  });
  const step = stepAt(boards.length, props.share);
  const top = stepListHeight(steps.length, size.width);
  const board = { ...(boards[step.index] ?? data), ...(data.earlier && { earlier: data.earlier }) };
  const { lead, share } = timesOf(board, step.share);
  // No goal fills while the pings are on their way.
  const verdict = share === 1 ? (props.verdict ?? UNSOLVED) : UNSOLVED;
  const style = verdict.isSolved && board.goal === "stuck" ? WANTED_DAMAGE : undefined;
  const { content: present } = forPresentGoal(
    plugboardGoal,
    board.show.includes("calls") ? whileCalling(board, lead) : board,
  );
  const shown = verdict.isSolved ? withoutUnseenSandboxes(present) : present;
  const scene = { board: shown, layout: layOut(shown, { ...size, height: size.height - top }) };
  const clicks = { onClick, clickOf };
  const { show, seats } = scene.layout;
  const newest = show.includes("parts") ? seats.findLast(({ side }) => side === "home") : undefined;
  const controls = (
    <>
      {newest && <LooseParts {...scene} seat={newest} handles={props} />}
      <ShelfControls {...scene} clicks={clicks} />
      <RouteControls {...scene} handles={props} />
      <NewPod {...scene} clicks={clicks} />
    </>
  );
  return (
    <div role="group" aria-label={describe(data)} style={style}>
      <Svg className="drawing-sheet" {...size} isNarrow aria-hidden controls={controls}>
        <StepList steps={steps} playing={{ ...step, share }} width={size.width} />
        <g transform={`translate(0 ${top})`}>
          <Nodes {...scene}>
            <FarNode {...scene} />
            <GoalOutlines {...scene} verdict={verdict} />
          </Nodes>
          <Sleeves {...scene} />
          <PodCidrs {...scene} />
          <Pods {...scene} isPinging={steps.length > 0 && share < 1} />
          {newest && <PartPlaces {...scene} seat={newest} settings={props.settings} />}
          <Shelf {...scene} />
          <Repairs {...scene} />
          <Calls {...scene} share={lead} />
          <Agents {...scene} share={lead} />
          {board.show.includes("source") ? (
            <LoggedRequest {...scene} />
          ) : (
            <Pings {...scene} share={share} repeats={props.share === 1} />
          )}
          <Routes {...scene} />
          <JunctionSigns {...scene} />
          <GoalLabels {...scene} verdict={verdict} />
          {share === 1 && <Losses {...scene} />}
        </g>
      </Svg>
    </div>
  );
}

/** How far the calls or the agents have come, which `lead`, and how far the pings. A step without any is over at once. */
function timesOf(board: Plugboard, share: number): Readonly<Record<"lead" | "share", number>> {
  if (board.show.includes("calls")) return { lead: share, share: Math.floor(share) };
  if (board.earlier !== undefined && targetsOf(board).every(({ ping }) => ping === undefined))
    return { lead: 1, share: 1 };
  const pingsFrom = board.show.includes("agents") ? AGENTS_SHARE : 0;
  return { lead: progress(share, 0, pingsFrom), share: progress(share, pingsFrom, 1) };
}

/** The first thing that is wrong after a step: a Pod's status, a leaked address, or the end of a ping. */
function outcomeOf(board: Plugboard): Omit<ListedStep, "label"> {
  const waiting = board.pods.find(({ status }) => status !== "Running");
  if (waiting !== undefined) return { outcome: waiting.status, isGood: false };
  const [address] = leaksOf(board);
  if (address !== undefined) return { outcome: plugboardText.leaked({ address }), isGood: false };
  if (board.show.includes("files")) return { outcome: plugboardText.noLeak(), isGood: true };
  const ping = targetsOf(board)[0]?.ping;
  if (ping === undefined) return { outcome: "Running", isGood: true };
  const { ending, request, reply } = ping;
  if (board.show.includes("routes") && (reply ?? request).kind === "router")
    return { outcome: plugboardText[reply === undefined ? "dropped.ping" : "dropped.reply"](), isGood: false };
  return { outcome: plugboardText[`ending.${ending}`](), isGood: ending === "replied" };
}

/** A won picture leaves no question open: a Pod whose sandbox the learner has not looked up shows its address. */
function withoutUnseenSandboxes(board: Plugboard): Plugboard {
  return { ...board, pods: board.pods.map((pod) => (pod.sandbox === UNSEEN ? { ...pod, sandbox: undefined } : pod)) };
}

function describe({ nodes, junction, pods, source, installation: { directory, reservations } }: Plugboard): string {
  const lines = [
    ...[...Object.values(nodes), ...(junction === undefined ? [] : [junction.far])].map(
      ({ name, address, subnet, podCidr, route }) => [
        name,
        address,
        junction && plugboardText.subnet({ cidr: subnet }),
        plugboardText.pods({ cidr: podCidr }),
        route === undefined ? placesText.noRoute() : `${route.to} via ${route.via}`,
      ],
    ),
    ...Object.values(junction?.branches ?? {}).map(({ route }) => [
      nodes.away.name,
      route === undefined ? placesText.noRoute() : `${route.to} via ${route.via}`,
      route?.tunnel,
    ]),
    ...pods
      .filter(({ isDeleted }) => isDeleted !== true)
      .map(({ name, address, sandbox: id, failedCall: calls, status, ping }) => [
        name,
        address,
        id && plugboardText.sandbox({ id }),
        calls && plugboardText.failedCalls({ calls }),
        ping?.wrapper && plugboardText["packet.outer"](ping.wrapper),
        ping ? plugboardText[`ending.${ping.ending}`]() : status,
      ]),
    [directory, ...reservations.filter(({ exists }) => exists).flatMap(({ name, sandbox }) => [name, sandbox])],
    [source && plugboardText.source({ address: source })],
  ];
  return lines
    .map((words) => words.filter(Boolean).join(", "))
    .filter(Boolean)
    .join(". ");
}
