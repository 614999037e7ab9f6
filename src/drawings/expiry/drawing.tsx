// Each certificate is a bar over time, which ends at the expiry or runs on for another year.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, centerOf } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Glyph } from "../kit/glyph.tsx";
import { Icon } from "../kit/icons.tsx";
import { Ring } from "../kit/marks.tsx";
import { Pill } from "../kit/parts.tsx";
import { grown, rowsOf } from "../kit/seats.ts";
import { Badge, Laptop } from "../kit/shapes.tsx";
import { type Frame, sentence, Stage } from "../kit/stage.tsx";
import { INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Film } from "../reading/film.ts";
import type { Expiry as State, Holder } from "./reader.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return (
    <Stage
      {...props}
      describe={(state) => linesOf(state).map(({ name, text }) => sentence(name, text))}
      Scene={Scene}
    />
  );
}

interface Line extends Pick<Holder, "holds" | "isGood"> {
  readonly icon: Holder["name"] | "file";
  readonly name: string;
  readonly text: string;
}

function nameOf({ name }: Holder): string {
  if (name === "etcd" || name === "kubectl") return name;
  return name === "kube-apiserver" ? labClusterText.apiServer() : labClusterText[name]();
}

function linesOf({ files, renewedFiles, holders }: State): readonly Line[] {
  const isGood = renewedFiles === files;
  const text = labClusterText.renewedFiles({ count: renewedFiles, total: files });
  return [
    { icon: "file", name: labClusterText.files(), holds: isGood ? "new" : "old", isGood, text },
    ...holders.map((holder) => ({
      ...holder,
      icon: holder.name,
      name: nameOf(holder),
      text:
        holder.name === "kubectl" && !holder.isGood && isGood
          ? labClusterText.oldKubeconfig()
          : labClusterText[`holds.${holder.holds}`](),
    })),
  ];
}

const AXIS_HEIGHT = 26;
const SHARES = { names: 0.36, expiry: 0.52 };

function Scene({ state, width, height, isFlat, travel, ring }: Frame<State>): ReactNode {
  const lines = linesOf(state);
  const top = isFlat ? 14 : AXIS_HEIGHT;
  const rows = rowsOf({ x: 0, y: top, width, height: height - top }, lines.length, isFlat ? 1 : 6);
  const [left, expiry] = [width * SHARES.names, width * SHARES.expiry];
  const culprit = lines.find(({ isGood }) => !isGood);
  const [files] = rows;
  return (
    <>
      {files && <rect {...files} rx={8} fill="var(--sunken)" stroke="var(--line)" />}
      <Text x={left} y={top / 2 - 3} text={labClusterText.now()} room={60} anchor="start" ink={INK.quiet} />
      <Text x={width} y={top / 2 - 3} text={labClusterText.nextYear()} room={100} anchor="end" ink={INK.quiet} />
      <path d={`M${expiry} ${top - 6}V${height}`} stroke={INK.plain} strokeWidth={1.5} strokeDasharray="2 5" />
      {lines.map((line, index) => {
        const row = rows[index];
        return (
          row && (
            <Bar
              key={line.icon}
              line={line}
              row={row}
              left={left}
              expiry={expiry}
              travel={travel}
              ring={line.holds === culprit?.holds && (line === culprit || line.holds === "crashed") ? ring : 0}
            />
          )
        );
      })}
      <Pill x={expiry} y={top / 2 - 3} text={state.time} room={70} font="bold" ink={INK.plain} />
    </>
  );
}

interface BarProps {
  readonly line: Line;
  readonly row: Box;
  readonly left: number;
  readonly expiry: number;
  readonly travel: number;
  readonly ring: number;
}

const TIP = 10;

function Bar({ line: { icon, name, holds, text, isGood }, row, left, expiry, travel, ring }: BarProps): ReactNode {
  const { y } = centerOf(row);
  const half = Math.min(13, row.height / 2 - 1);
  const point = { x: 6 + half, y };
  const end = left + (row.width - 4 - TIP - left) * travel;
  const isNew = holds === "new";
  const arrow = `M${left} ${y - half}H${end}l${TIP} ${half}l${-TIP} ${half}H${left}Z`;
  const after = {
    x: expiry + (isGood ? 10 : half + 6),
    y,
    room: row.width - expiry - half - 10,
    anchor: "start",
  } as const;
  return (
    <>
      <Ring {...grown(row, 2, 1)} share={ring} />
      {icon === "file" ? <Icon kind="file" {...point} scale={half / 14} look="outline" /> : null}
      {icon === "kubectl" ? <Laptop {...point} scale={half / 21} /> : null}
      {icon === "file" || icon === "kubectl" ? null : <Glyph name={icon} {...point} scale={half / 8.5} />}
      <Text
        x={2 * half + 13}
        y={y}
        text={[name, name.replace(/ .*/, "")]}
        room={left - 2 * half - 10}
        anchor="start"
        font="bold"
      />
      {isNew ? <path d={arrow} fill={INK.good} /> : null}
      {holds === "unknown" ? <path d={arrow} fill="none" stroke={INK.edge} strokeDasharray="4 5" /> : null}
      {isGood ? null : (
        <>
          <rect x={left} y={y - half} width={Math.min(end, expiry) - left} height={2 * half} fill="var(--wait-line)" />
          <Badge kind="cross" x={expiry} y={y} scale={end < expiry ? 0 : half / 11} />
        </>
      )}
      {holds === "unknown" || half < 10 ? null : (
        <Text
          x={(left + expiry) / 2 - 4}
          y={y}
          text={isNew ? labClusterText.newCertificate() : labClusterText.oldCertificate()}
          room={expiry - left - 12}
          font="bold"
          ink={isNew ? INK.paper : INK.plain}
        />
      )}
      {travel < 1 ? null : (
        <Text
          {...after}
          text={text}
          ink={{ new: INK.paper, unknown: INK.quiet, old: INK.bad, crashed: INK.bad }[holds]}
        />
      )}
    </>
  );
}
