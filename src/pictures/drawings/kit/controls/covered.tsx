// A "?" stands for a fact that the learner has not seen yet. Where the page has a terminal, it offers a command.
import { type ReactNode, useContext, useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Point } from "../../../views/geometry.ts";
import type { Cover } from "../../reading/sight.ts";
import { type Looking, LookingContext } from "./looking.ts";
import { around } from "../layout/seats.ts";
import { INK, Label } from "../shapes/strokes.tsx";

interface Props {
  readonly cover: Cover | undefined;
  readonly children: ReactNode;
}

/** A drawing is one image to a screen reader, so the button lies outside it, and follows the shapes that it covers. */
export function Covered({ cover, children }: Props): ReactNode {
  const looking = useContext(LookingContext);
  if (cover === undefined || looking === undefined) return children;
  return (
    <LookButton {...looking} command={cover.uncoveredBy}>
      {children}
    </LookButton>
  );
}

interface ButtonProps extends Looking {
  readonly command: string;
  readonly children: ReactNode;
}

function LookButton({ layer, onLook, command, children }: ButtonProps): ReactNode {
  const shapes = useRef<SVGGElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (shapes.current === null || button.current === null) return;
    const { x, y, width, height } = shapes.current.getBoundingClientRect();
    const origin = layer.getBoundingClientRect();
    Object.assign(button.current.style, {
      left: `${x + width / 2 - origin.x}px`,
      top: `${y + height / 2 - origin.y}px`,
      width: `${width}px`,
      height: `${height}px`,
    });
  });
  const label = pathsPictureText.lookWith({ command });
  return (
    <g ref={shapes} className="lab-picture-covered">
      {children}
      {createPortal(
        <button ref={button} type="button" aria-label={label} title={label} onClick={() => onLook(command)} />,
        layer,
      )}
    </g>
  );
}

const BADGE_SIZE = 18;

export function CoverBadge({ cover, x, y }: Point & Pick<Props, "cover">): ReactNode {
  return cover === undefined ? null : (
    <Covered cover={cover}>
      <rect
        {...around({ x, y }, BADGE_SIZE, BADGE_SIZE)}
        rx={BADGE_SIZE / 2}
        fill={INK.paper}
        stroke={INK.act}
        strokeWidth={1.5}
      />
      <Label x={x} y={y} font="bold" ink={INK.act}>
        ?
      </Label>
    </Covered>
  );
}
