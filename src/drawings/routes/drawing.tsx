import type { ReactNode } from "react";
import { blocksText } from "../../text/blocks.ts";
import { clamp } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { during, mix, progress } from "../kit/motion.ts";
import { Badge, placeAt, Pod } from "../kit/shapes.tsx";
import { DiskShape, Sheet } from "../kit/sheet.tsx";
import type { RoutesPicture } from "./reader.ts";
import "../blocks/blocks.css";

/** The shares of the run in which each thing happens. */
const TIMES = { slide: [0.05, 0.35], fall: [0.4, 0.75], outcome: [0.75, 0.85] } as const;
const HEIGHT = 250;
const ROWS = { label: 14, start: 30, caught: 84, shelves: 98, defaultRoute: 152, passed: 190, target: 224 } as const;
const START_X = 8;
const DEFAULT_HEIGHT = 26;
/** A narrower shelf has only the name of its node. */
const LONG_LABEL_FROM = 130;
/** Half the width of the packet's label. */
const LABEL_REACH = 64;

/** Routes are shelves that cover their addresses, with the longest prefixes on top. A packet falls onto the first. */
export function Drawing({ data, options, share }: DrawingProps<RoutesPicture, { readonly label: string }>): ReactNode {
  const { address, podRoutes, chosen } = data;
  const isCaught = chosen < podRoutes.length;
  const slide = during(share, ...TIMES.slide);
  const y = mix(ROWS.start, isCaught ? ROWS.caught : ROWS.passed, progress(share, ...TIMES.fall) ** 2);
  const outcome = during(share, ...TIMES.outcome);
  return (
    <Sheet isMuted height={HEIGHT}>
      {(width) => {
        const pitch = width / (podRoutes.length + 1);
        const target = pitch * (chosen + 0.5);
        const x = mix(START_X, target, slide);
        const side = isCaught ? 1 : -1;
        return (
          <>
            {podRoutes.map(({ cidr, node }, index) => (
              <g key={cidr} data-color="blue" transform={placeAt({ x: pitch * (index + 0.5), y: ROWS.shelves })}>
                <path
                  className="sheet-outline"
                  d={`M${4 - pitch / 2} -30h5v30H${pitch / 2 - 9}v-30h5v72H${4 - pitch / 2}Z`}
                />
                {[-1, 1].map((place) => (
                  <Pod key={place} x={place * pitch * 0.27} y={-16} radius={14} />
                ))}
                <text className="sheet-label drawing-code" y={17}>
                  {cidr}
                </text>
                <text y={34}>{pitch < LONG_LABEL_FROM ? node : blocksText.podsOn({ node })}</text>
              </g>
            ))}
            <g className={!isCaught && y > ROWS.defaultRoute ? "sheet-good" : undefined}>
              <rect
                className="sheet-outline"
                x={4}
                y={ROWS.defaultRoute}
                width={width - 8}
                height={DEFAULT_HEIGHT}
                rx={4}
              />
              <text className="sheet-label drawing-code" x={pitch} y={ROWS.defaultRoute + 18}>
                default 0.0.0.0/0
              </text>
            </g>
            <path className="sheet-dashed" d={`M${target} ${ROWS.defaultRoute + DEFAULT_HEIGHT}v24`} />
            <g
              data-color="pink"
              transform={placeAt({ x: target, y: ROWS.target })}
              textAnchor={isCaught ? "start" : "end"}
            >
              <DiskShape rx={24} ry={14} />
              <text x={34 * side} y={-2}>
                {options.label}
              </text>
              <text className="sheet-label drawing-code" x={34 * side} y={16}>
                {address}
              </text>
            </g>
            <g data-color="pink">
              <path className="sheet-line" d={`M${START_X} ${ROWS.start}H${x}V${y}`} strokeDasharray="0 6" />
              <text className="sheet-label drawing-code" x={clamp(x, LABEL_REACH, width - LABEL_REACH)} y={ROWS.label}>
                {blocksText.to({ address })}
              </text>
              <circle className="sheet-solid" cx={x} cy={y} r={8} />
            </g>
            <Badge kind={isCaught ? "cross" : "check"} x={x} y={y} scale={1.2 * outcome} />
          </>
        );
      }}
    </Sheet>
  );
}
