import type { PointerEvent, ReactNode } from "react";
import { blocksText } from "../../text/blocks.ts";
import { clamp } from "../geometry.ts";
import type { PictureProps } from "../explorable/picture-props.ts";
import { textWidth } from "../text-fit.ts";
import "./blocks.css";

const TOP = 26;
const HEIGHT = 28;

/** The left edge of a bit. The first two octets never change, so their bits are not drawn. */
export function bitX(bit: number, width: number): number {
  return (width * (Math.min(bit, 16) * 0.25 + Math.max(0, bit - 16))) / 20;
}

interface StripProps {
  readonly address: number;
  readonly width: number;
  readonly colorOf: (bit: number) => string | undefined;
}

/** An address, with its last two octets as bits below their values. */
export function BitStrip({ address, width, colorOf }: StripProps): ReactNode {
  return (
    <g className="drawing-code">
      <rect className="blocks-tint" y={TOP} width={bitX(16, width) - 3} height={HEIGHT} rx={2} />
      <text
        className="sheet-label"
        x={bitX(8, width)}
        y={TOP + 19}
      >{`${address >>> 24}.${(address >>> 16) & 255}.`}</text>
      <text x={bitX(8, width)} y={TOP - 7}>
        {blocksText.bits({ count: 16 })}
      </text>
      {[16, 24].map((bit) => (
        <g key={bit}>
          <path d={`M${bitX(bit, width) + 1} ${TOP - 16}v13`} stroke="var(--edge)" />
          <text x={bitX(bit + (bit === 24 ? 4 : 2), width)} y={TOP - 7}>
            {(address >>> (24 - bit)) & 255}
          </text>
        </g>
      ))}
      {Array.from({ length: 16 }, (_, index) => 16 + index).map((bit) => (
        <g key={bit} data-color={colorOf(bit)}>
          <rect
            className="blocks-tint"
            x={bitX(bit, width)}
            y={TOP}
            width={bitX(bit + 1, width) - bitX(bit, width) - 0.6}
            height={HEIGHT}
            rx={2}
          />
          <text className="sheet-label" x={bitX(bit + 0.5, width) - 0.3} y={TOP + 19}>
            {(address >>> (31 - bit)) & 1}
          </text>
        </g>
      ))}
    </g>
  );
}

interface PartsProps {
  readonly width: number;
  /** Consecutive groups of bits. The first of a part's wordings that fits is written on it. */
  readonly parts: readonly { readonly end: number; readonly color?: string; readonly wordings: readonly string[] }[];
}

/** An address whose bits are only notches, and whose parts are named. */
export function AddressParts({ parts, width }: PartsProps): ReactNode {
  return parts.map(({ end, color, wordings }, index) => {
    const begin = parts[index - 1]?.end ?? 0;
    const left = bitX(begin, width);
    const room = bitX(end, width) - left;
    const notches = Array.from({ length: end - begin }, (_, bit) => `M${bitX(begin + bit, width)} ${TOP + HEIGHT}v-5`);
    return (
      <g key={index} data-color={color}>
        <rect className="blocks-tint" x={left} y={TOP} width={room} height={HEIGHT} rx={2} />
        <path d={notches.slice(1).join("")} stroke="var(--name-color)" />
        <text className="sheet-label" x={left + room / 2} y={TOP + 17}>
          {wordings.find((text) => textWidth(text, "bold") <= room)}
        </text>
      </g>
    );
  });
}

interface DividerProps extends Pick<PictureProps<unknown>, "onSet" | "controls" | "settings"> {
  /** The slider that dragging sets. */
  readonly control: string;
  readonly bit: number;
  readonly width: number;
  readonly isAbove?: boolean;
}

/** The end of a prefix. */
export function Divider({ control, bit, width, isAbove = false, onSet, controls, settings }: DividerProps): ReactNode {
  const shown = Number(settings?.[control] ?? bit);
  const drag = ({ currentTarget, pointerId, clientX }: PointerEvent<SVGGElement>): void => {
    const sheet = currentTarget.ownerSVGElement?.getBoundingClientRect();
    if (sheet === undefined || !currentTarget.hasPointerCapture(pointerId)) return;
    const { min = bit, max = bit } = controls?.[control] ?? {};
    const bitWidth = sheet.width - bitX(31, sheet.width);
    const wanted = clamp(Math.round(32 - (sheet.right - clientX) / bitWidth), min, max);
    if (wanted !== shown) onSet?.(control, wanted);
  };
  return (
    <g
      className="blocks-divider"
      transform={`translate(${bitX(shown, width)} ${isAbove ? TOP - 14 : TOP + HEIGHT + 14})`}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={drag}
    >
      <path className="sheet-line" d={`M0 0V${(HEIGHT + 15) * (isAbove ? 1 : -1)}`} />
      <rect
        className="sheet-solid"
        x={-26}
        y={-11}
        width={52}
        height={22}
        rx={11}
        stroke="transparent"
        strokeWidth={20}
      />
      <path d="M-17-3.5-20.5 0-17 3.5M17-3.5 20.5 0 17 3.5" stroke="var(--surface)" strokeWidth={1.5} />
      <text className="sheet-inverse drawing-code" y={4.5}>
        /{shown}
      </text>
    </g>
  );
}
