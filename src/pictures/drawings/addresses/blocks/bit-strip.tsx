import type { ReactNode } from "react";
import { Grip, Knob, knobWidth } from "../../kit/controls/grip.tsx";
import type { Slider } from "../../kit/controls/slider.ts";
import "./blocks.css";

export const ADDRESS_BITS = 32;
const OCTET_BITS = 8;
/** The first two octets never change, so they are one cell, which is as wide as a few bits. */
const FIXED = { bits: 16, widthInBits: 4, gap: 3 };
const SHOWN_BITS = ADDRESS_BITS - FIXED.bits;
const CELL = { y: 26, height: 28, rx: 2 };
const CELL_GAP = 0.6;
const ROWS = { text: 45, knob: 69 };

function bitWidthIn(width: number): number {
  return width / (FIXED.widthInBits + SHOWN_BITS);
}

/** The left edge of a bit. */
export function bitX(bit: number, width: number): number {
  const position = bit < FIXED.bits ? (bit / FIXED.bits) * FIXED.widthInBits : FIXED.widthInBits + bit - FIXED.bits;
  return position * bitWidthIn(width);
}

interface AddressPart {
  /** Its decimal form, and its bits. */
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export function splitAddress(address: number): Readonly<Record<"fixed" | "third" | "fourth", AddressPart>> {
  const octet = (index: number): AddressPart => {
    const to = (index + 1) * OCTET_BITS;
    return { text: String((address >>> (ADDRESS_BITS - to)) % 2 ** OCTET_BITS), from: to - OCTET_BITS, to };
  };
  const fixed = { text: `${octet(0).text}.${octet(1).text}`, from: 0, to: FIXED.bits };
  return { fixed, third: octet(2), fourth: octet(3) };
}

interface StripProps {
  readonly address: number;
  readonly width: number;
  /** What stands for the first two octets. */
  readonly fixedText: string;
  readonly colorOf: (bit: number) => string | undefined;
}

/** An address, with its last two octets as bits. */
export function BitStrip({ address, width, fixedText, colorOf }: StripProps): ReactNode {
  const fixedWidth = bitX(FIXED.bits, width);
  const cellWidth = bitWidthIn(width) - CELL_GAP;
  const bits = Array.from({ length: SHOWN_BITS }, (_, index) => FIXED.bits + index);
  return (
    <g className="drawing-code">
      <rect className="blocks-tint" {...CELL} width={fixedWidth - FIXED.gap} />
      <text className="sheet-label" x={fixedWidth / 2} y={ROWS.text}>
        {fixedText}
      </text>
      {bits.map((bit) => (
        <g key={bit} data-color={colorOf(bit)}>
          <rect className="blocks-tint" {...CELL} x={bitX(bit, width)} width={cellWidth} />
          <text className="sheet-label" x={bitX(bit, width) + cellWidth / 2} y={ROWS.text}>
            {(address >>> (ADDRESS_BITS - 1 - bit)) & 1}
          </text>
        </g>
      ))}
    </g>
  );
}

interface DividerProps {
  /** Undefined where the prefix is fixed. */
  readonly slider: Slider | undefined;
  readonly width: number;
  /** The share of the knob that is to the left of the divider. */
  readonly align: number;
}

/** The end of a prefix. It belongs in the sheet's `controls`. */
export function Divider({ slider, width, align }: DividerProps): ReactNode {
  if (slider === undefined) return null;
  const bitAt = (x: number): number => ADDRESS_BITS - (width - x) / bitWidthIn(width);
  return (
    <Grip slider={slider} axis="x" x={bitX(slider.value, width)} y={ROWS.knob} valueAt={bitAt}>
      <path d={`M0 0V${CELL.y - ROWS.knob}`} stroke="var(--act)" strokeWidth={3} />
      <Knob x={-align * knobWidth(slider.text)} y={0} axis="x" text={slider.text} />
    </Grip>
  );
}
