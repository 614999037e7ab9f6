import "../../kit/canvas/sheet.css";
import type { ReactNode } from "react";
import { raftText } from "../../../text/raft.ts";
import { pathOf, type Point, pointAlong } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Svg } from "../../kit/canvas/canvas.tsx";
import { mix } from "../../kit/layout/motion.ts";
import { WANTED_STYLE } from "../../kit/shapes/goal.tsx";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Losses, QuorumCount, resultOf } from "./key-counts.tsx";
import { backingAt, GoalLabels, GoalOutlines, type RaftMark, marksOf } from "./key-goals.tsx";
import { goalAt, type KeyLayout, layOutKey } from "./key-layout.ts";
import { detailsOf, KeyHolder, shortValue, statusOf, Switches } from "./key-member.tsx";
import type { KeyScene } from "./key-model.ts";
import { SiteSwitch, SiteTray } from "./key-site.tsx";
import { speechOf, Stall, StallButtons, windowOf } from "./key-stall.tsx";

interface Props {
  readonly scene: KeyScene;
  readonly layout: KeyLayout;
}

const CALL_INKS = { waiting: INK.act, confirmed: INK.cable, refused: INK.wait, failed: INK.bad } as const;
const CROSS_SHIFT = 0.08;
/** With more cuts, the crosses would be behind the members' labels. */
const CROSSES_MAX = 4;
/** From the members' area to a call that passes below the sites. */
const LANE_DROP = 1;
const VOTES = {
  ask: { ink: INK.wait, sign: () => "?" },
  yes: { ink: INK.good, sign: () => "✓" },
  no: { ink: INK.bad, sign: () => raftText.voteRefused() },
} as const;

/** The members of a cluster, each with its copy of one key. */
export function KeyDrawing({ data: scene, size, verdict, ...clicks }: DrawingProps<KeyScene, unknown>): ReactNode {
  const layout = layOutKey(scene, size);
  const { shops, footer, isFlat, pointOf } = layout;
  const marks = marksOf(scene, layout, verdict);
  const isWon = verdict?.isSolved === true && marks.every(({ isMet }) => isMet);
  const isCutWanted =
    goalAt(scene, "member")?.kind === "partition" && marks.some(({ place, isMet }) => place === "member" && isMet);
  return (
    <div>
      <Svg className="drawing-sheet" width={size.width} height={size.height} isNarrow>
        <g role="img" aria-label={describe(scene, marks)}>
          <GoalOutlines marks={marks.filter(({ place }) => place !== "member")} />
          {isFlat ? null : <Network scene={scene} layout={layout} isCutWanted={isCutWanted} />}
          <GoalOutlines marks={marks.filter(({ place }) => place === "member")} />
          {isFlat ? null : <Calls scene={scene} layout={layout} />}
          {isFlat ? null : <Messages scene={scene} layout={layout} />}
          {shops.map((stall) => (
            <Stall key={stall.shop.name} {...stall} scene={scene} isWon={isWon} />
          ))}
          {scene.members.map((member) => (
            <g key={member.name} transform={placeAt(pointOf(member.name))}>
              <KeyHolder
                member={member}
                scene={scene}
                layout={layout}
                backing={backingAt(pointOf(member.name), marks)}
              />
            </g>
          ))}
          <QuorumCount scene={scene} box={footer} />
          <Losses scene={scene} box={footer} />
          <GoalLabels marks={marks} width={size.width} />
        </g>
        {layout.sites.map((site) => (
          <SiteSwitch key={site.name} site={site} clicks={clicks} />
        ))}
        {scene.members.map((member) => (
          <g key={member.name} transform={placeAt(pointOf(member.name))}>
            <Switches member={member} scene={scene} layout={layout} clicks={clicks} />
          </g>
        ))}
        {shops.map((stall) => (
          <StallButtons key={stall.shop.name} {...stall} scene={scene} clicks={clicks} />
        ))}
      </Svg>
    </div>
  );
}

function describe(scene: KeyScene, marks: readonly RaftMark[]): string {
  const { members, key, shops, losses } = scene;
  return [
    ...members.flatMap((member) => [
      raftText.holds({ name: member.name, key, value: shortValue(member.value) }),
      statusOf(member, scene),
      ...detailsOf(member, scene),
    ]),
    ...losses.map((loss) => `${raftText.without({ name: loss.name })}: ${resultOf(loss, scene)}`),
    scene.acceptsWrites ? "" : raftText.noWrites(),
    ...shops.map(
      (shop) => `${raftText.holds({ name: shop.name, key, value: shortValue(shop.stock) })} ${speechOf(shop)}`,
    ),
    ...marks.map(({ label, isMet }) => (isMet ? `${label.text} ✓` : label.text)),
  ].join(" ");
}

function Network({ scene, layout, isCutWanted }: Props & { readonly isCutWanted: boolean }): ReactNode {
  const { members, links, targets } = scene;
  const { sites, linkBetween } = layout;
  const hasCrosses = links.filter(({ cutBy }) => cutBy.length > 0).length <= CROSSES_MAX;
  // A cross keeps away from the member that is cut off, whose outline would hide it.
  const crossShareOf = (one: string, other: string): number =>
    0.5 + CROSS_SHIFT * (Number(one === targets.members.partition) - Number(other === targets.members.partition));
  const isPresent = (name: string): boolean => members.some((one) => one.name === name && one.absence === undefined);
  return (
    <>
      {sites.map((site) => (
        <SiteTray key={site.name} site={site} />
      ))}
      {links
        .filter(({ between, cutBy }) => between.every(isPresent) && (sites.length === 0 || cutBy.length > 0))
        .map(({ between: [one, other], cutBy }) =>
          cutBy.length === 0 ? (
            <path
              key={one + other}
              d={pathOf([linkBetween(one, other)])}
              fill="none"
              stroke={INK.edge}
              opacity={0.35}
            />
          ) : (
            <g key={one + other} stroke={INK.bad} style={isCutWanted ? WANTED_STYLE : undefined}>
              <path d={pathOf([linkBetween(one, other)])} fill="none" strokeDasharray="2 6" />
              {hasCrosses && (
                <path
                  d="M-7-7 7 7M7-7-7 7"
                  strokeWidth={3.5}
                  transform={placeAt(pointAlong([linkBetween(one, other)], crossShareOf(one, other)))}
                />
              )}
            </g>
          ),
        )}
    </>
  );
}

/** Each shop's latest call. */
function Calls({ scene, layout }: Props): ReactNode {
  const { shops, sites, area, pointOf } = layout;
  // With three members, a straight line from a single shop would pass through the nearest.
  const routeOf = (from: Point, to: Point): string => {
    if (scene.members.length !== 3 || shops.length !== 1) return `M${from.x} ${from.y}L${to.x} ${to.y}`;
    const laneY = sites.length > 0 ? area.y + area.height + LANE_DROP : to.y;
    return `M${from.x} ${from.y}H${area.x + 2}V${laneY}H${to.x}V${to.y}`;
  };
  return shops.map(
    ({ shop, box }) =>
      shop.call && (
        <path
          key={shop.name}
          d={routeOf(windowOf({ shop, box, scene }), pointOf(shop.call.member))}
          fill="none"
          stroke={CALL_INKS[shop.call.outcome]}
          strokeWidth={2.5}
          strokeDasharray={shop.call.outcome === "confirmed" ? undefined : "5 6"}
        />
      ),
  );
}

/**
 * A figure says where each message is. A level's picture is read only a few times during a flight, so there a message
 * travels by itself once it has appeared.
 */
function Messages({ scene, layout: { linkBetween, radius } }: Props): ReactNode {
  const visible = scene.flights.filter(({ share }) => share !== undefined || scene.lagMillis > 0);
  return visible.map((flight) => {
    const link = linkBetween(flight.from, flight.to);
    const [from] = link;
    const middle = pointAlong([link], 0.5);
    const rim = radius / (2 * Math.hypot(middle.x - from.x, middle.y - from.y));
    const at = (share: number): string => {
      const { x, y } = pointAlong([link], mix(rim, 1 - rim, share));
      return `${x}px ${y}px`;
    };
    const way = { "--from": at(0), "--via": at(0.5), "--to": at(1), "--flight": `${scene.lagMillis}ms` };
    const style = { translate: at(flight.share ?? 0.4), ...way };
    return (
      <g key={flight.order} className={flight.share === undefined ? "raft-travel" : "raft-placed"} style={style}>
        <Payload flight={flight} scene={scene} />
      </g>
    );
  });
}

function Payload({
  flight,
  scene,
}: Pick<Props, "scene"> & { readonly flight: KeyScene["flights"][number] }): ReactNode {
  const { kind, value, from, to } = flight;
  if (scene.members.some(({ name, absence }) => name === to && absence !== undefined)) return null;
  if (value !== undefined) return <Token ink={INK.act} sign={shortValue(value)} />;
  if (kind === "ask" || kind === "yes" || kind === "no")
    return scene.show.includes("timers") && <Token ink={VOTES[kind].ink} sign={VOTES[kind].sign()} />;
  if (kind === "ack") return scene.shops.some(({ status }) => status === "waits") && <circle r={6} fill={INK.good} />;
  const isHeartbeat = scene.members.some(({ name, role }) => name === from && role === "leader");
  return isHeartbeat && scene.show.includes("timers") && <circle r={3.5} fill={INK.act} />;
}

function Token({ ink, sign }: Readonly<Record<"ink" | "sign", string>>): ReactNode {
  return (
    <>
      <circle r={12} fill={ink} />
      <Label x={0} y={0} font="bold" ink={INK.paper}>
        {sign}
      </Label>
    </>
  );
}
