// The shop from the street, in the colors of its own page. One customer for each moment leaves the door and joins a row.
import "./shop-front.lazy.css";
import { SAMPLES_PER_DAY } from "@workbook/labs";
import type { ReactNode } from "react";
import { Warning } from "../../../pictures/drawings/kit/shapes/marks.tsx";
import type { Size } from "../../../pictures/views/geometry.ts";
import { yearText } from "../text/year.ts";
import { Cup, Customer } from "./customer.tsx";
import { Occasion, type Scenery } from "./scenery.tsx";
import { OPEN, type ShopMoment } from "./shop-moments.ts";

interface Props extends Partial<Size> {
  readonly moments: readonly ShopMoment[];
  /** How much of them has been played, from 0 to 1. */
  readonly share: number;
  readonly scenery: Scenery;
}

export const STREET: Size = { width: 480, height: 240 };
const GROUND = 180;
const FRONT = { x: 112, y: 76, width: 256, height: GROUND - 76 };
const DOOR_X = 338;
const ROW = { x: 31, y: 232, pitch: 38 };
/** A customer walks for the length of this many moments. */
const WALK = 2;
const STRIPES = { count: 11, width: 28 };
const SLAT_HEIGHT = 8;

export function ShopFront({ moments, share, scenery: { season, teas, occasion }, ...size }: Props): ReactNode {
  const time = share * (SAMPLES_PER_DAY + WALK);
  const index = Math.min(moments.length - 1, Math.floor(time));
  const now = moments[index] ?? OPEN;
  const before = moments[index - 1] ?? OPEN;
  return (
    <svg
      className="year-street"
      viewBox={`0 0 ${STREET.width} ${STREET.height}`}
      data-season={season}
      data-occasion={occasion}
      aria-hidden
      {...size}
    >
      <Street share={share} />
      <Occasion occasion={occasion} share={share} />
      <House teas={teas} />
      <Shutter share={between(before.shutter, now.shutter, time - index)} />
      <Awning />
      <g className="year-sign" data-sign={now.sign}>
        <rect x={155} y={12} width={170} height={34} rx={7} />
        <text x={240} y={36} textAnchor="middle">
          {yearText[`sign.${now.sign}`]()}
        </text>
      </g>
      {now.isPaged ? (
        <>
          <Warning x={434} y={92} scale={1.5} />
          <text x={434} y={128} textAnchor="middle" fill="var(--on-sky)">
            {yearText.paged()}
          </text>
        </>
      ) : null}
      {moments.slice(0, Math.ceil(time)).map(({ customer }, place) => {
        const walked = (time - place) / WALK;
        const x = between(DOOR_X, ROW.x + place * ROW.pitch, walked);
        return customer && <Customer key={place} kind={customer} x={x} y={between(GROUND, ROW.y, 2 * walked)} />;
      })}
    </svg>
  );
}

function between(from: number, to: number, share: number): number {
  return from + (to - from) * Math.min(1, share);
}

/** The sun crosses the sky as the day goes by. */
function Street({ share }: { readonly share: number }): ReactNode {
  return (
    <>
      <rect {...STREET} fill="var(--sky)" />
      <circle cx={between(36, 440, share)} cy={42 - 28 * Math.sin(Math.PI * share)} r={16} fill="var(--sun)" />
      <rect y={GROUND} width={STREET.width} height={STREET.height - GROUND} fill="var(--sunken)" />
      <path d={`M46 ${GROUND}v-56`} stroke="#9c7b5f" strokeWidth={7} strokeLinecap="butt" />
      <path d="M28 142a19 19 0 0 1-5-36a23 25 0 1 1 46 0a19 19 0 0 1-5 36Z" fill="var(--leaves)" />
      <path d={`M404 ${GROUND}a13 13 0 0 1 12-19a16 16 0 0 1 31 0a13 13 0 0 1 12 19Z`} fill="var(--leaves)" />
      <path d={`M0 ${GROUND}h${STREET.width}`} stroke="var(--edge)" />
    </>
  );
}

function House({ teas }: { readonly teas: readonly string[] }): ReactNode {
  return (
    <>
      <path d={`M98 ${GROUND}V30h284V${GROUND}Z`} fill="#e6d7ba" />
      <path d="M96 30h288" stroke="var(--roof)" strokeWidth={8} />
      <g stroke="#6d5238" strokeWidth={3} fill="#fffaf0">
        <rect x={116} y={80} width={182} height={80} />
        <rect x={DOOR_X - 26} y={80} width={52} height={98} fill="#9a6a3f" />
        <rect x={DOOR_X - 16} y={98} width={32} height={34} stroke="none" />
        <circle cx={DOOR_X - 16} cy={145} r={3} stroke="none" />
      </g>
      {teas.map((tea, index) => {
        const x = between(117, 291, (index + 0.5) / teas.length);
        return (
          <g key={tea}>
            <path d={`M${x - 4} 127q-4-4 0-8t0-8m8 16q-4-4 0-8t0-8`} fill="none" stroke="#c9bda6" strokeWidth={1.5} />
            <Cup x={x} y={157} scale={1.05} tea={tea} />
          </g>
        );
      })}
    </>
  );
}

function Shutter({ share }: { readonly share: number }): ReactNode {
  const height = share * FRONT.height;
  const slats = Array.from(
    { length: Math.floor(height / SLAT_HEIGHT) },
    (_, index) => `M${FRONT.x} ${FRONT.y + height - index * SLAT_HEIGHT}h${FRONT.width}`,
  );
  return (
    <>
      <rect {...FRONT} height={height} fill="#a3a39d" />
      <path d={slats.join("")} stroke="#76766f" />
    </>
  );
}

function Awning(): ReactNode {
  const { count, width } = STRIPES;
  const left = (STREET.width - count * width) / 2;
  return Array.from({ length: count }, (_, index) => (
    <path
      key={index}
      d={`M${left + index * width} 54v24a${width / 2} 11 0 0 0 ${width} 0V54Z`}
      fill={index % 2 === 0 ? "var(--awning)" : "#f4eddc"}
    />
  ));
}
