// The planned ranges, and the Pod CIDR that each node gets.
import type { ReactNode } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import type { Box } from "../../../views/geometry.ts";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { GoalBadge, GoalLabel, GoalOutline } from "../../kit/shapes/goal.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { octetsOf } from "./addresses.ts";
import { GoalMark, type MarkedGoal } from "./goals.tsx";
import type { Plan, Range } from "./model.ts";
import { inkOf } from "./rulers.tsx";

const GAP = 3;
/** The outline of a planned range, above the row. */
const RANGE = { above: 42, height: 35 };

interface Props {
  readonly plan: Plan;
  readonly ranges: readonly Range[];
  readonly box: Box;
  readonly goals: readonly MarkedGoal[];
}

export function PlanRow({ plan, ranges, box, goals }: Props): ReactNode {
  const pitch = (box.width + GAP) / plan.nodes.length;
  const half = box.width / 2;
  const captionY = box.y + box.height + LINE * 0.7;
  const size = goals.find(({ kind }) => kind === "size");
  const wanted = size ? addressMapText.goal({ wanted: size.wanted }) : "";
  const wantedWidth = size ? widthOf(wanted, "bold") + LINE : 0;
  const nodes = plan.count.toLocaleString("en");
  return (
    <>
      {(["pods", "services"] as const).map((kind, index) => {
        const range = ranges.find((one) => one.kind === kind);
        const outline = {
          x: box.x - GAP + index * (half + 2 * GAP),
          y: box.y - RANGE.above,
          width: half,
          height: RANGE.height,
        };
        return (
          <g key={kind}>
            <GoalMark goal={goals.find((goal) => goal.kind === kind)} box={outline} />
            <Text
              x={outline.x + half / 2}
              y={box.y - LINE - 1}
              text={[`${addressMapText[kind]()} ${plan[kind]}`, plan[kind]]}
              room={half}
              ink={range === undefined ? INK.bad : inkOf(range, ranges)}
            />
          </g>
        );
      })}
      {size && (
        <>
          <GoalOutline
            box={{ x: box.x - GAP, y: box.y - GAP, width: box.width + 2 * GAP, height: box.height + LINE + 3 * GAP }}
            isMet={size.isMet}
          />
          <GoalLabel x={box.x + wantedWidth / 2} y={captionY} text={wanted} isMet={size.isMet} />
          <GoalBadge x={box.x + box.width - GAP} y={captionY} isMet={size.isMet} />
        </>
      )}
      {plan.nodes.map((first, index) => {
        const cell = { ...box, x: box.x + index * pitch, width: pitch - GAP };
        const ink = first === "none" ? INK.bad : INK.act;
        return (
          <g key={index} color={ink}>
            <rect
              className={first === "none" ? "sheet-tint" : undefined}
              fill={INK.paper}
              {...cell}
              rx={4}
              stroke={first === "none" || size === undefined ? ink : "none"}
              strokeDasharray={first === "none" ? "3 4" : undefined}
            />
            <Text
              x={cell.x + cell.width / 2}
              y={box.y + box.height / 2}
              text={labelsOf(first)}
              room={cell.width - GAP}
              ink={INK.plain}
            />
          </g>
        );
      })}
      <Text
        x={box.x + (box.width + wantedWidth) / 2}
        y={captionY}
        text={[addressMapText.nodeBlocks({ nodes }), addressMapText.nodeCount({ nodes })]}
        room={box.width - wantedWidth - 2 * LINE}
        ink={INK.plain}
      />
    </>
  );
}

function labelsOf(first: Plan["nodes"][number]): readonly string[] {
  if (first === "none") return [addressMapText.noBlock(), "✕"];
  if (first === "more") return ["…"];
  const third = octetsOf(first)[2];
  return [`.${third}.0/24`, `.${third}`];
}
