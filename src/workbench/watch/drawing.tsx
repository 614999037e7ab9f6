import "../../pictures/views/views.css";
import { createElement, type ReactNode } from "react";
import type { ReplayDrawing } from "../../runtime/protocol/session.ts";
import { pictureComponentOf } from "../../pictures/drawings/load.ts";
import { boxOf, useWidth } from "../../pictures/drawings/kit/canvas/canvas.tsx";

const ignore = (): void => undefined;

/** A replay's drawing at a share of its run. */
export function Drawing({ drawing, share }: { readonly drawing: ReplayDrawing; readonly share: number }): ReactNode {
  const { options, snapshot } = drawing;
  const [element, width] = useWidth();
  const size = boxOf(width, options);
  const props = { data: snapshot.pictures[0], options, snapshot, share, size, speed: 0, onClick: ignore };
  return (
    <div ref={element} className="view wb-drawing" data-view={options.view}>
      {createElement(pictureComponentOf(options.view), props)}
    </div>
  );
}
