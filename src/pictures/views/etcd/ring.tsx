import type { RaftMemberView, RaftMoment, RaftView } from "@workbook/engine";
import type { CSSProperties, ReactNode } from "react";
import { etcdViewText } from "../../text/etcd-view.ts";
import { interpolate, type Point } from "../geometry.ts";
import type { LiveControls } from "../view-props.ts";
import { FLIGHT_MILLIS } from "./slow-motion.ts";
import type { SlowMotion } from "./use-slow-motion.ts";

type ShownMember = Pick<RaftMemberView, "name" | "address" | "state" | "role" | "term" | "leader" | "timer">;

export function roleOf({ state, role, leader }: ShownMember): string {
  if (state !== "running") return etcdViewText[`state.${state}`]();
  return role === "follower" && leader === undefined ? etcdViewText.noLeader() : etcdViewText[`role.${role}`]();
}

function toneOf({ state, role, leader }: ShownMember): string {
  if (state !== "running") return state === "stopped" ? "bad" : "wait";
  if (role === "leader") return "act";
  return role === "learner" || (role === "follower" && leader !== undefined) ? "good" : "wait";
}

function styleAt({ x, y }: Point): CSSProperties {
  return { left: `${x.toFixed(1)}%`, top: `${y.toFixed(1)}%` };
}

function flightOf(from: Point, to: Point): CSSProperties {
  const start = styleAt(interpolate(from, to, 0.17));
  const end = styleAt(interpolate(from, to, 0.83));
  return { ...end, "--left": start.left, "--top": start.top, "--flight": `${FLIGHT_MILLIS}ms` } as CSSProperties;
}

interface Props extends SlowMotion {
  readonly data: RaftView;
  readonly live: LiveControls | undefined;
}

/** The members in a circle. In the workbench, a member is a button that crashes it, and each link has one that cuts it. */
export function Ring({ data: { members, links, inFlight }, moment, isRunning, live }: Props): ReactNode {
  const indexOf = (name: string): number => members.findIndex((member) => member.name === name);
  const pointOf = (name: string): Point => {
    const angle = (2 * Math.PI * indexOf(name)) / members.length;
    return members.length === 3
      ? { x: 50 + 38 * Math.sin(angle), y: 58 - 41 * Math.cos(angle) }
      : { x: 50 + 35 * Math.sin(angle), y: (members.length === 5 ? 52 : 49) - 37 * Math.cos(angle) };
  };
  const isDrawn = ({ from, to }: { readonly from: string; readonly to: string }): boolean =>
    indexOf(from) >= 0 && indexOf(to) >= 0;
  const heartbeatReceivers =
    isRunning && (moment?.sent.length ?? 0) === 0
      ? members.filter((member) => receivesHeartbeats(member, members, links))
      : [];
  return (
    <div className="raft-ring" data-many={members.length > 3 ? "" : undefined}>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {links.map(({ between: [one, other], cutBy }) => {
          const from = pointOf(one);
          const to = pointOf(other);
          return (
            <path
              key={`${one} ${other}`}
              d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
              data-cut={cutBy.length > 0 ? "" : undefined}
            />
          );
        })}
      </svg>
      {links.map((link) => {
        const [one, other] = link.between;
        // Diameters all cross in the middle, so their buttons move aside.
        const share = (indexOf(other) - indexOf(one)) * 2 === members.length ? 0.36 : 0.5;
        return (
          <Link key={`${one} ${other}`} link={link} at={interpolate(pointOf(one), pointOf(other), share)} live={live} />
        );
      })}
      {heartbeatReceivers.map(({ name, leader = "" }) => (
        <i key={`${leader} ${name}`} className="raft-heartbeat" style={flightOf(pointOf(leader), pointOf(name))} />
      ))}
      {moment?.sent.filter(isDrawn).map(({ order, from, to, kind }) => (
        <Message key={order} kind={kind} style={flightOf(pointOf(from), pointOf(to))} />
      ))}
      {(moment === undefined && !isRunning ? inFlight : []).filter(isDrawn).map(({ order, from, to }) => (
        <i key={order} className="raft-waiting" style={styleAt(interpolate(pointOf(from), pointOf(to), 0.33))} />
      ))}
      {members.map((member) => (
        <Member key={member.name} member={member} at={pointOf(member.name)} live={live} />
      ))}
    </div>
  );
}

function receivesHeartbeats(
  { name, leader, timer }: RaftMemberView,
  members: RaftView["members"],
  links: RaftView["links"],
): boolean {
  const isCut = links.some(
    ({ between: ends, cutBy }) => cutBy.length > 0 && ends.includes(name) && ends.includes(leader ?? ""),
  );
  const isLeading = members.some(
    (member) => member.name === leader && member.role === "leader" && member.state === "running",
  );
  return isLeading && !isCut && timer?.hasMissed === false;
}

type Kind = RaftMoment["sent"][number]["kind"];

const SIGNS: Readonly<Record<Kind, readonly [tone: string, path: string]>> = {
  ask: ["wait", "M-2.6-2.2a2.6 2.6 0 1 1 2.6 2.8v.4M0 4.2v.1"],
  yes: ["good", "M-4 0-1 3 4-3"],
  no: ["bad", "M-3-3 3 3M3-3-3 3"],
  entries: ["act", "M-3.5-3h7M-3.5 0h7M-3.5 3h7"],
  ack: ["act", "M-4 0-1 3 4-3"],
};

export function Message({ kind, style }: { readonly kind: Kind; readonly style?: CSSProperties }): ReactNode {
  const [tone, path] = SIGNS[kind];
  return (
    <span className="raft-message" data-tone={tone} data-kind={kind} style={style} aria-hidden="true">
      <svg viewBox="-8 -8 16 16">
        <path d={path} />
      </svg>
    </span>
  );
}

interface PartProps {
  readonly at: Point;
  readonly live: Pick<LiveControls, "act"> | undefined;
}

/** The ring around a member is its election timer. */
function Member({ member, at, live }: PartProps & { readonly member: ShownMember }): ReactNode {
  const { name, address, state, term, timer } = member;
  const shared = { className: "raft-member", "data-tone": toneOf(member), style: styleAt(at) };
  const content = (
    <>
      {timer === undefined ? null : (
        <svg
          className="raft-timer"
          viewBox="0 0 40 40"
          aria-hidden="true"
          data-tone={timer.hasMissed ? "wait" : toneOf(member)}
        >
          <circle
            cx={20}
            cy={20}
            r={18.5}
            pathLength={100}
            style={{ strokeDashoffset: Math.round(100 - (100 * timer.left) / timer.timeout) }}
          />
        </svg>
      )}
      <strong>{name}</strong> <span className="raft-role">{roleOf(member)}</span>{" "}
      <span>{etcdViewText.term({ term })}</span>
    </>
  );
  if (live === undefined) return <div {...shared}>{content}</div>;
  const kind = state === "stopped" ? "restart" : "kill";
  return (
    <button
      type="button"
      {...shared}
      title={(kind === "kill" ? etcdViewText.crash : etcdViewText.restart)({ name })}
      onClick={() => live.act({ kind, process: address })}
    >
      {content}
    </button>
  );
}

function Link({ link, at, live }: PartProps & { readonly link: RaftView["links"][number] }): ReactNode {
  const [one, other] = link.between;
  const isCut = link.cutBy.length > 0;
  const shared = { className: "raft-link", "data-tone": isCut ? "bad" : "plain", style: styleAt(at) };
  const toggle = (): void => {
    for (const id of link.cutBy) live?.act({ kind: "heal", id });
    if (!isCut) live?.act({ kind: "partition", id: `${one} ${other}`, between: [one, other] });
  };
  const label = (isCut ? etcdViewText.restore : etcdViewText.cut)({ one, other });
  if (live === undefined)
    return isCut ? (
      <span {...shared} role="img" aria-label={etcdViewText.isCut({ one, other })}>
        ✕
      </span>
    ) : null;
  return (
    <button type="button" {...shared} aria-label={label} title={label} onClick={toggle}>
      {isCut ? "✕" : "✂\uFE0E"}
    </button>
  );
}
