import type { ReactNode } from "react";
import { journeyText } from "../../text/journey.ts";
import { ipOf, type Side } from "../../worker/explorable/journey/journey.ts";
import { NARROW } from "../drawing/canvas.tsx";
import { progress } from "../drawing/motion.ts";
import { useNames } from "../drawing/names.ts";
import type { Layout } from "./layout.ts";
import type { Lane, Packet } from "./scene.ts";

const SIDES: readonly Side[] = ["source", "destination"];

interface CarrierProps {
  /** The packet's position, as a share of the drawing's width. */
  readonly across: number;
  readonly lane: Lane;
  readonly isReturn: boolean;
  readonly children: ReactNode;
}

/** Moves an envelope with its packet. Shifting it back by the same share of its own width keeps it inside the drawing. */
export function Carrier({ across, lane, isReturn, children }: CarrierProps): ReactNode {
  const percent = `${(across * 100).toFixed(2)}%`;
  return (
    <div
      className="journey-carrier"
      data-lane={lane}
      style={{ left: percent, translate: `-${percent}`, [isReturn ? "bottom" : "top"]: 0 }}
    >
      {children}
    </div>
  );
}

interface Props {
  readonly packet: Packet;
  readonly layout: Layout;
}

/** The addresses that a packet carries, after those that it has had. */
export function Envelope({ packet, layout }: Props): ReactNode {
  const end = packet.beats.find((beat) => beat.kind === "end");
  const failure =
    end === undefined || end.outcome === "arrived" ? undefined : journeyText[`end.${end.outcome}`]({ mtu: end.mtu });
  return (
    <Carrier
      across={packet.position.x / layout.width}
      lane={failure === undefined ? packet.lane : "error"}
      isReturn={packet.isReturn}
    >
      <Wrapper packet={packet} layout={layout} />
      <div className="journey-envelope">
        <b>
          {journeyText[`packet.${packet.kind}`]({ address: packet.destination })}
          {failure === undefined ? null : ` ✕ ${failure}`}
        </b>
        {SIDES.map((side) => (
          <Address key={side} side={side} packet={packet} layout={layout} />
        ))}
      </div>
    </Carrier>
  );
}

/** A tunnel's outer packet. Once it is removed, its outline remains if there is room. */
function Wrapper({ packet: { beats }, layout }: Props): ReactNode {
  const wrap = beats.findLast((beat) => beat.kind === "wrap");
  if (wrap === undefined) return null;
  const isRemoved = beats.slice(beats.indexOf(wrap)).some(({ kind, done }) => kind === "unwrap" && done > 0.3);
  if (isRemoved && layout.width < NARROW && beats.some(({ kind }) => kind === "rewrite")) return null;
  const Value = isRemoved ? "s" : "span";
  return (
    <div className="journey-wrapper" data-removed={isRemoved ? "" : undefined} style={{ maxWidth: 190 * wrap.done }}>
      <b>{journeyText.outer()}</b>
      {SIDES.map((side) => (
        <div key={side}>
          <i>{journeyText[side]()}</i>
          <Value>{wrap.outer[side]}</Value>
        </div>
      ))}
    </div>
  );
}

function Address({ packet, side, layout }: Props & { readonly side: Side }): ReactNode {
  const nameOf = useNames();
  const rewrites = packet.beats.filter((beat) => beat.kind === "rewrite").filter((beat) => beat.side === side);
  const first = packet.kind === "arp" && side === "destination" ? journeyText.everyone() : packet[side];
  const history = [{ value: first, done: 1 }, ...rewrites];
  const isTooLong = history.reduce((width, { value }) => width + value.length * 7.3 + 10, 50) > layout.width;
  const shown = isTooLong ? history.slice(-2) : history;
  return (
    <div>
      <i>{journeyText[side]()}</i>
      {shown.map(({ value, done }, index) => {
        const struck = progress(shown[index + 1]?.done ?? 0, 0, 0.35);
        const owners = layout.spots.filter(({ address }) => address === ipOf(value));
        return (
          <span
            key={index}
            data-new={index > 0 && struck === 0 ? "" : undefined}
            style={{
              backgroundSize: `${struck * 100}% 1.5px`,
              maxWidth: done < 1 ? `${progress(done, 0.35, 0.85) * (value.length + 1)}ch` : undefined,
            }}
            {...nameOf(owners.length === 1 ? (owners[0]?.name ?? "") : "")}
          >
            {value}
          </span>
        );
      })}
    </div>
  );
}
