import type { ReactNode } from "react";
import type { DrawingProps, Verdict } from "../../contract.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { sliderOf } from "../../kit/controls/slider.ts";
import { FADED, isGoalMet, WANTED_STYLE, WON_STYLE } from "../../kit/shapes/goal.tsx";
import { Body, Kills } from "./body.tsx";
import { Caption } from "./caption.tsx";
import { Customers } from "./customers.tsx";
import { FrozenStart } from "./frozen-start.tsx";
import { GoalLabels, GoalOutlines, placeGoals } from "./goals.tsx";
import { Grips, ThresholdLabel } from "./grips.tsx";
import { layOut, type Win } from "./layout.ts";
import type { VitalsOptions, VitalsPicture } from "./model.ts";
import { Probes } from "./probes.tsx";
import { Timeline } from "./timeline.tsx";

const EXCUSED = { ...WON_STYLE, opacity: FADED };

export function Drawing(props: DrawingProps<VitalsPicture, VitalsOptions>): ReactNode {
  const { data, options } = props;
  const { drag = {} } = options;
  const kill = sliderOf(props, drag.kill);
  const verdict = { isSolved: data.isSolved === true, passed: props.verdict?.passed ?? [] };
  return (
    <Timeline {...props} controls={(kill ?? sliderOf(props, drag.period)) && <Grips {...props} drag={drag} />}>
      <Content data={data} verdict={verdict} />
      {drag.kill !== undefined && kill === undefined ? <ThresholdLabel data={data} /> : null}
    </Timeline>
  );
}

function Content({ data, verdict }: { readonly data: VitalsPicture; readonly verdict: Verdict }): ReactNode {
  const scale = useScale();
  const layout = layOut(data, scale);
  const labels = placeGoals({ data, layout }, scale).map(({ kind, label }) => ({ kind, ...label }));
  const win = verdict.isSolved && scale.now >= data.length ? winOf(data) : undefined;
  const wantedKills = data.goals.filter((goal) => goal.kind === "kill" && isGoalMet(goal, verdict));
  const parts = { data, layout, labels, win, wantedKills, verdict };
  return (
    <>
      <GoalOutlines {...parts} kinds={["survive"]} />
      <Body {...parts} />
      <GoalOutlines {...parts} kinds={["serve", "kill", "pass"]} />
      <g style={win && WON_STYLE}>
        <Probes {...parts} />
        <Kills {...parts} />
        <FrozenStart {...parts} />
      </g>
      <Customers {...parts} />
      <Caption {...parts} />
      <GoalLabels {...parts} />
    </>
  );
}

/** The task wants a failure at the times at which it asks for a probe that misses it. */
function winOf({ goals }: VitalsPicture): Win {
  const isWanted = (at: number): boolean =>
    goals.some(({ kind, from, to }) => kind === "pass" && from <= at && at <= to);
  return {
    phaseStyleAt: (at) => (isWanted(at) ? WANTED_STYLE : WON_STYLE),
    failureStyleAt: (at) => (isWanted(at) ? WANTED_STYLE : EXCUSED),
  };
}
