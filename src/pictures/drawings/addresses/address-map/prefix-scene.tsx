// A sender and one host stand on the addresses that share their first three numbers. Below are the two addresses in
// bits, between which the handle moves the end of the prefix.
import type { ReactNode } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import type { Point } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { octetsOf } from "./addresses.ts";
import { HostShape, Packets } from "./host-shape.tsx";
import type { Address, AddressMap } from "./model.ts";

/** The bits of the first three numbers, and the values of the last. */
const FIXED_BITS = 24;
const VALUES = 256;
const ROWS = { gateway: 36, hosts: 100, ruler: 142, bits: 230, rail: 346 };
const RULER_HEIGHT = 26;
const CELL = { height: 32, gap: 4 };
const WIDE = { margin: 40, scale: 1.35, name: 110, numbers: 120, right: 70, digits: 17 };
const PHONE = { margin: 26, scale: 1, name: 62, numbers: 82, right: 2, digits: 13 };
const TINT = "color-mix(in srgb, var(--act) 24%, var(--surface))";

export function PrefixScene(props: HandleProps<AddressMap>): ReactNode {
  const { data, size, handle } = props;
  if (data.scene.kind !== "cable") return null;
  const [sender, target] = data.scene.hosts;
  const [subnet] = data.ranges;
  if (sender?.address?.prefixLength === undefined || target?.address === undefined || subnet === undefined) return null;
  const { prefixLength } = sender.address;
  const sizes = size.width < NARROW ? PHONE : WIDE;
  const xOfValue = (value: number): number => sizes.margin + ((size.width - sizes.margin - 2) * value) / VALUES;
  const placeOf = ({ position }: Address): Point => ({ x: xOfValue((position % VALUES) + 0.5), y: ROWS.hosts });
  const [from, to] = [placeOf(sender.address), placeOf(target.address)];
  const bitsLeft = sizes.name + sizes.numbers;
  const pitch = (size.width - bitsLeft - sizes.right) / 8;
  const xOfBit = (bit: number): number => bitsLeft + pitch * (bit - FIXED_BITS);
  const verdictX = to.x + 22;
  const isSent = !data.scene.losses.includes(sender.name);
  const bits = { sizes, xOfBit, prefixLength };
  return (
    <HandleSheet {...props} rail={{ y: ROWS.rail, xOf: xOfBit, text: `/${prefixLength}`, stemTo: ROWS.bits - 6 }}>
      <Ruler xOf={xOfValue} first={subnet.first % VALUES} size={subnet.size} />
      <Call from={from} to={to} isSent={isSent} scale={sizes.scale} />
      <Pin x={from.x} name={sender.name} address={sender.address} />
      <Pin x={to.x} name={target.name} address={target.address} />
      <HostShape {...from} icon={sender.icon} scale={sizes.scale} mood={isSent ? "waiting" : "angry"} />
      <HostShape {...to} icon={target.icon} scale={sizes.scale} mood="waiting" />
      <HandleVerdict handle={handle} x={verdictX} y={ROWS.gateway} room={size.width - verdictX} />
      <Label x={xOfBit(prefixLength) - 8} y={ROWS.bits - 13} anchor="end" font="bold" ink={INK.act}>
        {addressMapText.prefixBits()}
      </Label>
      <Label x={xOfBit(prefixLength) + 8} y={ROWS.bits - 13} anchor="start" ink={INK.quiet}>
        {addressMapText.hostBits()}
      </Label>
      <Bits {...bits} y={ROWS.bits} name={sender.name} address={sender.address} own={sender.address} />
      <Bits
        {...bits}
        y={ROWS.bits + CELL.height + CELL.gap}
        name={target.name}
        address={target.address}
        own={sender.address}
      />
    </HandleSheet>
  );
}

interface RulerProps {
  readonly xOf: (value: number) => number;
  readonly first: number;
  readonly size: number;
}

/** The subnet covers a part of the ruler, and everything that stands there. */
function Ruler({ xOf, first, size }: RulerProps): ReactNode {
  const covered = { x: xOf(first), width: xOf(size) - xOf(0), className: "handle-glide" };
  const label = addressMapText.subnetOf({ count: size });
  // It stands beside a subnet that is too small for it.
  const indent = 8 + (widthOf(label, "bold") > covered.width ? covered.width : 0);
  const top = ROWS.gateway + 26;
  return (
    <>
      <rect x={xOf(0)} y={ROWS.ruler} width={xOf(VALUES) - xOf(0)} height={RULER_HEIGHT} fill="var(--sunken)" />
      <rect {...covered} y={ROWS.ruler} height={RULER_HEIGHT} fill={TINT} />
      <rect
        {...covered}
        y={top}
        height={ROWS.ruler + RULER_HEIGHT - top}
        rx={4}
        fill={INK.act}
        fillOpacity={0.07}
        stroke={INK.act}
        strokeOpacity={0.5}
      />
      <Label x={xOf(first) + indent} y={ROWS.ruler + RULER_HEIGHT / 2} anchor="start" font="bold" ink={INK.act}>
        {label}
      </Label>
      <Label x={xOf(VALUES)} y={ROWS.ruler + RULER_HEIGHT + 11} anchor="end" font="code" ink={INK.quiet}>
        {`.${VALUES - 1}`}
      </Label>
    </>
  );
}

/** Ties a host to its place on the ruler. */
function Pin({ x, name, address }: { readonly x: number } & Pick<BitsProps, "name" | "address">): ReactNode {
  return (
    <>
      <path d={`M${x} ${ROWS.hosts}V${ROWS.ruler}`} stroke={INK.quiet} strokeWidth={1.5} />
      <circle cx={x} cy={ROWS.ruler} r={4} fill={INK.plain} />
      <Label x={x} y={ROWS.ruler + RULER_HEIGHT + 11} font="bold" ink={INK.plain}>
        {`${name} .${address.position % VALUES}`}
      </Label>
    </>
  );
}

interface CallProps extends Readonly<Record<"from" | "to", Point>> {
  readonly isSent: boolean;
  readonly scale: number;
}

/**
 * The only path leads through the gateway. The sender's prefix decides only whether packets are sent there, so they are
 * drawn no further. Those that look for the host on the sender's link end halfway to it.
 */
function Call({ from, to, isSent, scale }: CallProps): ReactNode {
  const gateway = { x: (from.x + to.x) / 2, y: ROWS.gateway };
  const toGateway = [from, { ...gateway, x: from.x }, gateway];
  const path = [...toGateway, { ...gateway, x: to.x }, to];
  return (
    <>
      <Wire points={path} ink="color-mix(in srgb, var(--edge) 30%, var(--surface))" width={10} />
      <Packets points={isSent ? toGateway : [from, { ...from, x: gateway.x }]} share={1} isLost={!isSent} />
      <Icon kind="router" {...gateway} ink={INK.quiet} scale={Math.min(1, scale)} />
      <Label x={gateway.x} y={7} ink={INK.quiet}>
        {addressMapText.gateway()}
      </Label>
    </>
  );
}

interface BitsProps {
  readonly y: number;
  readonly name: string;
  readonly address: Address;
  /** The sender's address. A bit of the prefix that differs from it is marked, because it puts a host outside. */
  readonly own: Address;
  readonly prefixLength: number;
  readonly xOfBit: (bit: number) => number;
  readonly sizes: typeof WIDE;
}

function Bits({ y, name, address, own, prefixLength, xOfBit, sizes }: BitsProps): ReactNode {
  const cells = Array.from({ length: 8 }, (_, index) => {
    const bit = FIXED_BITS + index;
    const valueIn = ({ position }: Address): number => (position >>> (31 - bit)) & 1;
    const isPrefix = bit < prefixLength;
    const differs = isPrefix && valueIn(address) !== valueIn(own);
    return { left: xOfBit(bit), right: xOfBit(bit + 1), text: String(valueIn(address)), isPrefix, differs };
  });
  const numbers = `${octetsOf(address.position).slice(0, 3).join(".")}.`;
  const first = { left: sizes.name, right: xOfBit(FIXED_BITS), text: numbers, isPrefix: true, differs: false };
  const middle = y + CELL.height / 2;
  return (
    <>
      <Label x={sizes.name - 6} y={middle} anchor="end" font="bold" ink={INK.plain} room={sizes.name}>
        {name}
      </Label>
      {[first, ...cells].map(({ left, right, text, isPrefix, differs }) => (
        <g key={left} fontSize={sizes.digits}>
          <rect
            x={left + CELL.gap / 2}
            y={y}
            width={right - left - CELL.gap}
            height={CELL.height}
            rx={5}
            fill={differs ? INK.wait : isPrefix ? TINT : "var(--sunken)"}
          />
          <Label x={(left + right) / 2} y={middle + 1} font="code" ink={differs ? INK.paper : INK.plain}>
            {text}
          </Label>
        </g>
      ))}
    </>
  );
}
