// A pool as a row of slots, with a band from each slot to its holder.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Ring } from "../kit/marks.tsx";
import { Pill, Tint } from "../kit/parts.tsx";
import { columnsOf } from "../kit/seats.ts";
import { type Frame, Stage } from "../kit/stage.tsx";
import { INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Film } from "../reading/film.ts";
import { Backends } from "./backends.tsx";
import { HolderFigure } from "./holder.tsx";
import type { Pool as State } from "./reader.ts";
import { FreeLabels, SlotShape } from "./slot.tsx";
import { culpritOf, describe, slotText } from "./words.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return <Stage {...props} describe={describe} Scene={Scene} />;
}

const TITLE_HEIGHT = 26;
const PADDING = 6;
const FIXED_ROLES = [0, 1, 2] as const;
/** Shares of the height. Many slots are narrow, and so need more height. */
const SHARES = { backends: 0.36, fewSlots: 0.15, manySlots: 0.27 };
const MANY_SLOTS = 9;
const FLAT_SLOT_HEIGHT = 28;
const FAULT_WIDTH = 240;

function Scene(frame: Frame<State>): ReactNode {
  const { state, width, isFlat, ring } = frame;
  const { slots, holders, backends } = state;
  const hasBackends = backends.length > 0 && !isFlat;
  const height = frame.height * (hasBackends ? 1 - SHARES.backends : 1);
  const [share, gap] = slots.length < MANY_SLOTS ? [SHARES.fewSlots, PADDING] : [SHARES.manySlots, 2];
  const [top, slotHeight] = isFlat ? [4, FLAT_SLOT_HEIGHT] : [TITLE_HEIGHT, height * share];
  const row = { x: PADDING, y: top, width: width - 2 * PADDING, height: slotHeight };
  const cells = columnsOf(row, slots.length, gap);
  const places = columnsOf({ x: 0, y: 0, width, height }, holders.length, 0);
  const culprit = culpritOf(state);
  const blamesBackends =
    hasBackends && culprit?.state === "silent" && backends.every(({ exclusion }) => exclusion !== "");
  const title = labClusterText[`pool.${state.of}`]({ range: state.range });
  const sources = holders.flatMap(({ isNeeded, address, isGood }, index) =>
    isNeeded && address ? { x: centerOf(places[index] ?? row).x, isGood } : [],
  );
  return (
    <>
      <rect width={width} height={top + slotHeight + PADDING} rx={10} fill="var(--sunken)" stroke={INK.edge} />
      {isFlat ? null : (
        <Text
          x={10}
          y={TITLE_HEIGHT / 2 + 1}
          text={[title, title.replace(/ · .*/, "")]}
          room={slots.every(({ isGood }) => isGood) ? width : width - FAULT_WIDTH - 8}
          anchor="start"
          font="bold"
        />
      )}
      {holders.map((holder, index) => (
        <Tint key={index} color={Number(holder.isSpare === true)}>
          <HolderFigure
            holder={holder}
            place={places[index] ?? row}
            cell={cells[slots.findIndex(({ address }) => address === holder.address)]}
            frame={frame}
            ring={holder === culprit && !blamesBackends ? ring : 0}
            isCulprit={holder === culprit}
          />
        </Tint>
      ))}
      {slots.map((slot, index) => (
        <Tint
          key={slot.address}
          color={Number(holders.some(({ address, isSpare }) => address === slot.address && isSpare))}
        >
          <SlotShape slot={slot} box={cells[index] ?? row} use={FIXED_ROLES[Math.min(index, 2)] ?? 0} />
        </Tint>
      ))}
      <FreeLabels slots={slots} cells={cells} />
      <FaultySlots cells={cells} frame={frame} />
      {hasBackends ? (
        <Backends
          box={{ x: 0, y: height, width, height: frame.height - height }}
          backends={backends}
          sources={sources}
          ring={blamesBackends ? ring : 0}
        />
      ) : null}
    </>
  );
}

function FaultySlots({
  cells,
  frame: { state, width, isFlat, ring },
}: {
  readonly cells: readonly Box[];
  readonly frame: Frame<State>;
}): ReactNode {
  const [slot] = state.slots.filter(({ isGood }) => !isGood);
  const faulty = cells.filter((_, index) => state.slots[index]?.isGood === false);
  const [first, last] = [faulty[0], faulty.at(-1)];
  if (slot === undefined || first === undefined || last === undefined) return null;
  const box = { x: first.x - 1, y: first.y - 3, width: last.x + last.width - first.x + 2, height: first.height + 6 };
  const label = { x: width - FAULT_WIDTH / 2 - 4, y: isFlat ? box.y + box.height + 8 : TITLE_HEIGHT / 2 - 1 };
  return (
    <>
      <Ring {...box} share={ring} />
      <Pill {...label} text={slotText(slot)} room={FAULT_WIDTH} ink={INK.bad} />
    </>
  );
}
