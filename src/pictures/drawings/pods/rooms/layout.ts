// The containers stand side by side in the Pod's frame, above its ports and its volume.
import type { Box } from "../../../views/geometry.ts";
import { offsetInRow } from "../../kit/layout/arrange.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import type { RoomsScene } from "./reader.ts";

export const HEIGHT = 256;
export const ROWS = { pod: 21, top: 46, title: 63, icon: 100, note: 133, bottom: 148, floor: 196 } as const;
/** The shares of a change between two scenes at which the new one takes over, and at which its wires have arrived. */
export const STEP = { middle: 0.5, connected: 0.7 } as const;
const POD = { margin: 2, padding: 6 };
const ROOM_GAP = { wide: 16, narrow: 6 };

interface RoomsLayout {
  readonly outline: Box;
  readonly middle: number;
  readonly roomWidth: number;
  readonly xOf: (container: string) => number;
}

/** What each part of the drawing gets. */
export interface RoomsFrame extends RoomsLayout {
  readonly first: RoomsScene;
  readonly before: RoomsScene;
  readonly scene: RoomsScene;
  /** The progress from `before` to `scene`, and that of the whole run. */
  readonly step: number;
  readonly share: number;
}

export function layOutRooms({ rooms }: RoomsScene, width: number): RoomsLayout {
  const middle = width / 2;
  const podWidth = width - 2 * POD.margin;
  const pitch = (podWidth - 2 * POD.padding) / rooms.length;
  const names = rooms.map(({ name }) => name);
  return {
    outline: { x: POD.margin, y: ROWS.pod, width: podWidth, height: HEIGHT - POD.margin - ROWS.pod },
    middle,
    roomWidth: pitch - (width < NARROW ? ROOM_GAP.narrow : ROOM_GAP.wide),
    xOf: (container) => middle + offsetInRow(names.indexOf(container), names.length, pitch),
  };
}
