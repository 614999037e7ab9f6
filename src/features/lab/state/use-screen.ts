import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { Console } from "../../../runtime/console/console.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import type { OpenLab } from "../../../ui/use-open-lab.ts";
import type { ManagedSession } from "../../../workbench/session/use-managed-session.ts";
import { hasEarlyKeys } from "../../../workbench/terminal/early-prompt.tsx";
import { useTerminal } from "../../../workbench/terminal/use-terminal.tsx";
import { type RunningLab, useLoop } from "./use-loop.ts";
import { type LabScore, useScore } from "./use-score.ts";
import { useAttempt } from "./use-attempt.ts";
import { useStartOver } from "./use-start-over.ts";

/** What the screen of a lab or of a level is given once its cluster has a session. */
export interface ScreenProps {
  /** The lab's description. */
  readonly card: BenchCard;
  /** Whether the lab is shown, and the means to show and close it. */
  readonly open: OpenLab;
  /** Restores the session from storage or from a link, and saves it. */
  readonly managed: ManagedSession;
  /** The connection to the worker that runs the cluster. */
  readonly session: Session;
}

type TerminalOptions = Pick<Parameters<typeof useTerminal>[0], "canSplit" | "takesFocus" | "onFocus">;

interface ScreenParts {
  readonly lab: RunningLab;
  readonly score: LabScore;
  readonly terminal: ReactNode;
  /** Enters a line in the terminal. */
  readonly type: (line: string) => void;
  /** Puts a line at the terminal's prompt without running it. */
  readonly offer: Console["offer"];
  /** How often the lab has been started over. */
  readonly resetCount: number;
  readonly startOver: () => void;
}

/**
 * Sets up the state that the screens of a lab and of a level both need: the learner's saved work, the terminal, the
 * grading loop and the score.
 */
export function useScreen({ card, managed, session }: ScreenProps, options: TerminalOptions): ScreenParts {
  // `transcript` is the terminal's earlier output.
  const { transcript, store } = managed;
  const attempt = useAttempt(managed, session);
  const [resetCount, startOver] = useStartOver(managed, attempt);
  const [terminal, type, offer] = useTerminal({
    ...options,
    // In a level, a wide table scrolls sideways instead of continuing below.
    keepsTables: card.level !== undefined,
    id: card.id,
    resetCount,
    session,
    transcript,
  });
  const lab = useLoop({ card, session, attempt, store, type, resetCount });
  // A level can begin with a command at the prompt. It is offered on the first visit, and after each reset.
  // The prompt that was shown while the engine loaded has usually offered it already, and its text is taken over.
  const [hasEarlyText] = useState(() => hasEarlyKeys(card.id) || session.expected().length > 0);
  const suggestFirstCommand = useEffectEvent(() => {
    const line = card.level?.begin?.prompt;
    const isAtBeginning = resetCount > 0 || !(attempt.wasTried || hasEarlyText);
    if (line !== undefined && isAtBeginning) offer(line);
  });
  useEffect(() => suggestFirstCommand(), [resetCount]);
  return { lab, score: useScore(lab, managed), terminal, type, offer, resetCount, startOver };
}
