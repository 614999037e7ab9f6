import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { centerOf } from "../../../views/geometry.ts";
import { Covered } from "../../kit/controls/covered.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { boxOver, type PlacedSlot } from "./layout.ts";

/** A lower slot has only its address. */
const TALL_FROM = 60;
const ADDRESS = { y: 11, overhang: 4 };
const WORD = { drop: 8.5, margin: 2 };
/** The size of a slot in which icons have their natural size. */
const FULL_SIZE = { width: 38, height: 120 };
const FILE_RISE = 4;
const GONE_POD = { heightShare: 0.8, radius: 14 };

export function SlotShape(slot: PlacedSlot): ReactNode {
  const { address, state, isGood, box } = slot;
  const { x, y } = centerOf(box);
  const isFilled = state === "held" || state === "shared";
  const isTall = box.height >= TALL_FROM;
  const calmInk = state === "held" ? undefined : INK.quiet;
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
        y={isTall ? box.y + ADDRESS.y : y}
        text={[address, address.replace(/^\d+\.\d+\.(?=.*\/)/, "…"), address.replace(/.*\./, ".")]}
        room={box.width + ADDRESS.overhang}
        font="bold"
        ink={isFilled ? INK.paper : undefined}
      />
      {isTall && <Contents {...slot} />}
    </g>
  );
}

/** A reservation is a file. A stale one is above the outline of the Pod that it names. */
function Contents({ state, purpose, cover, box }: PlacedSlot): ReactNode {
  const { x, y } = centerOf(box);
  const word = { x, y: y + WORD.drop, room: box.width - WORD.margin };
  if (purpose !== undefined) return <Text {...word} text={[labClusterText[`fixed.${purpose}`](), ""]} />;
  if (state === "unknown")
    return (
      <Covered cover={cover}>
        <Text {...word} text="?" font="bold" />
      </Covered>
    );
  if (state === "free" || state === "unreserved") return null;
  const scale = Math.min(box.width / FULL_SIZE.width, box.height / FULL_SIZE.height);
  const podY = box.y + box.height * GONE_POD.heightShare;
  return (
    <>
      <Icon kind="file" x={x} y={y - FILE_RISE} scale={scale} look="outline" />
      {state === "stale" && <Pod x={x} y={podY} radius={GONE_POD.radius * scale} look="failing" />}
    </>
  );
}

/** Neighboring free slots share one label, because a single slot may be too narrow for it. */
export function FreeLabels({ slots }: { readonly slots: readonly PlacedSlot[] }): ReactNode {
  const isFree = (index: number): boolean => slots[index]?.state === "free";
  return slots.map((first, start) => {
    if (!isFree(start) || isFree(start - 1) || first.box.height < TALL_FROM) return null;
    const last = slots.find((_, index) => index >= start && !isFree(index + 1)) ?? first;
    const { x, y, width, height } = boxOver(first, last);
    const band = { x: x + WORD.margin, y: y + height / 2, width: width - 2 * WORD.margin, height: LINE + WORD.margin };
    return (
      <g key={start} color={INK.quiet}>
        <rect {...band} rx={5} fill="var(--sunken)" />
        <Text {...centerOf(band)} text={[labClusterText.free(), ""]} room={width - WORD.margin} />
      </g>
    );
  });
}
