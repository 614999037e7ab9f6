import type { ReactNode } from "react";
import { lanes as allLanes, type Lane, type LaneRow } from "../../../runtime/protocol/session.ts";
import { gap } from "../../../text/join.ts";
import { labText } from "../../../text/lab.ts";
import type { TextFacts } from "@workbook/engine/text-catalog";
import { lanesText } from "../text/lanes.ts";

/** The width of a lane and the height of a step, in pixels. */
const LANE_WIDTH = 26;
const STEP_HEIGHT = 28;
/** How many steps are drawn at most. */
const STEPS_MAX = 24;

/** What happened between the parts of a cluster, drawn from a run: a lane for each part, an arrow for each step. */
export function Lanes({ rows: allRows }: { readonly rows: readonly LaneRow[] }): ReactNode {
  const rows = allRows.slice(0, STEPS_MAX);
  const more = allRows.length - rows.length;
  const lanes = allLanes.filter((lane) => rows.some((row) => row.from === lane || row.to === lane));
  return (
    <figure className="lanes">
      <div className="lanes-heads" aria-hidden="true">
        {lanes.map((lane) => (
          <span key={lane}>{lanesText[`lane.${lane}`]()}</span>
        ))}
      </div>
      <ol>
        {rows.map((row, index) => (
          <li key={index}>
            <Arrow lanes={lanes} row={row} />
            <span className="lanes-time">{labText.secondsIn({ seconds: (row.at / 1000).toFixed(2) })}</span>
            <span className="lanes-text">
              <span className="lanes-from">{lanesText[`lane.${row.from}`]()}</span>{" "}
              {lanesText[row.step as keyof typeof lanesText](localizeFacts(row.facts))}
            </span>
          </li>
        ))}
      </ol>
      <figcaption>
        {more > 0 ? labText.moreSteps({ count: more }) + gap() : null}
        {labText.drawnFromRun()}
      </figcaption>
    </figure>
  );
}

function Arrow({ lanes, row }: { readonly lanes: readonly Lane[]; readonly row: LaneRow }): ReactNode {
  const center = (lane: Lane): number => (lanes.indexOf(lane) + 0.5) * LANE_WIDTH;
  const from = center(row.from);
  const to = row.to === undefined ? from : center(row.to);
  const back = to < from ? 1 : -1;
  const middle = STEP_HEIGHT / 2;
  return (
    <svg width={lanes.length * LANE_WIDTH} height={STEP_HEIGHT} aria-hidden="true">
      <circle cx={from} cy={middle} r={4} />
      {row.to === undefined ? null : (
        <path d={`M${from},${middle}H${to} m${back * 6},-4 l${-back * 6},4 l${back * 6},4`} />
      )}
    </svg>
  );
}

/** A fact that is one of a few English words has an entry such as `probe.liveness`. */
function localizeFacts(facts: TextFacts = {}): TextFacts {
  const localized = Object.entries(facts).map(([name, fact]) => {
    const id = `${name}.${fact}`;
    return [name, id in lanesText ? lanesText[id as keyof typeof lanesText]() : fact] as const;
  });
  return Object.fromEntries(localized);
}
