// The same paths in both containers. The one from which the shop sells either ends at the wall, or leads through it.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { during, mix } from "../../kit/layout/motion.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Cable, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { NameTag } from "./buttons.tsx";
import { Goods } from "./goods.tsx";
import { DELIVERY, directoryY, type PartProps } from "./layout.ts";
import type { Directory } from "./model.ts";
import { BELT } from "./shelves.tsx";

/** From the wall's middle to a loaf, and to the outer edge of that loaf. */
const LOAF = { distance: 48, edge: 68 };

export function Directories(props: PartProps): ReactNode {
  return props.data.memory?.directories.map((directory, index) => (
    <Row key={directory.path} {...props} directory={directory} y={directoryY(props.stage, index)} />
  ));
}

function Row(props: PartProps & { readonly directory: Directory; readonly y: number }): ReactNode {
  const { data, stage, share, handles, directory, y } = props;
  const { middle, heads, room } = stage;
  const { path, quality } = directory;
  const isChosen = data.memory?.directory === path;
  const width = heads.baker.x + room / 2 - middle - LOAF.edge;
  const shift = LOAF.edge + width / 2;
  const moved = during(share, 0, DELIVERY);
  const loaf = { good: "bread", y, scale: 0.8 } as const;
  const shelfX = middle - LOAF.distance;
  const ovenX = middle + LOAF.distance;
  return (
    <>
      {isChosen ? <Way {...props} /> : null}
      {data.shop.pod === undefined ? null : (
        <>
          <NameTag x={middle - shift} y={y} kind="Directory" name={path} handles={handles} />
          {isChosen ? <Goods {...loaf} x={shelfX} quality="missing" /> : null}
        </>
      )}
      {data.baker.pod === undefined ? null : (
        <>
          <Text x={middle + shift} y={y} text={path} font="bold" room={width} />
          <Goods {...loaf} x={ovenX} quality={quality} />
        </>
      )}
      {isChosen && data.bread?.shop.quality === "fresh" ? (
        <Goods {...loaf} x={mix(ovenX, shelfX, moved)} quality={quality} />
      ) : null}
    </>
  );
}

function Way({ data, stage, directory, y }: Parameters<typeof Row>[0]): ReactNode {
  const { middle, floor } = stage;
  const { hasNodeMemory } = data.shop;
  const ends = [-LOAF.distance, LOAF.distance].map((shift) => ({ x: middle + shift, y }));
  if (!directory.isShared)
    return (
      <>
        <Wire points={ends} ink={INK.bad} isDashed />
        <ResultBadge x={middle} y={y} isGood={false} />
      </>
    );
  const isMemory = directory.path === "/dev/shm";
  return (
    <g color={hasNodeMemory ? INK.bad : INK.cable}>
      <Cable points={ends} ink={BELT} width={30} />
      <Icon kind={isMemory ? "memory" : "disk"} x={middle} y={y} scale={0.85} />
      {isMemory ? (
        <Label x={middle} y={floor + 11} font="bold">
          {bakeryText[hasNodeMemory ? "nodeMemory" : "memory"]()}
        </Label>
      ) : null}
    </g>
  );
}
