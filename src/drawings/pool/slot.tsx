import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import { LINE } from "../kit/fit.ts";
import { Icon } from "../kit/icons.tsx";
import { Pod } from "../kit/shapes.tsx";
import { INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Slot } from "./reader.ts";

interface Props {
  readonly slot: Slot;
  readonly box: Box;
  /** What a fixed address is for: the network, its gateway or broadcasts. */
  readonly use: 0 | 1 | 2;
}

const TALL_FROM = 60;

/** A stale reservation is a file above the outline of the Pod that it names. */
export function SlotShape({ slot: { address, state, isGood }, box, use }: Props): ReactNode {
  const { x, y } = centerOf(box);
  const isFilled = state === "held" || state === "shared";
  const isTall = box.height >= TALL_FROM;
  const rest = { x, y: y + LINE / 2 + 1 };
  const calmInk = state === "held" ? undefined : INK.quiet;
  const iconScale = Math.min(box.width / 38, box.height / 120);
  return (
    <g color={isGood ? calmInk : INK.bad}>
      <rect
        {...box}
        rx={5}
        fill={isFilled ? "currentColor" : INK.paper}
        stroke="currentColor"
        strokeWidth={1.25}
        strokeDasharray={state === "free" || state === "unreserved" ? "3 4" : undefined}
        opacity={state === "fixed" ? 0.3 : 1}
      />
      <Text
        x={x}
        y={isTall ? box.y + 11 : y}
        text={[address, address.replace(/^\d+\.\d+\./, "…"), address.replace(/.*\./, ".")]}
        room={box.width + 4}
        font="bold"
        ink={isFilled ? INK.paper : undefined}
      />
      {isTall ? (
        <>
          {state === "fixed" ? (
            <Text {...rest} text={[labClusterText[`fixed.${use}`](), ""]} room={box.width - 2} />
          ) : null}
          {state === "unknown" ? <Text {...rest} text="?" room={box.width} /> : null}
          {state === "stale" || isFilled ? <Icon kind="file" x={x} y={y - 4} scale={iconScale} look="outline" /> : null}
          {state === "stale" ? <Pod x={x} y={box.y + box.height * 0.8} radius={14 * iconScale} look="failing" /> : null}
        </>
      ) : null}
    </g>
  );
}

interface RowProps {
  readonly slots: readonly Slot[];
  readonly cells: readonly Box[];
}

/** Neighboring free slots share one label, because a single slot may be too narrow for it. */
export function FreeLabels({ slots, cells }: RowProps): ReactNode {
  const isFree = (index: number): boolean => slots[index]?.state === "free";
  return cells.map((first, start) => {
    if (!isFree(start) || isFree(start - 1) || first.height < TALL_FROM) return null;
    const last = cells.find((_, index) => index >= start && !isFree(index + 1)) ?? first;
    const width = last.x + last.width - first.x;
    const band = { x: first.x + 2, y: centerOf(first).y, width: width - 4, height: LINE + 2 };
    return (
      <g key={start} color={INK.quiet}>
        <rect {...band} rx={5} fill="var(--sunken)" />
        <Text {...centerOf(band)} text={[labClusterText.free(), ""]} room={width - 2} />
      </g>
    );
  });
}
