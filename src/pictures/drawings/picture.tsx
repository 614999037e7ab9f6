import "../views/views.css";
import "./picture.css";
import { createElement, type ReactNode, Suspense, useState } from "react";
import type { LabDrawing } from "../../runtime/protocol/lab-picture.ts";
import { clamp, type Size } from "../views/geometry.ts";
import { useSize } from "../views/use-size.ts";
import type { Handles, Verdict } from "./contract.ts";
import { LookingContext } from "./kit/controls/looking.ts";
import { loadComponent, pictureComponentOf } from "./load.ts";

interface Props {
  readonly drawing: LabDrawing;
  /** By default, the end. */
  readonly share?: number;
  readonly handles?: Handles | undefined;
  readonly verdict?: Verdict | undefined;
  /** Makes each "?" a button, which passes a command that would uncover it. */
  readonly onLook?: ((command: string) => void) | undefined;
  /** The size that it is drawn for until it has measured its box, as on the server. Without one, it stays empty until then. */
  readonly unmeasured?: Size;
}

const SIZE_MAX = { width: 720, height: 440 };

const ignore = (): void => undefined;

export async function loadDrawing({ options }: LabDrawing): Promise<void> {
  await loadComponent(options.view);
}

/** Draws a picture without the engine. It fills its parent, which must have a height. */
export function LabPicture({ drawing, share = 1, handles, verdict, onLook, unmeasured }: Props): ReactNode {
  const [element, size = unmeasured] = useSize();
  const [layer, setLayer] = useState<HTMLElement | null>(null);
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
      <LookingContext value={layer && onLook ? { layer, onLook } : undefined}>
        <Suspense>
          {box &&
            createElement(pictureComponentOf(options.view), {
              data,
              options,
              snapshot,
              share,
              size: box,
              speed: 0,
              verdict,
              onClick: ignore,
              ...handles,
            })}
          {box && onLook && <div ref={setLayer} className="lab-picture-looks" />}
        </Suspense>
      </LookingContext>
    </div>
  );
}

/** A larger pane magnifies the drawing and its labels, as far as the layout keeps this size. */
const ZOOM = { width: 540, height: 320, max: 1.8 };

function zoomOf({ width, height }: Size = ZOOM): number {
  return clamp(Math.min(width / ZOOM.width, height / ZOOM.height), 1, ZOOM.max);
}
