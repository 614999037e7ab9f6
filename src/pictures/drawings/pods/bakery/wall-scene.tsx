// Containers stand in a row, and the handle moves the edge of the first Pod past them. Each of the others has a Pod of its
// own. The first Pod has just been replaced.
import type { ReactNode } from "react";
import { dividersText } from "../../../text/dividers.ts";
import { placesText } from "../../../text/places.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { GoodStop } from "../../kit/canvas/good-stop.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { Face } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Cable, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { File } from "./file.tsx";
import type { Bakery, RowContainer, ShelfFile } from "./model.ts";
import { PodFrame, titlePlaceOf } from "./pod-frame.tsx";
import { BELT } from "./shelves.tsx";

const ROWS = {
  customer: 20,
  pod: 52,
  top: 78,
  name: 93,
  process: 126,
  note: 158,
  file: 193,
  caption: 219,
  floor: 232,
  podEnd: 240,
  rail: 288,
  goodStop: 323,
};
/** `right` leaves room for the knob at its last stop. */
const WIDE = { right: 48, podGap: 7, inset: 16 };
const PHONE = { right: 38, podGap: 2.5, inset: 6 };
const CUSTOMER = { x: 18, radius: 15, textX: 40, verdictX: 92 };

export function WallScene(props: HandleProps<Bakery>): ReactNode {
  const { data, size, handle } = props;
  const { row = [], visit } = data;
  const sizes = size.width < NARROW ? PHONE : WIDE;
  const pitch = (size.width - sizes.right) / row.length;
  const xOf = (count: number): number => count * pitch;
  const pods = [...Map.groupBy(row, ({ pod }) => pod).values()];
  const verdictX = Math.max(CUSTOMER.verdictX, xOf(1));
  const isShared = row[0]?.pod === row[1]?.pod;
  const passage = [xOf(1.5), xOf(isShared ? 0.5 : 1)].map((x) => ({ x, y: ROWS.file }));
  return (
    <HandleSheet {...props} rail={{ y: ROWS.rail, xOf, text: "Pod", stemTo: ROWS.pod }}>
      {pods.map((containers) => {
        const first = row.findIndex((one) => containers.includes(one));
        const isNew = containers.some(({ isReplaced }) => isReplaced);
        return (
          <Frame
            key={first}
            from={xOf(first) + sizes.podGap}
            to={xOf(first + containers.length) - sizes.podGap}
            isNew={isNew}
          />
        );
      })}
      {row.map((container, index) => (
        <Container key={container.name} container={container} x={xOf(index + 0.5)} width={pitch - 2 * sizes.inset} />
      ))}
      {isShared ? <Cable points={passage} ink={BELT} width={32} /> : <Wire points={passage} ink={INK.bad} isDashed />}
      {isShared && <Icon kind="disk" x={xOf(1)} y={ROWS.file} look="outline" ink={INK.cable} scale={0.7} />}
      {row.map(({ name, file }, index) => file && <WatchedFile key={name} file={file} x={xOf(index + 0.5)} />)}
      <GoodStop handle={handle} xOf={xOf} y={ROWS.goodStop} width={size.width} />
      {visit && <Customer {...visit} />}
      <HandleVerdict handle={handle} x={verdictX} y={ROWS.customer} room={size.width - verdictX} />
    </HandleSheet>
  );
}

function Frame({ from, to, isNew }: Readonly<Record<"from" | "to", number>> & { readonly isNew: boolean }): ReactNode {
  const box = { x: from, y: ROWS.pod, width: to - from, height: ROWS.podEnd - ROWS.pod };
  const title = titlePlaceOf(box);
  const fits = title.x + widthOf(placesText.newPod(), "bold") < to;
  return (
    <>
      <PodFrame {...box} />
      <Label {...title} font="bold">
        {isNew && fits ? placesText.newPod() : "Pod"}
      </Label>
    </>
  );
}

interface ContainerProps {
  readonly container: RowContainer;
  /** Its middle. */
  readonly x: number;
  readonly width: number;
}

function Container({ container: { name, isReplaced }, x, width }: ContainerProps): ReactNode {
  const box = { x: x - width / 2, y: ROWS.top, width, height: ROWS.floor - ROWS.top };
  return (
    <Named name={name}>
      <rect className="sheet-tint" {...box} rx={8} stroke="currentColor" strokeOpacity={0.4} />
      <Label x={x} y={ROWS.name} font="bold" room={width}>
        {name}
      </Label>
      <Icon kind="process" x={x} y={ROWS.process} scale={1.15} />
      <Label x={x} y={ROWS.note} ink={isReplaced ? INK.wait : INK.quiet} room={width}>
        {isReplaced ? dividersText.replaced() : dividersText.untouched()}
      </Label>
    </Named>
  );
}

function WatchedFile({ file, x }: { readonly file: ShelfFile; readonly x: number }): ReactNode {
  const { quality, captions, isLost = false } = file;
  const isMissing = quality === "missing";
  return (
    <>
      <File x={x} y={ROWS.file} quality={quality} />
      {isMissing && <ResultBadge x={x + 14} y={ROWS.file + 6} isGood={false} />}
      <Label x={x} y={ROWS.caption} font="code" ink={isMissing ? INK.bad : INK.plain} isStruck={isLost}>
        {captions[0]?.split("/").at(-1)}
      </Label>
    </>
  );
}

/** The response of the first container. Of a status, only the number fits. */
function Customer({ hasPassed, text }: NonNullable<Bakery["visit"]>): ReactNode {
  return (
    <>
      <Face x={CUSTOMER.x} y={ROWS.customer} radius={CUSTOMER.radius} mood={hasPassed ? "happy" : "angry"} />
      <Label x={CUSTOMER.textX} y={ROWS.customer} anchor="start" font="bold" ink={hasPassed ? INK.good : INK.bad}>
        {text.split(" ")[0]}
      </Label>
    </>
  );
}
