import type { ReactNode } from "react";
import { blocksText } from "../../../text/blocks.ts";
import { ADDRESS_BITS, BitStrip, bitX, Divider, splitAddress } from "../blocks/bit-strip.tsx";
import type { BlocksPicture } from "../blocks/blocks.ts";
import type { DrawingProps } from "../../contract.ts";
import { progress } from "../../kit/layout/motion.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { sliderOf } from "../../kit/controls/slider.ts";

/** The shares of the run in which the addresses are counted. */
const COUNTING = [0.05, 0.9] as const;
const HEIGHT = 222;
/** The value of an octet stands this many bits after its start. */
const OCTETS = { y: 19, thirdIndent: 2, fourthIndent: 4 };
const TICK = { inset: 1, top: 10, length: 13 };
const BIT_COUNTS = { y: 73, knobRoom: 38 };
const GRID = { top: 92, rows: 8, columns: 32, pitch: 13, gap: 2 };
const COUNTER = { y: 215, width: 104, fontSize: 15 };

/** The free bits of the first node's block count through its addresses, which double with each bit. */
export function Drawing(props: DrawingProps<BlocksPicture>): ReactNode {
  const { data, share } = props;
  const block = data.nodes[0]?.block;
  if (block === undefined) return null;
  const freeBits = ADDRESS_BITS - block.prefixLength;
  const count = Math.round(2 ** (freeBits * progress(share, ...COUNTING)));
  const address = block.first + count - 1;
  const divider = (width: number): ReactNode => <Divider slider={sliderOf(props, "mask")} width={width} />;
  return (
    <Sheet isMuted height={HEIGHT} controls={divider}>
      {(width) => (
        <>
          <Octets address={address} width={width} />
          <BitStrip
            address={address}
            fixedText={`${splitAddress(address).fixed.text}.`}
            width={width}
            colorOf={(bit) => (bit < block.prefixLength ? undefined : "blue")}
          />
          <text x={bitX(block.prefixLength, width) - BIT_COUNTS.knobRoom} y={BIT_COUNTS.y} textAnchor="end">
            {blocksText.fixed({ count: block.prefixLength })}
          </text>
          <g data-color="blue">
            <text className="sheet-label" x={width} y={BIT_COUNTS.y} textAnchor="end">
              {blocksText.free({ count: freeBits })}
            </text>
            <Addresses count={count} blockSize={block.size} width={width} />
          </g>
        </>
      )}
    </Sheet>
  );
}

/** The line above the strip of bits. */
function Octets({ address, width }: Readonly<Record<"address" | "width", number>>): ReactNode {
  const { fixed, third, fourth } = splitAddress(address);
  const octets = [
    { ...third, indent: OCTETS.thirdIndent },
    { ...fourth, indent: OCTETS.fourthIndent },
  ];
  return (
    <g className="drawing-code">
      <text x={bitX(fixed.to, width) / 2} y={OCTETS.y}>
        {blocksText.bits({ count: fixed.to })}
      </text>
      {octets.map(({ text, from, indent }) => (
        <g key={from}>
          <path d={`M${bitX(from, width) + TICK.inset} ${TICK.top}v${TICK.length}`} stroke="var(--edge)" />
          <text x={bitX(from + indent, width)} y={OCTETS.y}>
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}

/** A cell for each address of a /24. They fill up column by column. */
function Addresses({ count, blockSize, width }: Readonly<Record<"count" | "blockSize" | "width", number>>): ReactNode {
  const { top, rows, columns, pitch, gap } = GRID;
  const counterX = Math.max(COUNTER.width, (width * count) / (rows * columns));
  return (
    <>
      {Array.from({ length: rows * columns }, (_, index) => (
        <rect
          key={index}
          className={index < count ? "sheet-solid" : undefined}
          fill={index < blockSize ? "var(--line)" : "var(--sunken)"}
          x={(Math.floor(index / rows) * width) / columns}
          y={top + (index % rows) * pitch}
          width={width / columns - gap}
          height={pitch - gap}
          rx={2}
        />
      ))}
      <text className="sheet-label" x={counterX} y={COUNTER.y} fontSize={COUNTER.fontSize} textAnchor="end">
        {blocksText.addresses({ count })}
      </text>
    </>
  );
}
