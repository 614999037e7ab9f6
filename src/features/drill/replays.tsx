import type { DrillInput, DrillOutcome, DrillReplay, DrillRun } from "@workbook/labs";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import type { Replayer } from "./replayer.ts";
import type { Failure } from "../../runtime/protocol/calls.ts";
import type { Replayed } from "../../kinds/drill/protocol.ts";
import { drillText } from "./text/drill.ts";
import { Player } from "../../ui/player/player.tsx";
import { usePlayback } from "../../ui/player/use-playback.ts";
import { CloseUp } from "./close-up.tsx";
import { Legend, Picture } from "./picture.tsx";
import { RunCells } from "./run-cells.tsx";
import { Sentence } from "./sentence.tsx";

interface Props {
  readonly replayer: Replayer;
  readonly input: DrillInput;
  readonly outcome: DrillOutcome;
  /** Shows each run a second time, with this patch. The test runs are empty until they have been judged. */
  readonly after?: { readonly patch: string; readonly runs: readonly DrillRun[] };
}

/** A test run in its picture, and the cells with which the reader can choose another. */
export function Replays({ replayer, input, outcome, after }: Props): ReactNode {
  const [index, setIndex] = useState<number>();
  const replay = outcome.runs[index ?? -1]?.replay ?? outcome.replay;
  const shown = useReplays({ replayer, input, replay, patch: after?.patch });
  const failure = shown?.find((answer) => answer.kind === "failed");
  const runs = useMemo(() => shown?.filter((answer) => answer.kind === "replayed"), [shown]);
  const sides = after === undefined ? [outcome] : [outcome, after];
  const titles = after === undefined ? [] : [drillText.before(), drillText.after()];
  return (
    <div className="drill-replays">
      {sides.map((side, column) => {
        const verdict = runs?.[column] ?? (column === 0 && index === undefined ? outcome : undefined);
        return (
          <div key={column} className="drill-side" data-side={column}>
            {titles[column] === undefined ? null : <h3>{titles[column]}</h3>}
            <p className="drill-verdict" data-status={verdict && (verdict.passed ? "passed" : "failed")}>
              {verdict === undefined ? null : <Sentence of={verdict.observed} />}
            </p>
            <RunCells
              runs={side.runs.map(({ passed }) => passed)}
              count={outcome.runs.length}
              chosen={index}
              onChoose={setIndex}
            />
          </div>
        );
      })}
      {runs === undefined || failure !== undefined ? (
        <p className="drill-wait">{failure ? drillText.crashed({ cause: failure.message }) : drillText.preparing()}</p>
      ) : (
        <PlayedRuns runs={runs} />
      )}
    </div>
  );
}

interface Wanted extends Pick<Props, "replayer" | "input"> {
  readonly replay: DrillReplay | undefined;
  readonly patch: string | undefined;
}

type Answers = readonly (Replayed | Failure)[];

/** Undefined while the worker computes them. */
function useReplays({ replayer, input, replay, patch }: Wanted): Answers | undefined {
  const [latest, setLatest] = useState<{ readonly replay: DrillReplay; readonly answers: Answers }>();
  useEffect(() => {
    if (replay === undefined) return;
    const wanted = patch === undefined ? [replay] : [replay, { ...replay, patch }];
    void Promise.all(wanted.map((one) => replayer.replay(input, one))).then((answers) =>
      setLatest({ replay, answers }),
    );
  }, [replayer, input, replay, patch]);
  return latest?.replay === replay ? latest?.answers : undefined;
}

function PlayedRuns({ runs }: { readonly runs: readonly Replayed[] }): ReactNode {
  const playback = usePlayback();
  const [isCloseUp, setCloseUp] = useState(false);
  const stories = useMemo(() => runs.map(({ story }) => story), [runs]);
  const closeUp = runs.length === 1 ? runs[0]?.closeUp : undefined;
  return (
    <>
      {runs.map(({ story }, column) => (
        <div key={column} className="drill-picture" data-side={column}>
          {isCloseUp && closeUp !== undefined ? (
            <CloseUp drawing={closeUp} share={playback.share} />
          ) : (
            <Picture story={story} stories={stories} share={playback.share} />
          )}
        </div>
      ))}
      <div className="drill-controls">
        {isCloseUp ? null : <Legend stories={stories} />}
        <Player playback={playback} />
        {closeUp === undefined ? null : (
          <button type="button" className="drill-link" onClick={() => setCloseUp(!isCloseUp)}>
            {isCloseUp ? drillText.wholeCluster() : drillText.closeUp()}
          </button>
        )}
      </div>
    </>
  );
}
