// etcd's members in data centers. After a disaster, each survivor fills one gap on a write's way.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { type Box, centerOf, pathOf, sCurve } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Building } from "../../kit/cluster/building.tsx";
import { during } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { Laptop, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { Dot, INK, Label, Switch, Wire } from "../../kit/shapes/strokes.tsx";
import { type City, layOut, type SitePlace, type PlacedMember } from "./layout.ts";
import type { SitesPicture } from "./reader.ts";

/** The shares of the run in which each thing happens. */
const TIMES = { disaster: [0.14, 0.24], firstVote: [0.34, 0.5], write: [0.66, 0.88], result: [0.86, 0.9] } as const;
const VOTE_INTERVAL = 0.07;
/** The part of a vote's flight in which it fills its gap. */
const LANDING = [0.8, 1] as const;
const HEIGHT = 286;
const CITY = { nameY: 10, bracketEnd: 32, bracketHeight: 8 };
const WRITE = { y: 246, labelY: 275, marginShare: 0.11, goalRadius: 12 };
const GAP = { pitchMax: 76, spacing: 6, height: 30 };

interface Options {
  readonly control?: string;
  readonly lost?: string;
  readonly cities: readonly City[];
}

interface SceneProps extends DrawingProps<SitesPicture, Options> {
  readonly width: number;
}

export function Drawing(props: DrawingProps<SitesPicture, Options>): ReactNode {
  return <Sheet height={HEIGHT}>{(width) => <Scene {...props} width={width} />}</Sheet>;
}

function Scene(props: SceneProps): ReactNode {
  const { data, options, share, width, onSet } = props;
  const { cities, sites, members } = layOut(data, options.cities, width);
  const disaster = during(share, ...TIMES.disaster);
  const isLost = ({ value }: SitePlace): boolean => value !== undefined && value === options.lost;
  const switchOf = ({ label, value, ...box }: SitePlace & Box): ReactNode =>
    value === undefined ? null : <Switch key={label} {...box} control={options.control} value={value} onSet={onSet} />;
  return (
    <>
      {sites.map((site) => (
        <Building key={site.label} {...site} darkness={isLost(site) || isLost(site.city) ? disaster : 0} />
      ))}
      <Write {...props} voters={members.filter(({ isUp }) => isUp)} />
      {members.map((member) => (
        <Member key={member.name} {...member} isUp={member.isUp || disaster <= 0.5} />
      ))}
      {cities.map((city) => (
        <g key={city.label}>
          <Label x={centerOf(city).x} y={CITY.nameY} font="bold">
            {city.label}
          </Label>
          <path
            d={`M${city.x} ${CITY.bracketEnd}v${-CITY.bracketHeight}h${city.width}v${CITY.bracketHeight}`}
            fill="none"
            stroke={INK.edge}
            strokeWidth={1.5}
          />
          {switchOf(city)}
        </g>
      ))}
      {sites.map(switchOf)}
    </>
  );
}

function Member({ name, isUp, x, y, radius }: PlacedMember): ReactNode {
  const paint = isUp
    ? { fill: INK.cable, stroke: INK.cable }
    : { fill: INK.paper, stroke: INK.quiet, strokeDasharray: "3 4" };
  return (
    <g>
      <circle cx={x} cy={y} r={radius} {...paint} strokeWidth={1.5} />
      <Label x={x} y={y} font="bold" ink={isUp ? INK.paper : INK.quiet}>
        {name}
      </Label>
    </g>
  );
}

/** The way of a write has a gap for each vote that it needs. The write stops in the first that stays empty. */
function Write({ data, voters, width, share }: SceneProps & { readonly voters: readonly PlacedMember[] }): ReactNode {
  const { quorum, isWritten, members } = data;
  const { y, labelY, marginShare } = WRITE;
  const pitch = Math.min(GAP.pitchMax, width / 2 / quorum);
  const edgeOf = (index: number): number => width / 2 + (index - quorum / 2) * pitch;
  const client = { x: width * marginShare, y };
  const goal = { x: width - client.x, y };
  const end = isWritten ? goal : { x: edgeOf(voters.length + 0.5), y };
  const way = { points: [client, end], share: during(share, ...TIMES.write), ink: INK.act };
  const result = during(share, ...TIMES.result);
  return (
    <>
      <Wire points={[client, { x: edgeOf(0), y }]} ink={INK.edge} />
      <Wire points={[{ x: edgeOf(quorum), y }, goal]} ink={INK.edge} />
      <Wire {...way} width={4} />
      {Array.from({ length: quorum }, (_, index) => {
        const gap = around({ x: edgeOf(index + 0.5), y }, pitch - GAP.spacing, GAP.height);
        const voter = voters[index];
        const ink = voter === undefined && way.share === 1 ? INK.bad : INK.edge;
        const flight = during(share - index * VOTE_INTERVAL, ...TIMES.firstVote);
        return (
          <g key={index}>
            <rect {...gap} rx={5} fill="none" stroke={ink} strokeWidth={1.5} strokeDasharray="3 4" />
            {voter && flight > 0 ? <Vote voter={voter} gap={gap} flight={flight} /> : null}
          </g>
        );
      })}
      <Laptop {...client} scale={0.75} color={INK.act} />
      <circle cx={goal.x} cy={y} r={WRITE.goalRadius} fill={INK.paper} stroke={INK.edge} strokeWidth={1.5} />
      <Label x={goal.x} y={labelY} font="bold" ink={isWritten ? INK.good : INK.bad} opacity={result}>
        {isWritten ? placesText.saved() : placesText.notSaved()}
      </Label>
      <Label x={client.x} y={labelY}>
        {placesText.write()}
      </Label>
      <Label x={width / 2} y={labelY} font="bold">
        {placesText.quorum({ quorum, members: members.length })}
      </Label>
      <Dot {...way} />
      <ResultBadge {...end} isGood={isWritten} scale={1.3 * result} />
    </>
  );
}

interface VoteProps {
  readonly voter: PlacedMember;
  readonly gap: Box;
  readonly flight: number;
}

function Vote({ voter, gap, flight }: VoteProps): ReactNode {
  const path = pathOf([sCurve(voter, centerOf(gap))]);
  const landing = during(flight, ...LANDING);
  return (
    <g color={INK.cable}>
      <path d={path} className="sheet-stroke" strokeWidth={2} pathLength={1} strokeDasharray={`${flight} 1`} />
      <rect {...gap} rx={5} fill="currentColor" opacity={landing} />
      <Label {...centerOf(gap)} font="bold" ink={INK.paper} opacity={landing}>
        {voter.name}
      </Label>
    </g>
  );
}
