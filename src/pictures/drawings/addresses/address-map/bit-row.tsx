// An address with one of its four numbers in binary. Its bits can be flipped, and the end of its prefix dragged.
import { type ReactNode, useState } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import { type Box, clamp } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { BUTTON } from "../../kit/controls/clickable.tsx";
import { Grip, Knob, knobWidth } from "../../kit/controls/grip.tsx";
import { pressable } from "../../kit/controls/pressable.ts";
import { sliderOf } from "../../kit/controls/slider.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { classAt, octetsOf } from "./addresses.ts";
import type { Address, AddressMap } from "./model.ts";

/** A decimal number is as wide as this many bits. */
const DECIMAL_WIDTH = 1.5;
const GAP = 3;
const LABEL_DISTANCE = 12;
const DIGIT_SIZE = 17;

interface Props extends DrawingProps<AddressMap> {
  readonly box: Box;
  readonly address: Address;
}

export function BitRow(props: Props): ReactNode {
  const { data, box } = props;
  const [address, onFlip] = useFlipped(props.address);
  const { y, height } = box;
  const opened = (data.bits ?? 1) - 1;
  const pitch = box.width / (8 + 3 * DECIMAL_WIDTH);
  const edgeOf = (bit: number): number => {
    const shown = clamp(bit - 8 * opened, 0, 8);
    return box.x + pitch * (shown + ((bit - shown) / 8) * DECIMAL_WIDTH);
  };
  const cellOf = (from: number, to: number): Box => ({
    ...box,
    x: edgeOf(from) + GAP / 2,
    width: edgeOf(to) - edgeOf(from) - GAP,
  });
  const slider = sliderOf(props, data.drag);
  const prefixLength = clamp(slider?.value ?? address.prefixLength ?? 0, 0, 32);
  const own = opened === 0 ? classAt(address.position) : undefined;
  const marked = own?.leadingBits.length ?? prefixLength;
  const octets = octetsOf(address.position);
  const knob = `/${prefixLength}`;
  return (
    <g className="sheet-named" data-color={own?.color ?? "blue"}>
      {octets.map(
        (octet, index) =>
          index !== opened &&
          own === undefined && (
            <Cell
              key={index}
              box={cellOf(8 * index, 8 * index + 8)}
              text={`${index > opened ? "." : ""}${octet}${index < opened ? "." : ""}`}
              isMarked={8 * index < marked}
            />
          ),
      )}
      {Array.from({ length: 8 }, (_, index) => 8 * opened + index).map((bit) => (
        <Bit
          key={bit}
          {...props}
          address={address}
          onFlip={onFlip}
          box={cellOf(bit, bit + 1)}
          bit={bit}
          isMarked={bit < marked}
        />
      ))}
      {own === undefined ? (
        <>
          <Text
            x={box.x}
            y={y - LABEL_DISTANCE}
            anchor="start"
            text={addressMapText.shared()}
            room={box.width / 2}
            font="bold"
          />
          <Text
            x={box.x + box.width}
            y={y - LABEL_DISTANCE}
            anchor="end"
            text={addressMapText.mask({ mask: octetsOf(2 ** 32 - 2 ** (32 - prefixLength)).join(".") })}
            room={box.width / 2}
            ink={INK.quiet}
          />
        </>
      ) : (
        <>
          <Label x={box.x} y={y + height + LABEL_DISTANCE + GAP} anchor="start" ink={INK.quiet}>
            {addressMapText.firstNumber()}
          </Label>
          <g fontSize={Math.min(DIGIT_SIZE, (7 * pitch) / (address.text.length + 2))}>
            <Label x={edgeOf(8) + 2 * GAP} y={y + height / 2 + 1} anchor="start" font="code" ink={INK.plain}>
              {`= ${octets[0]}`}
              <tspan opacity={0.55}>{`.${octets.slice(1).join(".")}`}</tspan>
            </Label>
          </g>
        </>
      )}
      {slider && (
        <Grip
          slider={{ ...slider, text: knob }}
          axis="x"
          x={edgeOf(prefixLength)}
          y={y + height + LABEL_DISTANCE}
          valueAt={(x) => 8 * opened + (x - edgeOf(8 * opened)) / pitch}
        >
          <path d={`M0 0V${-height - LABEL_DISTANCE - GAP}`} stroke={INK.act} strokeWidth={3} />
          <Knob x={-knobWidth(knob) / 2} y={0} axis="x" text={knob} />
        </Grip>
      )}
    </g>
  );
}

/** The bits run ahead of the engine, so that a quick second click builds on the first. */
function useFlipped(actual: Address): readonly [Address, (next: Address) => void] {
  const [trail, setTrail] = useState<readonly Address[]>([]);
  const index = trail.findLastIndex(({ position }) => position === actual.position);
  if (trail.length > 0 && (index < 0 || index === trail.length - 1)) setTrail([]);
  return [trail.at(-1) ?? actual, (next) => setTrail([actual, ...trail, next])];
}

interface BitProps extends Props {
  readonly bit: number;
  readonly isMarked: boolean;
  readonly onFlip: (next: Address) => void;
}

function Bit(props: BitProps): ReactNode {
  const { box, address, bit, isMarked, clickOf, onClick, onFlip } = props;
  const value = (address.position >>> (31 - bit)) & 1;
  const position = (address.position ^ (1 << (31 - bit))) >>> 0;
  const target = { kind: "Bit", name: octetsOf(position).join(".") };
  const move = clickOf?.(target);
  const cell = <Cell box={box} text={String(value)} isMarked={isMarked} />;
  if (move === undefined) return cell;
  const flip = (): void => {
    onFlip({ position, text: target.name });
    onClick(target);
  };
  return (
    <g {...pressable(addressMapText.bit({ number: bit + 1, value, move }), value === 1, flip)} onClick={flip}>
      {cell}
      <rect className="sheet-switch" {...box} rx={6} {...BUTTON} />
    </g>
  );
}

interface CellProps {
  readonly box: Box;
  readonly text: string;
  readonly isMarked: boolean;
}

function Cell({ box, text, isMarked }: CellProps): ReactNode {
  return (
    <g fontSize={Math.min(DIGIT_SIZE, (1.5 * box.width) / text.length)} aria-hidden>
      <rect
        {...box}
        rx={6}
        fill={isMarked ? "color-mix(in srgb, currentColor 28%, var(--surface))" : "var(--sunken)"}
      />
      <Label x={box.x + box.width / 2} y={box.y + box.height / 2 + 1} font="code" ink={INK.plain}>
        {text}
      </Label>
    </g>
  );
}
