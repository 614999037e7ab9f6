// The file that each container has, and the volume that takes it from one to the other.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { placesText } from "../../../text/places.ts";
import { during } from "../../kit/layout/motion.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Cable, INK, Label, leadingPart, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { File } from "./file.tsx";
import { DELIVERY, type BakeryPartProps } from "./layout.ts";
import { type Bakery, type Bread, type ContainerName, CONTAINER_NAMES, type Quality, type ShelfFile } from "./model.ts";

export const BELT = "color-mix(in srgb, var(--sheet-teal) 30%, var(--surface))";

/** From the gap between two Pods to the volume of the second. */
const OWN_DISK_SHIFT = 42;
/** The share of the run at which a watched file is written, and so appears at every path that leads to it. */
const WRITTEN = 0.2;

export function Shelves(props: BakeryPartProps): ReactNode {
  const { data, stage, share } = props;
  const y = stage.shelfY;
  return CONTAINER_NAMES.flatMap((side) =>
    (data[side].pod === undefined ? [] : filesOf(data, side)).map((file, index, { length }) => {
      const x = fileX(props, side, index);
      const isShop = side === "shop";
      const quality = share < appearanceOf(data, side) ? "missing" : file.quality;
      const caption = { x, y: y + 24, room: stage.room / length, isStruck: file.isLost === true };
      return (
        <g key={side + index}>
          <File x={x} y={y} quality={quality} />
          {length > 1 || quality === "missing" ? null : (
            <Label x={x + (isShop ? -22 : 22)} y={y} anchor={isShop ? "end" : "start"} font="code">
              {file.content}
            </Label>
          )}
          <Text {...caption} text={file.captions} font="code" ink={caption.isStruck ? INK.bad : undefined} />
        </g>
      );
    }),
  );
}

function appearanceOf({ files }: Bakery, side: ContainerName): number {
  if (files) return WRITTEN;
  return side === "shop" ? DELIVERY : 0;
}

/** A container's first file is the nearest to the other container. */
function fileX({ data, stage: { heads, room } }: BakeryPartProps, side: ContainerName, index: number): number {
  const count = Math.max(1, filesOf(data, side).length);
  return heads[side].x + (((count - 1) / 2 - index) * (side === "shop" ? room : -room)) / count;
}

function filesOf({ files, bread, signal, orders }: Bakery, side: ContainerName): readonly ShelfFile[] {
  if (files) return files[side];
  if (bread) {
    const { quality, directory } = bread[side];
    return [{ quality, content: signal ? "" : quality, captions: [`${directory}/bread`] }];
  }
  if (signal === undefined || side === "baker" || orders.length === 0) return [];
  return orders.every(({ quality }) => quality === "fresh")
    ? [{ quality: "fresh", content: "", captions: [bakeryText.newMenu()] }]
    : [{ quality: "missing", content: "", captions: [bakeryText.oldMenu()] }];
}

/** Where the shop mounts the volume, if it does not look for the file there. */
export function strayPathOf({ bread }: Bakery): string | undefined {
  return bread?.shop.quality === "missing" && bread.mountPath !== bread.shop.directory ? bread.mountPath : undefined;
}

export function Volume(props: BakeryPartProps): ReactNode {
  const { bread, hasGoals } = props.data;
  if (bread === undefined) return null;
  if (bread.volume !== undefined || bread.isMemory === true) return <Belt {...props} bread={bread} />;
  return hasGoals ? null : <Gap {...props} />;
}

function Belt(props: BakeryPartProps & { readonly bread: Bread }): ReactNode {
  const { data, stage, share, bread } = props;
  const { mountPath, isMemory = false } = bread;
  const { middle, shelfY: y, room, floor, pods } = stage;
  const quality = storedQualityOf(bread);
  const disk = { x: pods.length === 1 ? middle : middle + OWN_DISK_SHIFT, y };
  const isStray = strayPathOf(data) !== undefined;
  const end = { x: isStray ? middle - 44 : fileX(props, "shop", 0), y };
  const way = [{ x: fileX(props, "baker", 0), y }, disk, ...(mountPath !== undefined || isMemory ? [end] : [])];
  const moved = data.files ? 1 : during(share, 0, DELIVERY);
  const isEmpty = isMemory || share < appearanceOf(data, "baker");
  const file = moved === 1 ? { ...disk, y: y + 6 } : (leadingPart(way, moved).at(-1) ?? disk);
  return (
    <g color={INK.cable}>
      <Cable points={way} ink={BELT} width={32} />
      <Icon kind={isMemory ? "memory" : "disk"} {...disk} look="outline" scale={pods.length === 1 ? 0.95 : 0.75} />
      {isStray && moved === 1 ? <File {...end} quality={quality} scale={0.8} /> : null}
      {isEmpty ? null : <File {...file} quality={quality} scale={0.8} />}
      {data.show.includes("ports") ? null : (
        <Text x={middle} y={floor + 13} text={captionOf(bread)} font="bold" room={1.5 * room} />
      )}
    </g>
  );
}

function storedQualityOf({ shop, baker }: Bread): Quality {
  return baker.quality === "missing" ? shop.quality : baker.quality;
}

function captionOf({ volume: name, isEmptyDir }: Bread): string {
  if (name === undefined) return bakeryText.memory();
  return isEmptyDir ? bakeryText.emptyDir({ name }) : placesText.volume({ name });
}

/** Nothing connects the two files, so the way of the baker's ends at its container's edge. */
function Gap(props: BakeryPartProps): ReactNode {
  const { middle, shelfY: y } = props.stage;
  const moved = during(props.share, WRITTEN, DELIVERY);
  const way = [fileX(props, "baker", 0), middle].map((x) => ({ x, y }));
  return (
    <>
      <Wire points={way} share={moved} ink={INK.bad} isDashed />
      {moved === 1 ? <ResultBadge x={middle} y={y} isGood={false} /> : null}
    </>
  );
}
