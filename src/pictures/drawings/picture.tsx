import "../views/views.css";
import "./picture.css";
import { createElement, type ReactNode, Suspense } from "react";
import type { LabDrawing } from "../../runtime/protocol/lab-picture.ts";
import { clamp, type Size } from "../views/geometry.ts";
import { useSize } from "../views/use-size.ts";
import { loadComponent, pictureComponentOf } from "./load.ts";

interface Props {
  readonly drawing: LabDrawing;
  /** By default, the drawing's `hold`. */
  readonly share?: number;
  /** Makes each "?" a button, which passes a command that would uncover it. */
  readonly onLook?: ((command: string) => void) | undefined;
}

const SIZE_MAX = { width: 720, height: 400 };

const ignore = (): void => undefined;

export async function loadDrawing({ options }: LabDrawing): Promise<void> {
  await loadComponent(options.view);
}

/** Draws a picture without the engine. It fills its parent, which must have a height. */
export function LabPicture({ drawing, share = drawing.hold }: Props): ReactNode {
  const [element, size] = useSize();
  const { options, snapshot } = drawing;
  const [data] = snapshot.pictures;
  const zoom = zoomOf(size);
  const box = size && {
    width: Math.min(size.width / zoom, SIZE_MAX.width),
    height: Math.min(size.height / zoom, SIZE_MAX.height),
  };
  return (
    <div
      ref={element}
      className="view lab-picture"
      data-view={options.view}
      style={{ "--zoom": zoom } as object}
      data-trouble={drawing.showsTrouble}
    >
      <Suspense>
        {box &&
          createElement(pictureComponentOf(options.view), {
            data,
            options,
            snapshot,
            share,
            size: box,
            speed: 0,
            onClick: ignore,
          })}
      </Suspense>
    </div>
  );
}

/** A pane that is wider than any layout magnifies the drawing, as far as the layout keeps this height. */
const ZOOM = { height: 320, max: 1.75 };

function zoomOf({ width, height }: Size = SIZE_MAX): number {
  return clamp(Math.min(width / SIZE_MAX.width, height / ZOOM.height), 1, ZOOM.max);
}
