// A new file appears at its writer, sinks into the volume, and rises to those that mount it read-only.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { Point } from "../../../views/geometry.ts";
import { offsetInRow } from "../../kit/layout/arrange.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { horizontal } from "../../kit/layout/lines.ts";
import { during } from "../../kit/layout/motion.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, leadingPart, Wire } from "../../kit/shapes/strokes.tsx";
import { type RoomsFrame, ROWS } from "./layout.ts";
import type { Room, RoomFile, RoomsScene } from "./reader.ts";

/** Shares of a change between two scenes. */
const TIMES = { written: 0.05, sinks: 0.15, stored: 0.5, rises: 0.6, risen: 0.95 };
/** The part of the run in which each file gets its check or cross. */
const VERDICT = [0.85, 0.9] as const;
const FILE = { pitchMax: 110, scale: 1.2, badgeX: 19, badgeY: ROWS.icon - 10 };
const VOLUME = { disk: { y: ROWS.floor - 5, scale: 1.2 }, file: { y: ROWS.floor + 3, scale: 0.85 }, labelY: 231 };
const VOLUME_PITCH = 116;

interface PlacedFile extends RoomFile {
  readonly x: number;
  /** Whether it appears in this change. */
  readonly isNew: boolean;
  /** Whether it was there at the start, and no longer is. */
  readonly isLost: boolean;
}

export function WatchedFiles({ room, ...frame }: RoomsFrame & { readonly room: Room }): ReactNode {
  const { step, share } = frame;
  return placeFiles(room, frame).map(({ x, name, exists, volume, isReadOnly, isNew, isLost }) => {
    const depth = isReadOnly ? 1 - during(step, TIMES.rises, TIMES.risen) : during(step, TIMES.sinks, TIMES.stored);
    const isMoving = isNew && volume !== undefined && depth > 0 && depth < 1;
    const copy = isMoving && leadingPart(wayToVolume({ x, y: ROWS.icon }, xOfVolume(volume, frame)), depth).at(-1);
    const appearsAt = isReadOnly ? TIMES.risen : TIMES.written;
    const isShown = isNew ? step >= appearsAt : exists;
    const ink = isShown && volume !== undefined ? INK.cable : undefined;
    return (
      <g key={name}>
        <Icon kind="file" x={x} y={ROWS.icon} scale={FILE.scale} look={isShown ? "solid" : "dashed"} ink={ink} />
        <Label x={x} y={ROWS.note} isStruck={isLost}>
          {name}
        </Label>
        {copy && <Icon kind="file" {...copy} ink={INK.cable} />}
        <ResultBadge x={x + FILE.badgeX} y={FILE.badgeY} isGood={exists} scale={during(share, ...VERDICT)} />
      </g>
    );
  });
}

/** The volumes that hold the watched files. */
export function Volumes(frame: RoomsFrame): ReactNode {
  return volumesOf(frame.scene).map((name) => <Volume key={name} {...frame} name={name} />);
}

function Volume({ name, ...frame }: RoomsFrame & { readonly name: string }): ReactNode {
  const { scene, step } = frame;
  const files = scene.rooms.flatMap((room) => placeFiles(room, frame)).filter(({ volume }) => volume === name);
  const volumeX = xOfVolume(name, frame);
  const holdsFile = files.some(({ exists, isNew }) => (isNew ? step >= TIMES.stored : exists));
  return (
    <g color={INK.cable}>
      {files.map(({ x }) => (
        <Wire key={x} points={wayToVolume({ x, y: ROWS.bottom }, volumeX)} width={4} />
      ))}
      <Icon kind="disk" x={volumeX} {...VOLUME.disk} look="outline" />
      {holdsFile && <Icon kind="file" x={volumeX} {...VOLUME.file} />}
      <Label x={volumeX} y={VOLUME.labelY}>
        {placesText.volume({ name })}
      </Label>
    </g>
  );
}

function volumesOf({ rooms }: RoomsScene): readonly string[] {
  return [...new Set(rooms.flatMap(({ files }) => files).flatMap(({ volume }) => volume ?? []))];
}

function xOfVolume(name: string, { scene, middle }: RoomsFrame): number {
  const names = volumesOf(scene);
  return middle + offsetInRow(names.indexOf(name), names.length, VOLUME_PITCH);
}

function placeFiles({ name, files }: Room, { first, before, roomWidth, xOf }: RoomsFrame): readonly PlacedFile[] {
  return files.map((file, index) => {
    const existsIn = ({ rooms }: RoomsScene): boolean =>
      rooms.find((room) => room.name === name)?.files[index]?.exists === true;
    const x = xOf(name) + offsetInRow(index, files.length, Math.min(FILE.pitchMax, roomWidth / 2));
    return { ...file, x, isNew: file.exists && !existsIn(before), isLost: !file.exists && existsIn(first) };
  });
}

function wayToVolume(from: Point, volumeX: number): readonly Point[] {
  return [from, ...horizontal(ROWS.floor, from.x, volumeX)];
}
