// An SVG in real pixels, so that a drawing is laid out again for each width and its text keeps its size.
import { type Context, createContext, type ReactNode, type RefObject, use } from "react";
import type { Values } from "../../../../runtime/protocol/explorable.ts";
import type { Size } from "../../../views/geometry.ts";
import { useSize } from "../../../views/use-size.ts";
import "./canvas.css";

/** What a drawing is drawn for until it has measured its box, as on the server. */
interface Unmeasured {
  readonly width: number;
  /** Its SVG has a size but no content. */
  readonly isHollow?: boolean;
}

export const UnmeasuredContext: Context<Unmeasured> = createContext({ width: 590 });

/** Below this width, a drawing uses its layout for phones. */
export const NARROW = 480;

export function useWidth(max: number = Infinity): readonly [RefObject<HTMLDivElement | null>, number] {
  const [element, size] = useSize();
  const { width } = size ?? use(UnmeasuredContext);
  return [element, Math.min(width, max)];
}

const BOX = { widthMax: 760, height: 300 };

/** The box of a drawing in running text, whose height is an option. */
export function boxOf(width: number, { height = BOX.height }: Values): Size {
  return { width: Math.min(width, BOX.widthMax), height: Number(height) };
}

interface SvgProps extends Size {
  readonly className?: string;
  readonly isNarrow?: boolean;
  readonly "aria-hidden"?: boolean;
  /** The parts that the reader operates. They lie on top, and screen readers see them even if the rest is hidden. */
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

export function Svg(props: SvgProps): ReactNode {
  const { width, height, className = "", isNarrow = width < NARROW, controls, children, ...rest } = props;
  const isHidden = rest["aria-hidden"];
  const isDrawn = use(UnmeasuredContext).isHollow !== true;
  return (
    <svg
      className={`drawing-svg ${className}`}
      viewBox={`0 0 ${width} ${height}`}
      height={height}
      style={{ maxWidth: width, fontSize: isNarrow ? 12 : 13 }}
      {...rest}
      aria-hidden={controls === undefined ? isHidden : undefined}
    >
      {isDrawn && (controls === undefined ? children : <g aria-hidden={isHidden}>{children}</g>)}
      {isDrawn && controls}
    </svg>
  );
}

interface CanvasProps {
  readonly className: string;
  readonly height: number;
  readonly widthMax?: number;
  readonly controls?: (width: number) => ReactNode;
  readonly children: (width: number) => ReactNode;
}

/** The figure's `alt` and verdict describe the drawing, and its controls are the keyboard's way to change it. */
export function Canvas({ className, height, widthMax, controls, children }: CanvasProps): ReactNode {
  const [element, width] = useWidth(widthMax);
  return (
    <div ref={element}>
      <Svg className={className} width={width} height={height} controls={controls?.(width)} aria-hidden>
        {children(width)}
      </Svg>
    </div>
  );
}
