// The members stand in a row, which the handle cuts in two. Above each side is a client that has written to it.
import type { ReactNode } from "react";
import { dividersText } from "../../../text/dividers.ts";
import { raftText } from "../../../text/raft.ts";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { Face } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { Chip } from "../../kit/shapes/chip.tsx";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { layOutKey } from "./key-layout.ts";
import { KeyHolder } from "./key-member.tsx";
import type { DrawnMember, KeyScene, RaftShop } from "./key-model.ts";

type Write = NonNullable<RaftShop["steps"]>[number];

const ROWS = { name: 9, client: 40, write: 84, top: 110, members: 176, caption: 226, bottom: 240, rail: 288 };
const MEMBER = { radiusMax: 36, gap: 5 };
const CLIENT = { radius: 19, gap: 26 };
/** Between the cut and either side. */
const CUT_GAP = 3;
/** `HandleVerdict` enlarges its text, and puts a badge before it. */
const VERDICT = { scale: 1.25, badge: 24 };

export function CutScene(props: HandleProps<KeyScene>): ReactNode {
  const { data: scene, size, handle } = props;
  const { members, shops } = scene;
  const [left, right] = shops[0]?.steps ?? [];
  if (left === undefined || right === undefined) return null;
  const pitch = (size.width - 2) / members.length;
  const xOf = (count: number): number => 1 + count * pitch;
  const cut = countLeftOfCut(scene);
  // A flat layout leaves out the members' roles.
  const layout = {
    ...layOutKey(scene, size),
    isFlat: true,
    radius: Math.min(MEMBER.radiusMax, pitch / 2 - MEMBER.gap),
  };
  const [leftX, rightX] = [xOf(0.5), xOf(members.length - 0.5)];
  const room = (rightX - leftX) / 2 - CLIENT.gap;
  const rightResult = resultOf(right);
  const rightWidth = Math.min(room, VERDICT.badge + VERDICT.scale * widthOf(rightResult.text, "bold"));
  return (
    <HandleSheet {...props} rail={{ y: ROWS.rail, xOf, text: dividersText.cut(), stemTo: ROWS.top - 12 }}>
      <Side members={members.slice(0, cut)} from={xOf(0)} to={xOf(cut) - CUT_GAP} />
      <Side members={members.slice(cut)} from={xOf(cut) + CUT_GAP} to={xOf(members.length)} />
      {members.map((member, index) => (
        <g key={member.name} transform={placeAt({ x: xOf(index + 0.5), y: ROWS.members })}>
          <KeyHolder member={member} scene={scene} layout={layout} backing="none" />
        </g>
      ))}
      <Client x={leftX} write={left} />
      <Client x={rightX} write={right} />
      <HandleVerdict handle={handle} x={leftX + CLIENT.gap} y={ROWS.client} room={room} />
      <HandleVerdict
        handle={{ ...handle, result: rightResult }}
        x={rightX - CLIENT.gap - rightWidth}
        y={ROWS.client}
        room={room}
      />
    </HandleSheet>
  );
}

/** The first member, and those that it reaches. */
function countLeftOfCut({ members: [first], links }: KeyScene): number {
  return 1 + links.filter(({ between, cutBy }) => cutBy.length === 0 && between.includes(first?.name ?? "")).length;
}

/** The figure's own result is about the left client. This is the same for the right one. */
function resultOf({ outcome }: Write): { readonly tone: "good" | "bad"; readonly text: string } {
  return outcome === "confirmed"
    ? { tone: "good", text: raftText.committed() }
    : { tone: "bad", text: raftText.timedOut() };
}

interface SideProps extends Readonly<Record<"from" | "to", number>> {
  readonly members: readonly DrawnMember[];
}

/** Members that still reach each other. */
function Side({ members, from, to }: SideProps): ReactNode {
  const hasQuorum = members.some((member) => member.hasQuorum === true);
  const tone = hasQuorum ? "good" : "bad";
  return (
    <>
      <rect
        className="handle-glide"
        x={from}
        y={ROWS.top}
        width={to - from}
        height={ROWS.bottom - ROWS.top}
        rx={10}
        fill={INK[tone]}
        fillOpacity={0.07}
        stroke={INK[tone]}
        strokeDasharray={hasQuorum ? undefined : "4 4"}
      />
      <Label x={(from + to) / 2} y={ROWS.caption} font="bold" ink={INK[tone]} room={to - from}>
        {hasQuorum ? raftText.quorum() : raftText.noQuorum()}
      </Label>
    </>
  );
}

function Client({ x, write }: { readonly x: number; readonly write: Write }): ReactNode {
  const { tone } = resultOf(write);
  const way = [ROWS.client + CLIENT.radius, ROWS.top].map((y) => ({ x, y }));
  return (
    <>
      <Label x={x} y={ROWS.name} font="bold" ink={INK.plain}>
        {raftText.client()}
      </Label>
      <Wire points={way} ink={INK[tone]} isDashed={tone === "bad"} />
      <Face x={x} y={ROWS.client} radius={CLIENT.radius} mood={tone === "good" ? "happy" : "angry"} />
      <Chip x={x} y={ROWS.write} text={raftText.stepWrite({ value: write.value ?? "" })} tone={tone} />
    </>
  );
}
