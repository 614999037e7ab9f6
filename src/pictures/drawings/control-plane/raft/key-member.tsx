// One member with its copy of the key. It is drawn around the origin.
import type { ReactNode } from "react";
import { raftText } from "../../../text/raft.ts";
import { Clickable, type Clicks } from "../../kit/controls/clickable.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { Chip, chipWidth } from "../../kit/shapes/chip.tsx";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { KeyButton } from "./key-button.tsx";
import { Teapot } from "./key-figures.tsx";
import { hasTermLine, type KeyLayout, LINE_HEIGHT } from "./key-layout.ts";
import type { KeyScene, DrawnMember } from "./key-model.ts";

interface Props {
  readonly member: DrawnMember;
  readonly scene: KeyScene;
  readonly layout: KeyLayout;
}

interface HolderProps extends Props {
  /** The color behind it. */
  readonly backing: string;
}

const CROWN = "M-11 0-13-13-6-7 0-16 6-7 13-13 11 0Z";
export const POWER = "M0-6.5V0M-3.8-4A5.5 5.5 0 1 0 3.8-4";
const SCISSORS = "M-4-7 2.5 2.5M4-7-2.5 2.5M-4 2a2.2 2.2 0 1 0 .01 0M4 2a2.2 2.2 0 1 0 .01 0";
const RECONNECT = "M-6 0H6M0-6V6";
/** A site without power, in either theme. */
export const NIGHT = { fill: "#08090f", ink: "#e4e6ee", dimInk: "#8d93a6" };
const MINUS = "M-6 0H6";
const LOGGED_MAX = 3;
/** Keeps a switch below the name of even the smallest member. */
const SWITCH_DROP = 20;

export function statusOf({ absence, role, term = 0 }: DrawnMember, { show }: KeyScene): string {
  if (absence !== undefined) return raftText[absence]();
  if (role === "leader" && show.includes("terms") && !hasTermLine(show)) return raftText.leaderIn({ term });
  if (role === "leader" || role === "follower" || role === "learner") return raftText[role]();
  return role?.endsWith("candidate") === true ? raftText.candidate() : "";
}

export function detailsOf({ revision = 0, term = 0, writes = [] }: DrawnMember, { show }: KeyScene): readonly string[] {
  const values = writes.slice(-LOGGED_MAX).map(({ value }) => shortValue(value));
  return [
    ...(hasTermLine(show) ? [raftText.term({ term })] : []),
    ...(show.includes("revisions") ? [raftText.revision({ revision })] : []),
    ...(show.includes("logs") ? [raftText.log({ values: values.join(", ") })] : []),
  ];
}

export function shortValue(value = "–"): string {
  return value.length > 3 ? `${value.slice(0, 2)}…` : value;
}

function toneOf({ absence, role, hasQuorum }: DrawnMember): string {
  if (absence !== undefined) return "plain";
  if (role === "leader") return "act";
  return hasQuorum === true && role === "follower" ? "good" : "wait";
}

export function KeyHolder({ member, scene, layout, backing }: HolderProps): ReactNode {
  const { name, absence, value, timer } = member;
  const { radius, isFlat } = layout;
  const tone = toneOf(member);
  const isLeader = tone === "act";
  const isUnpowered = layout.sites.some(({ hosts, hasLostPower }) => hasLostPower && hosts.includes(name));
  const [fill, ink] = isLeader
    ? [INK.act, "var(--on-act)"]
    : isUnpowered
      ? [NIGHT.fill, NIGHT.dimInk]
      : ["var(--tone-soft)", "var(--tone)"];
  if (member.state === undefined) return <Unstarted radius={radius} />;
  if (scene.sites.length > 0 && member.id === undefined)
    return <circle r={radius} fill="none" stroke={INK.edge} strokeDasharray="4 5" />;
  return (
    <g data-tone={tone} className="raft-pop">
      <circle
        r={radius}
        fill={fill}
        stroke={absence === undefined ? "var(--tone-line)" : INK.edge}
        strokeWidth={1.5}
        strokeDasharray={absence && "4 5"}
      />
      {scene.show.includes("timers") && timer !== undefined && (
        <circle
          className="raft-countdown"
          r={radius}
          transform="rotate(-90)"
          pathLength={100}
          fill="none"
          stroke={timer.hasMissed ? INK.wait : "var(--tone)"}
          strokeWidth={5}
          strokeDasharray="100 101"
          strokeDashoffset={100 - (100 * timer.left) / timer.timeout}
        />
      )}
      <g transform={`translate(0 ${-radius - 4})`} strokeWidth={1.5}>
        {isLeader && <path className="raft-pop" d={CROWN} fill="#f2b91f" stroke={INK.wait} />}
      </g>
      <Label x={0} y={-0.3 * radius} ink={ink} font="bold">
        {name}
      </Label>
      <g transform={`scale(${radius / 52}) translate(-17 19)`}>
        <Teapot ink={ink} />
      </g>
      <text
        key={value}
        className="raft-pop drawing-bold"
        x={0.3 * radius}
        y={0.55 * radius}
        textAnchor="middle"
        color={ink}
        style={{ fontSize: (shortValue(value).length > 1 ? 0.4 : 0.56) * radius }}
      >
        {shortValue(value)}
      </text>
      {isFlat ? null : <Details member={member} scene={scene} layout={layout} backing={backing} />}
    </g>
  );
}

/** A listed member that has no machine. */
function Unstarted({ radius }: Pick<KeyLayout, "radius">): ReactNode {
  return (
    <g className="raft-pop">
      <circle r={radius} fill={INK.paper} stroke={INK.bad} strokeWidth={1.5} strokeDasharray="4 5" />
      <Label x={0} y={radius + 12} ink={INK.plain}>
        {raftText.unstarted()}
      </Label>
    </g>
  );
}

function Details({ member, scene, layout: { radius }, backing }: HolderProps): ReactNode {
  const lines =
    scene.sites.length > 0 ? [] : [...detailsOf(member, scene), statusOf(member, scene)].filter((line) => line !== "");
  const logLine = scene.show.includes("logs") ? Number(scene.show.includes("revisions")) : undefined;
  return lines.map((line, index) => (
    <g key={index} transform={placeAt({ x: 0, y: radius + 14 + index * LINE_HEIGHT })}>
      {/* Links pass behind the text. */}
      <rect
        x={-widthOf(line) / 2 - 3}
        y={-LINE_HEIGHT / 2}
        width={widthOf(line) + 6}
        height={LINE_HEIGHT}
        fill={backing}
      />
      {index === logLine ? (
        <Log member={member} />
      ) : (
        <Label x={0} y={0} ink="var(--tone)">
          {line}
        </Label>
      )}
    </g>
  ));
}

/** The latest writes. One that the member does not know to be committed is dashed, and an overwritten one struck out. */
function Log({ member: { writes = [], overwritten } }: Pick<Props, "member">): ReactNode {
  const kept = writes.map(({ value, isCommitted }) => ({ value, tone: isCommitted ? "plain" : "wait" }) as const);
  const struck = overwritten === undefined ? [] : [{ value: overwritten, tone: "bad" } as const];
  const entries = [...kept, ...struck].slice(-LOGGED_MAX);
  const pitch = Math.max(0, ...entries.map(({ value }) => chipWidth(shortValue(value)))) + 3;
  const left = (widthOf(raftText.logName()) - entries.length * pitch) / 2;
  return (
    <>
      <Label x={left - 2} y={0} anchor="end" ink="var(--tone)">
        {raftText.logName()}
      </Label>
      {entries.map(({ value, tone }, index) => (
        <g key={index} transform={placeAt({ x: left + (index + 0.5) * pitch, y: 0 })}>
          <Chip x={0} y={0} text={shortValue(value)} tone={tone} isDashed={tone === "wait"} />
          {tone === "bad" && <path d="M-8 8 8-8" stroke={INK.bad} strokeWidth={1.5} />}
        </g>
      ))}
    </>
  );
}

/** Each switch takes a click on the whole member, the last one first. */
export function Switches({
  member,
  scene,
  layout: { radius },
  clicks,
}: Props & { readonly clicks: Clicks }): ReactNode {
  const { name, state, id } = member;
  const isConnected = scene.links.some(({ between, cutBy }) => between.includes(name) && cutBy.length === 0);
  const switches = [
    { target: { kind: "Cable", name, isUp: isConnected }, side: -1, icon: isConnected ? SCISSORS : RECONNECT },
    { target: { kind: "Member", name, isUp: state !== "stopped" }, side: 1, icon: POWER },
    // A new leader refuses its own removal for some seconds, so only followers offer it.
    ...(id !== undefined && member.role === "follower" && scene.acceptsWrites && scene.running === scene.voters
      ? [{ target: { kind: "Remove", name, id }, side: 1, icon: MINUS }]
      : []),
  ];
  if (state === undefined) return null;
  const controls = switches.map(({ target, side, icon }) => (
    <Clickable key={target.kind} target={target} clicks={clicks}>
      <circle className="sheet-switch" r={radius} />
      <g transform={placeAt({ x: side * radius, y: SWITCH_DROP })} stroke={INK.act} strokeWidth={1.8}>
        <circle className="drawing-knob" r={12} fill={INK.paper} />
        <path d={icon} fill="none" />
      </g>
    </Clickable>
  ));
  return (
    <>
      {controls}
      {!isConnected && (
        <KeyButton y={radius + 36} target={{ kind: "Question", name }} clicks={clicks} text={raftText.read()} />
      )}
    </>
  );
}
