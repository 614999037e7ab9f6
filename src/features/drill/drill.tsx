import "./drill.lazy.css";
import { type Assumptions, DEFAULT_ASSUMPTIONS, type DrillInput, type DrillResult } from "@workbook/labs";
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { createReplayer } from "./replayer.ts";
import type { Application, AppliedPatch } from "../../kinds/drill/drill-store.ts";
import { type DrillCell, isSameCell } from "../../kinds/drill/protocol.ts";
import { preloadParts } from "../../runtime/client/new-worker.ts";
import { askToConfirm } from "../../ui/confirm.ts";
import { baselinesIn, EXAMPLE } from "./application.ts";
import { AppliedPatches } from "./applied-patches.tsx";
import { AssumptionControls } from "./assumption-controls.tsx";
import { Detail } from "./detail.tsx";
import { Notes } from "./notes.tsx";
import { Overview } from "./overview.tsx";
import { SourceBar } from "./source-bar.tsx";
import { drillText } from "./text/drill.ts";
import { useDrills } from "./use-drills.ts";
import { type OpenDrill, useKeptDrill } from "./use-kept-drill.ts";

const NO_PATCHES: readonly AppliedPatch[] = [];

/** The drill's page. It keeps the reader's work only in this tab, and puts nothing into the address. */
export function Drill(): ReactNode {
  const kept = useKeptDrill();
  return <OpenedDrill key={kept.opening} kept={kept} />;
}

function OpenedDrill({ kept }: { readonly kept: OpenDrill }): ReactNode {
  const { work, change } = kept;
  const { application = EXAMPLE, assumptions = DEFAULT_ASSUMPTIONS, patches = NO_PATCHES, chosen } = work;
  const detail = useRef<HTMLElement>(null);
  const [replayer] = useState(createReplayer);
  useEffect(() => {
    preloadParts(["drill"]);
    return replayer.close;
  }, [replayer]);
  const input = useMemo(() => inputOf(application, patches, assumptions), [application, assumptions, patches]);
  const inputBefore = useMemo(
    () => inputOf(application, patches.slice(0, -1), assumptions),
    [application, assumptions, patches],
  );
  const patched = patches.flatMap(({ results }) => results);
  const [drills, cancel] = useDrills(input, patched, chosen);
  const { overview, results, appliedPatch } = drills;
  const opening =
    results.find(({ status }) => status === "failed") ?? (drills.state === "running" ? undefined : results[0]);
  const cell = chosen ?? opening;
  const workload = overview?.workloads.find(({ id }) => id === cell?.workload);
  const open = async (next: Application): Promise<boolean> => {
    if (patches.length > 0 && !(await askToConfirm(drillText.discardSure(), drillText.discard()))) return false;
    const images = next.files === application.files ? assumptions.images : [];
    change({
      application: next,
      assumptions: { ...assumptions, images },
      patches: undefined,
      chosen: undefined,
      isPartial: undefined,
    });
    return true;
  };
  const apply = (text: string, fixed: readonly DrillResult[]): void =>
    change({ chosen: cellOf(cell), patches: [...patches, { text, assumptions, results: fixed }] });
  const choose = (next: DrillCell): void => {
    change({ chosen: next });
    // Below a long table, or on a phone, nothing would seem to happen.
    const top = detail.current?.getBoundingClientRect().top ?? 0;
    if (top > innerHeight * 0.8) detail.current?.scrollIntoView();
  };
  const assume = (next: Assumptions): void => change({ chosen: cellOf(cell), assumptions: next });
  const earlier = cell && earlierResult(patches, cell, assumptions);
  return (
    <div className="drill">
      <SourceBar application={application} onOpen={open} kept={kept} />
      <div className="drill-summary">
        <Overview
          application={application}
          drills={drills}
          chosen={cell}
          onChoose={choose}
          onCancel={cancel}
          onRunAgain={() => change({ patches: [...patches] })}
          onApply={apply}
        >
          {patches.length === 0 ? null : (
            <AppliedPatches
              input={input}
              replayer={replayer}
              text={appliedPatch}
              results={patched}
              onUndo={() => change({ patches: patches.slice(0, -1) })}
            />
          )}
        </Overview>
        <AssumptionControls assumptions={assumptions} overview={overview} onChange={assume} />
      </div>
      {cell === undefined || workload === undefined ? null : (
        <Detail
          ref={detail}
          cell={cell}
          workload={workload}
          drills={drills}
          earlier={earlier && { ...earlier, input: inputBefore }}
          replayer={replayer}
          onApply={apply}
        />
      )}
      <Notes overview={overview} unread={application.skipped} />
    </div>
  );
}

function inputOf(application: Application, patches: readonly AppliedPatch[], assumptions: Assumptions): DrillInput {
  const { files, unread = [], values, scope, release } = application;
  return {
    files,
    unread,
    values,
    baselines: baselinesIn(files),
    patches: patches.map(({ text }) => text),
    assumptions,
    ...(scope !== undefined && { paths: [scope] }),
    ...(release !== undefined && { release }),
  };
}

/** A whole result can stand for its cell, but need not be stored. */
function cellOf(cell: DrillCell | undefined): DrillCell | undefined {
  return cell && { workload: cell.workload, id: cell.id };
}

/** The failure that the latest patch was applied for, unless the assumptions have changed since. */
function earlierResult(
  patches: readonly AppliedPatch[],
  cell: DrillCell,
  assumptions: Assumptions,
): { readonly text: string; readonly result: DrillResult } | undefined {
  const latest = patches.at(-1);
  if (latest === undefined || JSON.stringify(latest.assumptions) !== JSON.stringify(assumptions)) return undefined;
  const result = latest.results.find((candidate) => isSameCell(cell, candidate));
  return result && { text: latest.text, result };
}
