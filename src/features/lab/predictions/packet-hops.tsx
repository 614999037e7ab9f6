import "../../../pictures/views/views.css";
import { type ReactNode, useEffect, useState } from "react";
import { Hops } from "../../../pictures/drawings/network/wiring/hops.tsx";
import type { WiringPicture } from "../../../pictures/drawings/network/wiring/wiring.ts";
import { labelsOf, partIn, textIn } from "../../../ui/answers/answer.ts";
import { usePlayback } from "../../../ui/player/use-playback.ts";
import { Starting, useStatus } from "../../../workbench/starting.tsx";
import { type RecordedRun, recordRun } from "../../../workbench/watch/recorded-run.ts";
import { useScratchSession } from "../../../workbench/watch/use-scratch-session.ts";
import type { RunningLab } from "../loop/use-loop.ts";
import { answerIn, type Table } from "./parts.ts";

interface Props {
  readonly lab: RunningLab;
}

const HOP_MILLIS = 1400;

/** The picture of `pod-to-pod-cross-node/six-hops`. Each right row moves the packet of the lab's run across one link. */
export function PacketHops({ lab }: Props): ReactNode {
  const { card, position } = lab;
  const { session, restart } = useScratchSession(card.id);
  const ready = useStatus(session) === "ready" ? session : undefined;
  const [run, setRun] = useState<RecordedRun>();
  useEffect(() => ready && recordRun(ready, 0, setRun), [ready]);
  const data = run?.shown.drawing?.snapshot.pictures[0] as WiringPicture | undefined;
  const table = card.predictions.find((question) => question.kind === "table");
  if (data === undefined || table === undefined)
    return (
      <div className="studio-wait">
        <Starting session={session} isRestored={false} onStartOver={restart} />
      </div>
    );
  const links = position.steps.filter(({ question }) => question === table);
  const open = links.findIndex(({ isDone }) => !isDone);
  const crossed = open < 0 ? links.length : open;
  const marked = links.findIndex(({ id }) => id === position.current?.id);
  return (
    <div className="view lab-answer-picture" data-crossed={crossed}>
      <LastHop key={crossed} data={data} crossed={crossed} marked={marked} />
      <Frames lab={lab} table={table} count={crossed} />
    </div>
  );
}

function LastHop({ crossed, ...props }: Parameters<typeof Hops>[0]): ReactNode {
  const { share } = usePlayback(HOP_MILLIS);
  return <Hops {...props} crossed={crossed - 1 + share} />;
}

/** The headers so far, so that what changes from link to link stands out. */
function Frames({ lab, table, count }: Props & { readonly table: Table; readonly count: number }): ReactNode {
  const labelOf = labelsOf(lab.card, table.id);
  const answers = lab.state.result?.submission.answers ?? {};
  const cellOf = (row: string, column: string): string =>
    labelOf(textIn(partIn(answerIn(answers, { question: table, row }), column)));
  return (
    <table>
      <thead>
        <tr>
          {table.columns.map(({ id }) => (
            <th key={id}>{labelOf(id)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map((row, index) => (
          <tr key={row} aria-current={row === lab.position.current?.row}>
            {table.columns.map(({ id }) => (
              <td key={id}>{index < count ? cellOf(row, id) : "?"}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
