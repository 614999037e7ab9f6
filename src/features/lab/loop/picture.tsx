import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { Stage } from "../../../workbench/cluster/stage.tsx";
import type { Attempt } from "../use-attempt.ts";
import { type ViewChoice, ViewSelect } from "../../../workbench/cluster/view-choice.tsx";
import { Replay } from "../../../workbench/watch/replay.tsx";
import { FailedRun } from "./failed-run.tsx";
import type { Loop } from "./use-loop.ts";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  readonly attempt: Attempt;
  readonly loop: Loop;
  readonly choice: ViewChoice;
  readonly hasFirstFrame: boolean;
}

/** A lab's picture pane: the live cluster, or a run in its place. */
export function Picture({ card, session, attempt, loop, choice, hasFirstFrame }: Props): ReactNode {
  const { shown, count, hide } = loop;
  return (
    <div className="wb-stack" data-covered={shown.kind !== "live"}>
      <Stage
        card={card}
        session={session}
        choice={choice}
        hasFirstFrame={hasFirstFrame}
        head={<ViewSelect choice={choice} />}
        isCovered={shown.kind !== "live"}
      />
      {shown.kind === "failure" ? <FailedRun key={count} failure={shown} onClose={hide} /> : null}
      {shown.kind === "run" ? (
        <Replay
          key={count}
          card={card}
          request={shown.request}
          session={shown.session}
          knowsSolution={attempt.isSolved || attempt.hints >= card.words.hints.length}
          onClose={hide}
        />
      ) : null}
    </div>
  );
}
