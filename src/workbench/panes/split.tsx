import "./panes.lazy.css";
import type { KeyboardEvent, PointerEvent, ReactNode } from "react";
import { usePreference } from "../../ui/use-preference.ts";

interface Props {
  /** The key under which the size is remembered. */
  readonly name: string;
  readonly label: string;
  readonly direction: "columns" | "rows";
  /** The default size of the first part, in percent. */
  readonly initial: number;
  readonly first: ReactNode;
  readonly second: ReactNode;
}

const SHARE_MIN = 15;
const SHARE_MAX = 85;
const KEY_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -2, ArrowUp: -2, ArrowRight: 2, ArrowDown: 2 };

/** Two parts with a divider between them. An empty part takes no room. */
export function Split({ name, label, direction, initial, first, second }: Props): ReactNode {
  const size = usePaneSize(name, initial);
  return (
    <div className="wb-split" data-direction={direction}>
      <div className="wb-split-part" style={{ flexGrow: size.share }}>
        {first}
      </div>
      <Divider label={label} direction={direction} size={size} />
      <div className="wb-split-part" style={{ flexGrow: 100 - size.share }}>
        {second}
      </div>
    </div>
  );
}

interface PaneSize {
  /** The size of the first part, in percent. */
  readonly share: number;
  readonly initial: number;
  readonly resize: (share: number) => void;
}

export function usePaneSize(name: string, initial: number): PaneSize {
  const [stored, store] = usePreference(`pane.${name}`);
  return { share: clampShare(Number(stored) || initial), initial, resize: (next) => store(String(clampShare(next))) };
}

/** Divides its parent element. It is dragged, moved with the arrow keys, and reset with Enter or a double click. */
export function Divider({
  label,
  direction,
  size: { share, initial, resize },
}: Pick<Props, "label" | "direction"> & { readonly size: PaneSize }): ReactNode {
  const drag = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent): void => {
    const box = currentTarget.parentElement?.getBoundingClientRect();
    if (box === undefined || !currentTarget.hasPointerCapture(pointerId)) return;
    resize(100 * (direction === "columns" ? (clientX - box.left) / box.width : (clientY - box.top) / box.height));
  };
  const press = (event: KeyboardEvent): void => {
    const step = event.key === "Enter" ? initial - share : KEY_STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    resize(share + step);
  };
  return (
    <div
      className="wb-divider"
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={direction === "columns" ? "vertical" : "horizontal"}
      aria-valuemin={SHARE_MIN}
      aria-valuemax={SHARE_MAX}
      aria-valuenow={Math.round(share)}
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={drag}
      onDoubleClick={() => resize(initial)}
      onKeyDown={press}
    />
  );
}

function clampShare(share: number): number {
  return Math.round(10 * Math.min(SHARE_MAX, Math.max(SHARE_MIN, share))) / 10;
}
