// What is below the members: the counts that must reach the quorum.
import type { ReactNode } from "react";
import { raftText } from "../../../text/raft.ts";
import type { Box } from "../../../views/geometry.ts";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { columnOf, goalAt } from "./key-layout.ts";
import type { KeyScene, VoterLoss } from "./key-model.ts";

interface Props {
  readonly scene: KeyScene;
  readonly box: Box;
}

const MARK_SPACING = 24;

interface Tally {
  readonly text: string;
  readonly count: number;
  readonly ink: string;
  /** Below the marks. */
  readonly label: string;
  /** Whether the quorum is still to be found. */
  readonly isSecret?: boolean;
}

/** The one count that the scene shows. Votes matter more than copies while there is no leader. */
function tallyOf(scene: KeyScene): Tally | undefined {
  const { show, voters, acceptsWrites, quorum } = scene;
  const against = (text: string, count: number): Tally => ({
    text,
    count,
    ink: count >= quorum ? INK.good : INK.wait,
    label: raftText.quorum(),
  });
  if (voters === undefined) return undefined;
  if (show.includes("quorum")) return countRunning(scene, voters);
  if (show.includes("copies") && (acceptsWrites || !show.includes("votes")))
    return against(raftText.copies(), countCopies(scene));
  if (!show.includes("votes")) return undefined;
  // The leader that has a quorum, or else the strongest candidate.
  const [best] = scene.members
    .filter(
      ({ absence, hasQuorum, role, voters: votes = 0 }) =>
        absence === undefined && votes > 0 && (hasQuorum === true || role !== "leader"),
    )
    .toSorted(
      (a, b) =>
        Number(b.hasQuorum) - Number(a.hasQuorum) || (b.term ?? 0) - (a.term ?? 0) || (b.voters ?? 0) - (a.voters ?? 0),
    );
  return against(best === undefined ? raftText.votes() : raftText.votesFor({ name: best.name }), best?.voters ?? 0);
}

function countRunning(scene: KeyScene, total: number): Tally {
  const { running: count, quorum, acceptsWrites } = scene;
  const text = raftText.running({ count, total });
  if (count < quorum) return { text, count, ink: INK.bad, label: `✕ ${raftText.noQuorum()}` };
  const isSecret = goalAt(scene, "count") !== undefined && count > quorum;
  const label = acceptsWrites ? raftText.quorum() : raftText.electing();
  return {
    text,
    count,
    isSecret,
    ink: acceptsWrites ? INK.good : INK.wait,
    label: isSecret ? raftText.unknownQuorum() : label,
  };
}

/** How many members have the latest write in their logs. */
function countCopies({ members }: KeyScene): number {
  const all = members.flatMap(({ writes = [] }) => writes).toSorted((a, b) => a.index - b.index);
  return all.filter(({ index, value }) => index === all.at(-1)?.index && value === all.at(-1)?.value).length;
}

/** A mark for each voter, and a frame around those that make a quorum, unless that number is still to be found. */
export function QuorumCount({ scene, box }: Props): ReactNode {
  const { voters = 0, quorum } = scene;
  const tally = tallyOf(scene);
  if (tally === undefined) return null;
  const { text, count, ink, label, isSecret = false } = tally;
  return (
    <g transform={placeAt({ x: box.x + box.width / 2, y: box.y + 16 })}>
      <Label x={-8} y={0} anchor="end" ink={INK.plain}>
        {text}
      </Label>
      {Array.from({ length: voters }, (_, index) => (
        <circle
          key={index}
          cx={(index + 0.5) * MARK_SPACING}
          r={8}
          fill={index < count ? ink : "none"}
          stroke={INK.edge}
        />
      ))}
      {!isSecret && (
        <rect y={-11} width={quorum * MARK_SPACING} height={22} rx={11} fill="none" stroke={ink} strokeWidth={1.5} />
      )}
      <Label x={(quorum * MARK_SPACING) / 2} y={18} ink={ink}>
        {label}
      </Label>
    </g>
  );
}

export function resultOf({ left }: VoterLoss, { voters, quorum }: KeyScene): string {
  const sign = left >= quorum ? "" : "✕ ";
  return `${sign}${raftText.left({ count: left, total: voters ?? "?" })}`;
}

export function Losses({ scene, box }: Props): ReactNode {
  return scene.losses.map((loss, index) => {
    const cell = columnOf(box, index, scene.losses.length);
    const isSurvived = loss.left >= scene.quorum;
    const line = { x: cell.x + cell.width / 2, room: cell.width, ink: "var(--tone)" };
    return (
      <g key={loss.name} data-tone={isSurvived ? "good" : "bad"}>
        <rect
          {...cell}
          rx={8}
          fill="var(--tone-soft)"
          stroke="var(--tone)"
          strokeDasharray={isSurvived ? undefined : "4 4"}
        />
        <Text {...line} y={cell.y + 11} text={raftText.without({ name: loss.name })} />
        <Text {...line} y={cell.y + 29} text={resultOf(loss, scene)} font="bold" />
      </g>
    );
  });
}
