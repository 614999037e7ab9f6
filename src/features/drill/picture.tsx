import { drillSentence } from "@workbook/labs";
import { type ReactNode, useMemo } from "react";
import type { DrillStory } from "../../kinds/drill/protocol.ts";
import { drillText } from "./text/drill.ts";
import { Svg, useWidth } from "../../pictures/drawings/kit/canvas/canvas.tsx";
import { Badge } from "../../pictures/drawings/kit/shapes/shapes.tsx";
import { barsOf, History, historyHeight } from "./history.tsx";
import { timeOfShare } from "./pace.ts";
import { Scene, sceneHeight } from "./scene.tsx";
import { resultText } from "./sentence.tsx";

interface Props {
  readonly story: DrillStory;
  /** The runs that are shown together, which share one time scale and one clock. */
  readonly stories: readonly DrillStory[];
  readonly share: number;
}

/** The cluster at one moment, above the history of its Pods and requests. The last frame tells the whole story. */
export function Picture({ story, stories, share }: Props): ReactNode {
  const [element, width] = useWidth();
  const at = Math.min(story.length, useMemo(() => timeOfShare(stories), [stories])(share));
  const length = Math.max(...stories.map((one) => one.length));
  const top = sceneHeight(story);
  return (
    <div ref={element}>
      <Svg className="drill-drawing" width={width} height={top + historyHeight(story)} aria-hidden>
        <Scene story={story} width={width} at={at} share={share} />
        <g transform={`translate(0 ${top})`}>
          <History story={story} length={length} width={width} at={at} />
        </g>
      </Svg>
      <ol className="drill-events">
        {story.events.map((event, index) => (
          <li key={index} data-is-past={event.at <= at}>
            <b>{drillText.seconds({ count: Math.round(event.at / 1000) })}</b> {drillSentence(event.told, resultText)}
          </li>
        ))}
      </ol>
    </div>
  );
}

const STATES = ["waiting", "starting", "serving", "stopping", "down"] as const;
/** A bar that takes less of the run cannot be seen. */
const VISIBLE_SHARE = 0.005;

/** The colors that these runs use. */
export function Legend({ stories }: { readonly stories: readonly DrillStory[] }): ReactNode {
  const pods = stories.flatMap((story) => story.pods);
  const used = new Set(
    stories.flatMap((story) =>
      story.pods
        .flatMap((pod) => barsOf(pod, story.length))
        .flatMap(({ from, to, tone }) => (to - from > story.length * VISIBLE_SHARE ? [tone] : [])),
    ),
  );
  return (
    <ul className="drill-legend">
      {STATES.filter((state) => used.has(state)).map((state) => (
        <li key={state} data-tone={state}>
          {drillText[`pod.${state}`]()}
        </li>
      ))}
      {pods.some(({ isLosing }) => isLosing.length > 0) ? <li data-tone="losing">{drillText.losing()}</li> : null}
      {pods.some(({ restarts }) => restarts.length > 0) ? (
        <li>
          <svg viewBox="-11 -11 22 22" aria-hidden>
            <Badge kind="restart" color="var(--ink)" x={0} y={0} />
          </svg>
          {drillText.restart()}
        </li>
      ) : null}
    </ul>
  );
}
