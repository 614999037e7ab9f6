import { createElement, type ReactNode } from "react";
import { boxOf, useWidth } from "../../../pictures/drawings/kit/canvas/canvas.tsx";
import { pictureComponentOf } from "../../../pictures/drawings/load.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";

const ignore = (): void => undefined;

/** Like a figure, and unlike a lab's picture, it takes the height that it needs instead of shrinking its text. */
export function RunDrawing({ drawing, share }: { readonly drawing: LabDrawing; readonly share: number }): ReactNode {
  const [element, width] = useWidth();
  const { options, snapshot, hold } = drawing;
  return (
    <div ref={element} className="view quiz-drawing" data-view={options.view}>
      {createElement(pictureComponentOf(options.view), {
        data: snapshot.pictures[0],
        options,
        snapshot,
        share: share * hold,
        size: boxOf(width, { height: 260, ...options }),
        speed: 0,
        onClick: ignore,
      })}
    </div>
  );
}
