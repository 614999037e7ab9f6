import type { ReactNode } from "react";
import { Playback } from "./playback.tsx";
import { Scene } from "./scene.tsx";
import { useRecording } from "./use-recording.tsx";

interface Props {
  readonly chapter: string;
  /** The id of a question that has a run. */
  readonly item: string;
  readonly variant?: number;
}

/** A recorded run outside a quiz: the situation, and then the evidence. */
export function RunPlayer({ chapter, item, variant = 0 }: Props): ReactNode {
  const { recorded, placeholder } = useRecording({ chapter, item, variant }, true);
  if (recorded === undefined) return placeholder;
  return (
    <div ref={bringIntoView}>
      <Scene shown={recorded.situation} />
      <Playback shown={recorded.evidence} cluster={recorded.cluster} />
    </div>
  );
}

/** The button that asked for the run may be at the bottom of the window. */
function bringIntoView(run: HTMLElement | null): void {
  run?.scrollIntoView({ block: "nearest" });
}
