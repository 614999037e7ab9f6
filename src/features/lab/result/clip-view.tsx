import { createElement, type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import type { Verdict } from "../../../pictures/drawings/contract.ts";
import { LabPicture } from "../../../pictures/drawings/picture.tsx";
import { componentOf } from "../../../pictures/views/load.ts";
import type { Clip } from "../model/grade/state.ts";

interface Props {
  /** The recording: either one animated drawing, or a list of frames of the Cluster view. */
  readonly clip: Clip;
  /** How much of it has played, from 0 to 1. */
  readonly share: number;
  /** The goals that the picture may tick. */
  readonly verdict?: Verdict | undefined;
  /** Leaves a command at the prompt, when the learner clicks a "?" in the picture. */
  readonly onLook: (command: string) => void;
}

/** The `share` at which the recording stops, and holds its last frame. */
const END = 1;

/** Draws one moment of a recorded test run, in the lab's own picture or in the Cluster view. It fills its parent. */
export function ClipView(props: Props): ReactNode {
  return (
    <div className="wb-clip" data-held={props.share === END}>
      <LoadBoundary>
        <Suspense>
          <Content {...props} />
        </Suspense>
      </LoadBoundary>
    </div>
  );
}

const NO_OPTIONS = {};

function Content({ clip, share, verdict, onLook }: Props): ReactNode {
  if (clip.kind === "picture")
    return <LabPicture drawing={clip.drawing} share={share} verdict={verdict} onLook={onLook} />;
  const lastIndex = clip.frames.length - 1;
  const frame = clip.frames[Math.floor(share * lastIndex)];
  const clock = share === END ? "paused" : "running";
  // `componentOf` loads the Cluster view's code on first use.
  const viewProps = { data: frame, options: NO_OPTIONS, clock };
  return createElement(componentOf("cluster"), viewProps);
}
