// A Pod with the containers shop and baker, what they share, and the customers who depend on it.
import "../../kit/canvas/sheet.css";
import { lazy, type ReactNode, useContext } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import type { Size } from "../../../views/geometry.ts";
import type { DrawingProps, Verdict } from "../../contract.ts";
import { Svg } from "../../kit/canvas/canvas.tsx";
import { WON_STYLE } from "../../kit/shapes/goal.tsx";
import { NamesContext } from "../../kit/shapes/names.ts";
import { Customers, Visitors } from "./customers.tsx";
import { Directories } from "./directories.tsx";
import { stageOf } from "./layout.ts";
import type { Bakery } from "./model.ts";
import { Nodes } from "./nodes.tsx";
import { Ports } from "./ports.tsx";
import { Race } from "./race.tsx";
import { Processes, Rooms } from "./rooms.tsx";
import { Sandbox } from "./sandbox.tsx";
import { Shelves, Volume } from "./shelves.tsx";
import { PidNamespaces, Signal } from "./signal.tsx";

/** Between these sizes, one unit is one pixel. A level's pane is never smaller, not even on a phone. */
const SIZE = { min: { width: 340, height: 220 }, roomy: { width: 460, height: 330 } };
const SCALE_MAX = 1.3;
/** The row of the customers, which a picture without any leaves out. */
const CUSTOMERS_HEIGHT = 32;
/** The share of the run for which each earlier state is shown. */
const EARLIER_SHARE = 0.3;
const UNDECIDED: Verdict = { isSolved: false, passed: [] };

const WallScene = lazy(async () => ({ default: (await import("./wall-scene.tsx")).WallScene }));

export function Drawing(props: DrawingProps<Bakery, object>): ReactNode {
  return props.handle === undefined ? <TwoContainers {...props} /> : <WallScene {...props} handle={props.handle} />;
}

function TwoContainers(all: DrawingProps<Bakery, unknown>): ReactNode {
  const { data: last, size, share: played, verdict = UNDECIDED, ...handles } = all;
  const { earlier = [] } = last;
  const data = earlier[Math.floor(played / EARLIER_SHARE)] ?? last;
  const { show, orders, shop, baker } = data;
  const rise = orders.length === 0 && data.visit === undefined ? CUSTOMERS_HEIGHT : 0;
  const scale = scaleOf({ ...size, height: size.height + rise });
  const stage = stageOf(data, { width: size.width / scale, height: size.height / scale + rise });
  const share = earlier.length > 0 ? 1 : played;
  const props = { data, stage, share, played, handles, verdict: played < 1 ? UNDECIDED : verdict };
  const colors = { [shop.name]: "blue", [baker.name]: "pink", ...useContext(NamesContext) };
  const Stock = show.includes("memory") ? Directories : Shelves;
  const served = orders.map(({ good, quality }) => bakeryText[quality]({ good: bakeryText[good]() }));
  return (
    <div
      role={data.hasGoals ? "group" : undefined}
      aria-label={data.hasGoals ? [bakeryText.description(), ...served].join(" ") : undefined}
    >
      <Svg className="drawing-sheet" {...size} isNarrow aria-hidden={!data.hasGoals}>
        <NamesContext value={colors}>
          <g transform={`scale(${scale}) translate(0 ${-rise})`} style={props.verdict.isSolved ? WON_STYLE : undefined}>
            <Rooms {...props} />
            <PidNamespaces {...props} />
            {show.includes("ports") ? <Ports {...props} /> : null}
            {show.includes("volume") ? <Volume {...props} /> : null}
            {show.includes("race") ? <Race {...props} /> : <Stock {...props} />}
            <Sandbox {...props} />
            <Nodes {...props} />
            <Processes {...props} />
            <Signal {...props} />
            <Customers {...props} />
            <Visitors {...props} />
          </g>
        </NamesContext>
      </Svg>
    </div>
  );
}

function scaleOf({ width, height }: Size): number {
  const ratioTo = (other: Size): number => Math.min(width / other.width, height / other.height);
  return Math.min(ratioTo(SIZE.min), Math.max(1, ratioTo(SIZE.roomy)), SCALE_MAX);
}
