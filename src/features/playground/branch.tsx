import type { Fault } from "@workbook/engine";
import { type CSSProperties, type ReactNode, useRef, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { Transcript } from "../../runtime/console/console.ts";
import type { Drafts } from "../../runtime/protocol/draft.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { playgroundText } from "./text/playground.ts";
import { workbenchText } from "../../workbench/text/workbench.ts";
import { EditDialog } from "../../workbench/editor/edit-dialog.tsx";
import { Divider, usePaneSize } from "../../workbench/panes/split.tsx";
import { RegionSuffix } from "../../ui/region-label.ts";
import { Stage } from "../../workbench/cluster/stage.tsx";
import { Terminal } from "../../workbench/terminal/terminal.tsx";
import { useViewChoice, type ViewChoice, ViewTabs } from "../../workbench/cluster/view-choice.tsx";
import { Experiments } from "./experiments.tsx";
import { Faults } from "./faults.tsx";
import { PlaygroundFiles } from "./playground-files.tsx";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  /** The session whose clock runs: the branch's own, or that of the branch it was forked from. */
  readonly clock: Session;
  readonly transcript: Transcript;
  readonly drafts?: Drafts | undefined;
  /** Set while there are two branches. */
  readonly name: string | undefined;
  readonly remark?: string;
  readonly choice?: ViewChoice;
}

const PANES = { terminal: workbenchText.terminal, files: workbenchText.files, experiments: playgroundText.experiments };

/** One cluster with its views, terminal, files and experiments. Where there is no room for all three tools, they are tabs. */
export function Branch({ card, session, clock, transcript, drafts, name, remark, choice }: Props): ReactNode {
  const localChoice = useViewChoice(card, session);
  const [front, setFront] = useState("terminal");
  const type = useRef<(line: string) => void>(undefined);
  const width = usePaneSize("playground.files", 34);
  const height = usePaneSize("playground.top", 64);
  const sizes = { "--files": `${width.share}%`, "--top": `${height.share}%` } as CSSProperties;
  const startClock = (): void => (clock.state().frame?.pace === 0 ? clock.setPace(1) : undefined);
  const run = (lines: readonly string[]): void => {
    for (const line of lines) type.current?.(line);
    startClock();
    setFront("terminal");
  };
  const act = (fault: Fault): void => {
    session.act(fault);
    startClock();
  };
  return (
    <RegionSuffix value={name === undefined ? "" : ` (${name})`}>
      <div className="pg-branch" data-front={front} style={sizes}>
        {name === undefined ? null : (
          <h2>
            {name} <small>{remark}</small>
          </h2>
        )}
        <Faults cluster={card.id} session={session} onAct={act}>
          <Stage
            card={card}
            session={session}
            choice={choice ?? localChoice}
            head={<ViewTabs choice={choice ?? localChoice} />}
          />
        </Faults>
        <Divider label={workbenchText.resizeTerminal()} direction="rows" size={height} />
        <span className="wb-tabs pg-tabs" role="group" aria-label={playgroundText.panes()}>
          {Object.entries(PANES).map(([pane, label]) => (
            <button key={pane} type="button" aria-pressed={pane === front} onClick={() => setFront(pane)}>
              {label()}
            </button>
          ))}
        </span>
        <Terminal session={session} transcript={transcript} onReady={(console) => (type.current = console.type)} />
        <PlaygroundFiles card={card} session={session} onApply={() => run(card.handIn)} />
        <Divider label={workbenchText.resizeFiles()} direction="columns" size={width} />
        <Experiments session={session} onRun={run} />
        <EditDialog session={session} drafts={drafts} />
      </div>
    </RegionSuffix>
  );
}
