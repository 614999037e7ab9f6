import type { ExchangeView, NetworkView } from "@workbook/engine";
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { focusOn, layOut } from "./layout.ts";
import { highlightsOf, type Step } from "./steps.ts";
import { Topology } from "./topology.tsx";

interface PictureProps {
  readonly data: NetworkView;
  readonly exchange: ExchangeView | undefined;
  readonly steps: readonly Step[];
  readonly number: number;
  readonly alt: string;
  readonly hosts: string | undefined;
  readonly isLive: boolean;
}

const FIGURE_WIDTHS = [
  { size: "wide", width: 680 },
  { size: "narrow", width: 330 },
] as const;

/** The hosts of an exchange, laid out for the room that there is. */
export function Picture({ data, exchange, steps, number, alt, hosts, isLive }: PictureProps): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const measured = useWidth(frame, isLive);
  const layouts = useMemo(
    () =>
      (measured === undefined ? FIGURE_WIDTHS : [{ size: "measured", width: measured } as const]).map(
        ({ size, width }) => {
          const namespacesMax = exchange === undefined || width > 600 ? 3 : 2;
          return { size, layout: layOut(focusOn(data, exchange, namespacesMax, hosts), width) };
        },
      ),
    [data, exchange, hosts, measured],
  );
  // In the workbench the picture may be taller than its pane, so the pane follows the packet.
  useEffect(() => {
    if (isLive && number > 0) frame.current?.querySelector(".net-mark")?.scrollIntoView({ block: "nearest" });
  }, [isLive, number]);
  const current = steps[number - 1];
  const trail = (current === undefined ? steps : steps.slice(0, number)).filter(
    ({ packet }) => packet === (current ?? steps[0])?.packet,
  );
  const shared = {
    label: alt,
    trail,
    current,
    marks: current === undefined ? highlightsOf(steps) : [{ step: current, number }],
  };
  return (
    <div ref={frame} className="view-scroll net-picture" tabIndex={0} role="group" aria-label="Network diagram">
      {layouts.map(({ size, layout }) => (
        <Topology key={size} layout={layout} size={size} {...shared} />
      ))}
      {data.moreHosts > 0 ? <p className="view-note">{`Nodes not drawn: ${data.moreHosts}`}</p> : null}
    </div>
  );
}

function useWidth(element: RefObject<HTMLElement | null>, isWanted: boolean): number | undefined {
  const [width, setWidth] = useState<number>();
  useLayoutEffect(() => {
    if (!isWanted || element.current === null) return undefined;
    // Rounded, so that a scroll bar that comes and goes rarely changes the layout.
    const observer = new ResizeObserver(([entry]) => setWidth(Math.ceil((entry?.contentRect.width ?? 0) / 30) * 30));
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, isWanted]);
  return width;
}
