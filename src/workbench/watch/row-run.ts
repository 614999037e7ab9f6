import { type Context, createContext, useState } from "react";
import type { BenchCard } from "../../components/card.ts";

interface Runner {
  /** Plays the demonstration with this index from its beginning. */
  readonly play: (index: number) => void;
  readonly hide: () => void;
}

/** Lets a row of a table play its experiment in the workbench. */
export const RowRunner: Context<Runner> = createContext<Runner>({ play: () => undefined, hide: () => undefined });

/** A request to play a run. Each request is a new object, so that the same run can be played again. */
export interface Wanted {
  readonly index: number;
}

interface RowRun extends Runner {
  /** The last request. It stays while the player is hidden, so that the next row reuses its cluster. */
  readonly wanted: Wanted | undefined;
  readonly isShown: boolean;
}

export function useRowRun(): RowRun {
  const [wanted, setWanted] = useState<Wanted>();
  const [isShown, setShown] = useState(false);
  const play = (index: number): void => {
    setWanted({ index });
    setShown(true);
  };
  return { wanted, isShown, play, hide: () => setShown(false) };
}

/** The demonstration of a question, or of `question/row`. */
export function runAbout({ demonstrations = [] }: BenchCard, about: string): number | undefined {
  const index = demonstrations.findIndex((run) => run.about.includes(about));
  return index < 0 ? undefined : index;
}
