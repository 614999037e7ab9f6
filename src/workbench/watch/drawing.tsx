import "../../views/views.css";
import { type ComponentType, createElement, type ReactNode } from "react";
import type { ReplayDrawing } from "../../session/session.ts";
import { PICTURES } from "../../views/explorable/picture-components.ts";
import type { PictureProps } from "../../views/explorable/picture-props.ts";

const ignore = (): void => undefined;

/** A replay's drawing at a share of its run. */
export function Drawing({ drawing, share }: { readonly drawing: ReplayDrawing; readonly share: number }): ReactNode {
  const { options, snapshot } = drawing;
  const picture = PICTURES[options.view] as ComponentType<PictureProps<unknown>>;
  return (
    <div className="view wb-drawing" data-view={options.view}>
      {createElement(picture, { data: snapshot.pictures[0], options, snapshot, share, speed: 0, onClick: ignore })}
    </div>
  );
}
