import "./drill.lazy.css";
import { type Assumptions, DEFAULT_ASSUMPTIONS, type DrillInput, type DrillResult } from "@workbook/labs";
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { createReplayer } from "./replayer.ts";
import { type DrillCell, isSameCell } from "../../kinds/drill/protocol.ts";
import { preloadParts } from "../../runtime/client/new-worker.ts";
import { askToConfirm } from "../../ui/confirm.ts";
import { type Application, baselinesIn, EXAMPLE, PASTED } from "./application.ts";
import { AppliedPatches } from "./applied-patches.tsx";
import { AssumptionControls } from "./assumption-controls.tsx";
import { Detail } from "./detail.tsx";
import { Notes } from "./notes.tsx";
import { Overview } from "./overview.tsx";
import { SourceBar } from "./source-bar.tsx";
import { drillText } from "./text/drill.ts";
import { useDrills } from "./use-drills.ts";

/** A patch that the reader has applied, with the input and the failures that it was found for. */
interface Step {
  readonly text: string;
  readonly input: DrillInput;
  readonly results: readonly DrillResult[];
}

interface Work {
  readonly application: Application;
  readonly assumptions: Assumptions;
  readonly steps: readonly Step[];
  readonly chosen: DrillCell | undefined;
  readonly draft?: string | undefined;
}

/** Outlasts a visit to a chapter, but not a reload. */
let kept: Work = { application: EXAMPLE, assumptions: DEFAULT_ASSUMPTIONS, steps: [], chosen: undefined };

/** The drill's page. It keeps the reader's files only in memory, and puts nothing into the address. */
export function Drill(): ReactNode {
  const [application, setApplication] = useState(kept.application);
  const [assumptions, setAssumptions] = useState(kept.assumptions);
  const [steps, setSteps] = useState(kept.steps);
  const [chosen, setChosen] = useState(kept.chosen);
  const [draft, setDraft] = useState(kept.draft);
  useEffect(() => {
    kept = { application, assumptions, steps, chosen, draft };
  }, [application, assumptions, steps, chosen, draft]);
  useQuestionBeforeUnload(steps.length > 0 || draft !== undefined || PASTED in application.files);
  const detail = useRef<HTMLElement>(null);
  const [replayer] = useState(createReplayer);
  useEffect(() => {
    preloadParts(["drill"]);
    return replayer.close;
  }, [replayer]);
  const input = useMemo((): DrillInput => {
    const { files, unread = [], values, scope, release } = application;
    const patches = steps.map(({ text }) => text);
    return {
      files,
      unread,
      values,
      baselines: baselinesIn(files),
      patches,
      assumptions,
      ...(scope !== undefined && { paths: [scope] }),
      ...(release !== undefined && { release }),
    };
  }, [application, assumptions, steps]);
  const patched = steps.flatMap(({ results }) => results);
  const [drills, cancel] = useDrills(input, patched, chosen);
  const { overview, results, appliedPatch } = drills;
  const opening =
    results.find(({ status }) => status === "failed") ?? (drills.state === "running" ? undefined : results[0]);
  const cell = chosen ?? opening;
  const workload = overview?.workloads.find(({ id }) => id === cell?.workload);
  const open = async (next: Application): Promise<boolean> => {
    if (steps.length > 0 && !(await askToConfirm(drillText.discardSure(), drillText.discard()))) return false;
    setApplication(next);
    setSteps([]);
    setChosen(undefined);
    if (next.files !== application.files) setAssumptions({ ...assumptions, images: [] });
    return true;
  };
  const apply = (text: string, fixed: readonly DrillResult[]): void => {
    setChosen(cell);
    setSteps([...steps, { text, input, results: fixed }]);
  };
  const choose = (next: DrillCell): void => {
    setChosen(next);
    // Below a long table, or on a phone, nothing would seem to happen.
    const top = detail.current?.getBoundingClientRect().top ?? 0;
    if (top > innerHeight * 0.8) detail.current?.scrollIntoView();
  };
  const assume = (next: Assumptions): void => {
    setChosen(cell);
    setAssumptions(next);
  };
  return (
    <div className="drill">
      <SourceBar application={application} onOpen={open} draft={draft} onDraft={setDraft} />
      <div className="drill-summary">
        <Overview
          application={application}
          drills={drills}
          chosen={cell}
          onChoose={choose}
          onCancel={cancel}
          onRunAgain={() => setSteps([...steps])}
          onApply={apply}
        >
          {steps.length === 0 ? null : (
            <AppliedPatches
              input={input}
              replayer={replayer}
              text={appliedPatch}
              results={patched}
              onUndo={() => setSteps(steps.slice(0, -1))}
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
          earlier={earlierResult(steps, cell, assumptions)}
          replayer={replayer}
          onApply={apply}
        />
      )}
      <Notes overview={overview} unread={application.skipped} />
    </div>
  );
}

/** Nothing is stored, so the browser asks before a reload discards the patches or typed YAML. */
function useQuestionBeforeUnload(hasWork: boolean): void {
  useEffect(() => {
    const ask = (event: Event): void => event.preventDefault();
    if (hasWork) addEventListener("beforeunload", ask);
    return () => removeEventListener("beforeunload", ask);
  }, [hasWork]);
}

/** The failure that the latest patch was applied for, unless the assumptions have changed since. */
function earlierResult(
  steps: readonly Step[],
  cell: DrillCell,
  assumptions: Assumptions,
): (Step & { readonly result: DrillResult }) | undefined {
  const step = steps.at(-1);
  const result = step?.results.find((candidate) => isSameCell(cell, candidate));
  return result !== undefined && step?.input.assumptions === assumptions ? { ...step, result } : undefined;
}
