// Each trial is a road through a wall, which has a gap where it gets through and a barrier where it is stopped.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { DrawingProps } from "../contract.ts";
import { Chip } from "../kit/chip.tsx";
import { widthOf } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { LabSheet } from "../kit/lab-sheet.tsx";
import { Barrier, Colored, colorOf, Ending, Road, Warning } from "../kit/marks.tsx";
import { MARGIN, type Phases, phasesOf } from "../kit/phases.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { Dot, INK, Label, Wire } from "../kit/strokes.tsx";
import { type Layout, layOut, type Row, SENDER_ICON } from "./layout.ts";
import type { TrialsContent } from "./model.ts";
import type { Party } from "./outcomes.ts";
import { Sender, Target } from "./parties.tsx";
import { RulesSign } from "./sign.tsx";
import { describe, labelText, outcomeText } from "./words.ts";

const WALL_WIDTH = 20;
const ROAD_WIDTH = 21;
const HEADING_ROOM = 122;
const BRICK = 4;

export function Drawing({ data, share, size }: DrawingProps<TrialsContent>): ReactNode {
  const area = { x: MARGIN, y: MARGIN, width: size.width - 2 * MARGIN, height: size.height - 2 * MARGIN };
  const layout = layOut(data, area);
  const phases = phasesOf(share);
  const { rows, headings, targets, rowHeight, wallX, roadEnd, sign, omitted } = layout;
  const namespaces = [...new Set(data.trials.flatMap(({ to, from }) => [namespaceOf(to), namespaceOf(from)]))];
  const top = headings[0]?.y ?? 0;
  const edges = [
    top + 2 * BRICK,
    ...rows.flatMap(({ y }) => [y - ROAD_WIDTH / 2, y + ROAD_WIDTH / 2]),
    (rows.at(-1)?.y ?? 0) + rowHeight / 2,
  ];
  const walls = edges.flatMap((from, index) =>
    index % 2 === 0 ? [{ y: from, height: (edges[index + 1] ?? from) - from }] : [],
  );
  const culprit = data.trials[data.culprit ?? -1];
  return (
    <LabSheet description={describe(data)} size={size}>
      {headings.map(({ mustPass, y }) => (
        <Label key={y} x={area.x} y={y} anchor="start" font="bold" ink={INK.quiet}>
          {mustPass ? pathsPictureText.mustPass() : pathsPictureText.mustStop()}
        </Label>
      ))}
      <Label
        x={Math.max(wallX, HEADING_ROOM + widthOf(data.gate ?? "", "bold") / 2)}
        y={top - 2}
        font="bold"
        ink={INK.plain}
      >
        {data.gate}
      </Label>
      <Label
        x={roadEnd + (area.x + area.width - roadEnd) / 2}
        y={top - BRICK}
        ink={INK.quiet}
        opacity={Math.sign(omitted)}
      >
        {pathsPictureText.more({ count: omitted })}
      </Label>
      {walls.map((wall) =>
        wall.height < BRICK ? null : <Wall key={wall.y} {...wall} x={wallX - WALL_WIDTH / 2} width={WALL_WIDTH} />,
      )}
      {targets.map((target) => (
        <Colored key={target.top} index={colorOf(namespaceOf(target.party), namespaces)}>
          <Target {...target} isAlone={targets.length === 1} x={roadEnd} width={area.x + area.width - roadEnd} />
        </Colored>
      ))}
      {rows.map((row, index) => (
        <Colored key={row.y} index={colorOf(namespaceOf(row.road.from), namespaces)}>
          {isRepeated(row, rows[index - 1], rowHeight) ? (
            <path
              d={`M${area.x + SENDER_ICON / 2 - 1} ${row.y - rowHeight + (isRepeated(rows[index - 1], rows[index - 2], rowHeight) ? 0 : SENDER_ICON / 2)}V${row.y}H${layout.roadStart}`}
              className="sheet-stroke"
              strokeWidth={1.5}
              opacity={0.6}
            />
          ) : (
            <Sender party={row.road.from} x={area.x} y={row.y} layout={layout} />
          )}
          <TrialRoad {...row} gate={data.gate} layout={layout} phases={phases} />
        </Colored>
      ))}
      <g opacity={phases.ring}>{sign && culprit?.sign && <RulesSign {...sign} sign={culprit.sign} tipX={wallX} />}</g>
    </LabSheet>
  );
}

/** Neighboring roads from one sender branch off from it. */
function isRepeated(row: Row | undefined, above: Row | undefined, rowHeight: number): boolean {
  if (row === undefined || above === undefined || row.y - above.y > rowHeight + 1) return false;
  return JSON.stringify(row.road.from) === JSON.stringify(above.road.from);
}

/** A place is itself a namespace. */
function namespaceOf({ kind, name, namespace = "" }: Party): string {
  return kind === "place" ? name : namespace;
}

const BADGE_OFFSET = 23;
const DECIDER_OFFSET = 34;
const ARROW_ROOM = 14;

interface RoadProps extends Row {
  readonly layout: Layout;
  readonly phases: Phases;
  readonly gate: string | undefined;
}

/** What decided, if that is more than the wall's own name and fits. Otherwise what happened. */
function verdictOf(road: Row["road"], gate: string | undefined, width: number): string {
  const { isGood, decider } = road;
  const names = isGood && decider !== gate ? [decider, decider.replace(/^\w*Role /, "")].filter(Boolean) : [];
  return [...names, outcomeText(road)].find((text) => widthOf(text) <= width) ?? "";
}

function TrialRoad({ road, y, layout, phases, gate }: RoadProps): ReactNode {
  const { roadStart, wallX, roadEnd } = layout;
  const { outcome, isGood, portName } = road;
  const isSent = outcome !== "unsent" && outcome !== "hidden";
  const sentTo = outcome === "stopped" ? wallX - WALL_WIDTH / 2 : roadEnd;
  const stop = { x: isSent ? sentTo : roadStart, y };
  const points = [
    { x: roadStart, y },
    { x: stop.x - BRICK, y },
  ];
  const result = outcome === "hidden" ? 0 : phases.result;
  const verdictInk = isGood ? INK.good : INK.bad;
  const ink = result > 0 ? verdictInk : INK.act;
  const label = [labelText(road), portName].filter(Boolean).join(" ");
  const labelX = roadStart + (outcome === "unsent" ? ARROW_ROOM : BRICK);
  const deciderWidth = roadEnd - wallX - DECIDER_OFFSET - (outcome === "passed" ? ARROW_ROOM : 0) - BRICK;
  const calm = outcome === "passed" ? "good" : "quiet";
  return (
    <>
      <Road x={roadStart} y={y} width={roadEnd - roadStart - 1} height={ROAD_WIDTH} />
      <Wire points={points} share={isSent ? phases.travel : 0} width={isGood ? 2.5 : 4} ink={ink} />
      <Dot points={points} share={isSent ? phases.travel : 0} ink={ink} />
      {outcome === "stopped" ? (
        <Barrier x={wallX} y={y - ROAD_WIDTH / 2} length={ROAD_WIDTH + 2} degrees={0} ink={INK.plain} />
      ) : null}
      <Label x={wallX} y={y} font="bold" ink={INK.plain} opacity={Number(outcome === "hidden")}>
        ?
      </Label>
      <Ending outcome={outcome} {...stop} ink={ink} scale={result} />
      <Chip x={labelX} y={y} text={label} anchor="start" widthMax={wallX - labelX - WALL_WIDTH} mayWrap />
      <g opacity={result}>
        <VerdictMark road={road} x={wallX + BADGE_OFFSET} y={y} />
        <Chip
          x={wallX + DECIDER_OFFSET}
          y={y}
          text={verdictOf(road, gate, deciderWidth)}
          tone={isGood ? calm : "alarm"}
          anchor="start"
          widthMax={deciderWidth + BRICK}
        />
      </g>
    </>
  );
}

/** A trial that wrongly gets through has a warning, because a cross on its road would read as "blocked". */
function VerdictMark({ road: { outcome, isGood }, ...point }: Row & { readonly x: number }): ReactNode {
  return outcome === "passed" && !isGood ? (
    <Warning {...point} />
  ) : (
    <ResultBadge {...point} isGood={isGood} scale={0.8} />
  );
}
