// Each trial is a road through a wall, which has a gap where it gets through and a barrier where it is stopped.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { DrawingProps } from "../contract.ts";
import { Chip } from "../kit/chip.tsx";
import { CoverBadge } from "../kit/covered.tsx";
import { widthOf } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { LabSheet } from "../kit/lab-sheet.tsx";
import { horizontal } from "../kit/lines.ts";
import { Barrier, colorOf, Ending, Road, Tint, Warning } from "../kit/marks.tsx";
import { MARGIN, type Phases, phasesOf } from "../kit/phases.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { Dot, INK, Label, Wire } from "../kit/strokes.tsx";
import { type Layout, layOut, ROAD_WIDTH, type Row, WALL } from "./layout.ts";
import type { TrialsContent } from "./model.ts";
import type { Party } from "./outcomes.ts";
import { Branch, Sender, Target } from "./parties.tsx";
import { RulesSign } from "./sign.tsx";
import { describe, labelText, outcomeText } from "./words.ts";

/** The wall's name and the number of omitted roads share the line of the first heading. */
const TOP_LINE = { headingWidth: 122, gateRise: 2, omittedRise: 4 };
/** Behind the wall. */
const VERDICT = { badgeOffset: 23, badgeScale: 0.8, textOffset: 34 };
const ENDING_WIDTH = 14;
const BARRIER_OVERHANG = 2;
const GAP = 4;

export function Drawing({ data, share, size }: DrawingProps<TrialsContent>): ReactNode {
  const area = { x: MARGIN, y: MARGIN, width: size.width - 2 * MARGIN, height: size.height - 2 * MARGIN };
  const layout = layOut(data, area);
  const phases = phasesOf(share);
  const { rows, headings, targets, walls, wallX, roadEnd, sign, omitted } = layout;
  const namespaces = [...new Set(data.trials.flatMap(({ to, from }) => [namespaceOf(to), namespaceOf(from)]))];
  const top = headings[0]?.y ?? 0;
  const gateX = Math.max(wallX, TOP_LINE.headingWidth + widthOf(data.gate ?? "", "bold") / 2);
  const targetWidth = area.x + area.width - roadEnd;
  return (
    <LabSheet description={describe(data)} size={size}>
      {headings.map(({ mustPass, y }) => (
        <Label key={y} x={area.x} y={y} anchor="start" font="bold" ink={INK.quiet}>
          {mustPass ? pathsPictureText.mustPass() : pathsPictureText.mustStop()}
        </Label>
      ))}
      <Label x={gateX} y={top - TOP_LINE.gateRise} font="bold" ink={INK.plain}>
        {data.gate}
      </Label>
      {omitted === 0 ? null : (
        <Label x={roadEnd + targetWidth / 2} y={top - TOP_LINE.omittedRise} ink={INK.quiet}>
          {pathsPictureText.more({ count: omitted })}
        </Label>
      )}
      {walls.map((wall) => (
        <Wall key={wall.y} {...wall} />
      ))}
      {targets.map((target) => (
        <Tint key={target.top} color={colorOf(namespaceOf(target.party), namespaces)}>
          <Target {...target} isAlone={targets.length === 1} x={roadEnd} width={targetWidth} />
        </Tint>
      ))}
      {rows.map((row) => (
        <Tint key={row.y} color={colorOf(namespaceOf(row.road.from), namespaces)}>
          {row.branchY === undefined ? (
            <Sender party={row.road.from} x={area.x} y={row.y} layout={layout} />
          ) : (
            <Branch x={area.x} y={row.branchY} to={{ x: layout.roadStart, y: row.y }} />
          )}
          <TrialRoad {...row} gate={data.gate} layout={layout} phases={phases} />
        </Tint>
      ))}
      <g opacity={phases.ring}>{sign && <RulesSign {...sign} tipX={wallX} />}</g>
    </LabSheet>
  );
}

/** A place is itself a namespace. */
function namespaceOf({ kind, name, namespace = "" }: Party): string {
  return kind === "place" ? name : namespace;
}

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

function TrialRoad(props: RoadProps): ReactNode {
  const { road, y, layout, phases } = props;
  const { roadStart, wallX, roadEnd } = layout;
  const { outcome, isGood, portName } = road;
  const isSent = outcome !== "unsent" && outcome !== "hidden";
  const sentTo = outcome === "stopped" ? wallX - WALL.width / 2 : roadEnd;
  const stop = { x: isSent ? sentTo : roadStart, y };
  const points = horizontal(y, roadStart, stop.x - GAP);
  const result = outcome === "hidden" ? 0 : phases.result;
  const verdictInk = isGood ? INK.good : INK.bad;
  const ink = result > 0 ? verdictInk : INK.act;
  const label = [labelText(road), portName].filter(Boolean).join(" ");
  const labelX = roadStart + (outcome === "unsent" ? ENDING_WIDTH : GAP);
  return (
    <>
      <Road x={roadStart} y={y} width={roadEnd - roadStart - 1} height={ROAD_WIDTH} />
      <Wire points={points} share={isSent ? phases.travel : 0} width={isGood ? 2.5 : 4} ink={ink} />
      <Dot points={points} share={isSent ? phases.travel : 0} ink={ink} />
      {outcome === "stopped" ? (
        <Barrier x={wallX} y={y - ROAD_WIDTH / 2} length={ROAD_WIDTH + BARRIER_OVERHANG} degrees={0} ink={INK.plain} />
      ) : null}
      <Label
        x={wallX}
        y={y}
        font="bold"
        ink={INK.plain}
        opacity={Number(outcome === "hidden" && road.cover === undefined)}
      >
        ?
      </Label>
      <Ending outcome={outcome} {...stop} ink={ink} scale={result} />
      <Chip x={labelX} y={y} text={label} anchor="start" widthMax={wallX - labelX - WALL.width} mayWrap />
      <CoverBadge x={wallX} y={y} cover={road.cover} />
      <g opacity={result}>
        <Verdict {...props} />
      </g>
    </>
  );
}

/** A trial that wrongly gets through has a warning, because a cross on its road would read as "blocked". */
function Verdict({ road, y, layout: { wallX, roadEnd }, gate }: RoadProps): ReactNode {
  const { isGood } = road;
  const hasPassed = road.outcome === "passed";
  const mark = { x: wallX + VERDICT.badgeOffset, y };
  const x = wallX + VERDICT.textOffset;
  const width = roadEnd - x - (hasPassed ? ENDING_WIDTH : 0);
  const text = verdictOf(road, gate, width - GAP);
  const goodTone = hasPassed ? "good" : "quiet";
  return (
    <>
      {hasPassed && !isGood ? (
        <Warning {...mark} />
      ) : (
        <ResultBadge {...mark} isGood={isGood} scale={VERDICT.badgeScale} />
      )}
      <Chip x={x} y={y} text={text} tone={isGood ? goodTone : "alarm"} anchor="start" widthMax={width} />
    </>
  );
}
