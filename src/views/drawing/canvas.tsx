// An SVG in real pixels, so that a drawing is laid out again for each width and its text keeps its size.
import type { ReactNode, RefObject } from "react";
import type { Size } from "../geometry.ts";
import { useSize } from "../use-size.ts";
import "./canvas.css";

const SERVER_WIDTH = 590;
/** Below this width, a drawing uses its layout for phones. */
export const NARROW = 480;

export function useWidth(max: number = Infinity): readonly [RefObject<HTMLDivElement | null>, number] {
  const [element, size] = useSize();
  return [element, Math.min(size?.width ?? SERVER_WIDTH, max)];
}

interface SvgProps extends Size {
  readonly className?: string;
  readonly isNarrow?: boolean;
  readonly "aria-hidden"?: boolean;
  readonly children: ReactNode;
}

export function Svg({ width, height, className = "", isNarrow = width < NARROW, ...rest }: SvgProps): ReactNode {
  return (
    <svg
      className={`drawing-svg ${className}`}
      viewBox={`0 0 ${width} ${height}`}
      height={height}
      style={{ maxWidth: width, fontSize: isNarrow ? 12 : 13 }}
      {...rest}
    />
  );
}

interface CanvasProps {
  readonly className: string;
  readonly height: number;
  readonly widthMax?: number;
  readonly children: (width: number) => ReactNode;
}

/** The figure's `alt` and verdict describe the drawing, and its controls are the keyboard's way to change it. */
export function Canvas({ className, height, widthMax, children }: CanvasProps): ReactNode {
  const [element, width] = useWidth(widthMax);
  return (
    <div ref={element}>
      <Svg className={className} width={width} height={height} aria-hidden>
        {children(width)}
      </Svg>
    </div>
  );
}
