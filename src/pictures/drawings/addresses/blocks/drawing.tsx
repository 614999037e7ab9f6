// One Pod's address as bits, the cluster's addresses as cells, and the nodes that take blocks of them.
import type { ReactNode } from "react";
import { blocksText } from "../../../text/blocks.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { sliderOf } from "../../kit/controls/slider.ts";
import { ADDRESS_BITS, BitStrip, bitX, Divider, splitAddress } from "./bit-strip.tsx";
import type { BlocksPicture } from "./blocks.ts";
import { FIRST_POD_OFFSET, Pool, podsAt } from "./pool.tsx";

const HEIGHT = 424;
/** The strip of bits is moved down by this much, to make room for the large address. */
const STRIP_DROP = 12;
const ROWS = { address: 24, bracket: 35, part: 113, count: 129 } as const;
const ADDRESS_SIZE = { wide: 24, narrow: 17 } as const;
const BRACKET = { insetLeft: 2, insetRight: 3, height: 4 };
/** In bits. The first dot keeps clear of the long number before it. */
const FIRST_DOT_SHIFT = 0.2;
/** The two knobs point away from each other, so that the dividers can meet. */
const KNOB_ALIGN = { prefix: 0.97, mask: 0.03 };
/** The shares of the run in which the nodes take their turns. */
const TURNS = [0.04, 0.92] as const;

/** Each node takes a block out of the cluster's addresses, and its Pods take addresses from that. */
export function Drawing(props: DrawingProps<BlocksPicture>): ReactNode {
  const { data, share } = props;
  const turn = progress(share, ...TURNS) * data.nodes.length;
  const address = latestAddress(data, turn);
  const fixedText = blocksText.bits({ count: splitAddress(address).fixed.to });
  const colorOf = (bit: number): string | undefined => {
    if (bit < data.cluster.prefixLength) return undefined;
    return bit < data.nodeMask ? "teal" : "blue";
  };
  const dividers = (width: number): ReactNode => (
    <g transform={`translate(0 ${STRIP_DROP})`}>
      <Divider slider={sliderOf(props, "prefix")} width={width} align={KNOB_ALIGN.prefix} />
      <Divider slider={sliderOf(props, "mask")} width={width} align={KNOB_ALIGN.mask} />
    </g>
  );
  return (
    <Sheet isMuted height={HEIGHT} controls={dividers}>
      {(width) => (
        <>
          <Octets address={address} width={width} />
          <g transform={`translate(0 ${STRIP_DROP})`}>
            <BitStrip address={address} width={width} colorOf={colorOf} fixedText={fixedText} />
          </g>
          <Parts data={data} width={width} />
          <Pool data={data} width={width} turn={turn} />
        </>
      )}
    </Sheet>
  );
}

/** The address that was given out last. */
function latestAddress(data: BlocksPicture, turn: number): number {
  const addresses = data.nodes.flatMap(({ block }, index) => {
    const count = podsAt(data, index, turn);
    return block === undefined || count === 0 ? [] : [block.first + FIRST_POD_OFFSET + count - 1];
  });
  return addresses.at(-1) ?? data.cluster.first + FIRST_POD_OFFSET;
}

/** Each number stands above its bits. */
function Octets({ address, width }: Readonly<Record<"address" | "width", number>>): ReactNode {
  const { fixed, third, fourth } = splitAddress(address);
  const parts = [fixed, third, fourth];
  const pieces = [
    ...parts.map(({ text, from, to }) => ({ bit: (from + to) / 2, text })),
    { bit: third.from + FIRST_DOT_SHIFT, text: "." },
    { bit: fourth.from, text: "." },
  ].toSorted((one, other) => one.bit - other.bit);
  const brackets = parts.map(({ from, to }) => {
    const left = bitX(from, width) + BRACKET.insetLeft;
    const right = bitX(to, width) - BRACKET.insetRight;
    return `M${left} ${ROWS.bracket}v${-BRACKET.height}H${right}v${BRACKET.height}`;
  });
  return (
    <g className="sheet-ink" fontSize={width < NARROW ? ADDRESS_SIZE.narrow : ADDRESS_SIZE.wide}>
      {brackets.map((path) => (
        <path key={path} d={path} stroke="var(--edge)" />
      ))}
      {pieces.map(({ bit, text }) => (
        <text key={bit} className="sheet-label drawing-code" x={bitX(bit, width)} y={ROWS.address}>
          {text}
        </text>
      ))}
    </g>
  );
}

/** What each group of bits says, and how many of those it can tell apart. */
function Parts({ data, width }: { readonly data: BlocksPicture; readonly width: number }): ReactNode {
  const { cluster, nodeMask, podsPerNode } = data;
  const nodeBits = nodeMask - cluster.prefixLength;
  const parts = [
    { x: 0, anchor: "start", name: blocksText.clusterBits({ count: cluster.prefixLength }), count: cluster.cidr },
    {
      x: width / 2,
      anchor: "middle",
      color: "teal",
      name: blocksText.nodeBits({ count: nodeBits }),
      count: blocksText.blocks({ count: 2 ** nodeBits }),
    },
    {
      x: width,
      anchor: "end",
      color: "blue",
      name: blocksText.podBits({ count: ADDRESS_BITS - nodeMask }),
      count: blocksText.podsEach({ count: podsPerNode }),
    },
  ] as const;
  return parts.map((part) => (
    <g key={part.anchor} textAnchor={part.anchor} data-color={"color" in part ? part.color : undefined}>
      <text className="sheet-label" x={part.x} y={ROWS.part}>
        {part.name}
      </text>
      <text x={part.x} y={ROWS.count}>
        {part.count}
      </text>
    </g>
  ));
}
