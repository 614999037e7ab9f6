import type { ReactNode } from "react";
import { type BenchCard, mainActivityOf } from "../../components/card.ts";
import type { Session } from "../../session/session.ts";
import { watchText } from "../../text/watch.ts";
import type { Attempt } from "../use-attempt.ts";
import { WatchButton } from "../watch/watch.tsx";
import { passingRunOf } from "./passing-run.ts";
import { Seal } from "./seal.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  readonly session: Session;
}

/** The seal over the learner's own cluster. */
export function Solved({ card, attempt, session }: Props): ReactNode {
  const note = mainActivityOf(card) === "files" ? watchText.testedElsewhere() : undefined;
  return (
    <Seal session={session} title={watchText.solved()} note={note}>
      <WatchButton label={watchText.watchPassing()} request={passingRunOf(card, attempt)} />
    </Seal>
  );
}
