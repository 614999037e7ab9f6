import {
  acceptanceOf,
  assumedIn,
  DRILL_IDS,
  type DrillOverview,
  type DrillProblem,
  type DrillResult,
} from "@workbook/labs";
import { type ReactNode, useId } from "react";
import type { Application } from "../../kinds/drill/drill-store.ts";
import { type DrillCell, isSameCell } from "../../kinds/drill/protocol.ts";
import { drillText } from "./text/drill.ts";
import { gap } from "../../text/join.ts";
import { topNamesOf } from "../../workbench/files/incoming-files.ts";
import { EXAMPLE } from "./application.ts";
import { resultText, Sentence } from "./sentence.tsx";
import { Shortfalls, Warning } from "./shortfalls.tsx";
import type { Drills } from "./use-drills.ts";

interface Props {
  readonly application: Application;
  readonly drills: Drills;
  readonly chosen: DrillCell | undefined;
  readonly onChoose: (cell: DrillCell) => void;
  readonly onCancel: () => void;
  readonly onRunAgain: () => void;
  readonly onApply: (patch: string, fixed: readonly DrillResult[]) => void;
  readonly children: ReactNode;
}

/** The progress, and then the result of each drill for each workload. */
export function Overview(props: Props): ReactNode {
  const { application, drills, children } = props;
  const { state, overview, results, problems = [] } = drills;
  const { workloads = [], contradictions = [], warnings = [] } = overview ?? {};
  const assumed = overview === undefined ? [] : assumedIn(overview);
  const id = useId();
  return (
    <section className="drill-overview" aria-labelledby={id} data-state={state}>
      <header>
        <h2 id={id}>{nameOf(application)}</h2>
        <span role="status">{summaryOf(drills)}</span>
        <Action {...props} />
      </header>
      <progress
        aria-labelledby={id}
        max={Math.max(1, workloads.length * DRILL_IDS.length)}
        value={overview === undefined ? undefined : results.length}
      />
      <Warning heading={resultText.contradictionsHeading()} notes={contradictions} />
      <Warning heading={resultText.warningsHeading()} notes={warnings} />
      {assumed.length === 0 ? null : (
        <p>
          <Sentence of={{ id: "assumedToExist", facts: { names: assumed.map((name) => `\`${name}\``).join(", ") } }} />
        </p>
      )}
      {workloads.length === 0 ? null : <Table {...props} />}
      {results.some(({ lostSeconds }) => lostSeconds !== undefined) ? <small>{drillText.times()}</small> : null}
      {workloads.flatMap(({ id: workload, autoscaling }) =>
        autoscaling.map((sentence) => (
          <p key={workload + sentence.id}>
            <Sentence of={sentence} />
          </p>
        )),
      )}
      {problems.map((problem, index) => (
        <Problem key={index} {...problem} />
      ))}
      {overview === undefined ? null : <Shortfalls overview={overview} results={results} isDone={state === "done"} />}
      {children}
    </section>
  );
}

function nameOf({ files }: Application): string {
  const [name, ...others] = topNamesOf(files);
  const count = Object.keys(files).length;
  if (name === undefined || others.length > 0) return drillText.openedSeveral({ count });
  if (files === EXAMPLE.files) return drillText.example({ name });
  return count === 1 ? name : drillText.opened({ name, count });
}

function summaryOf({ state, overview, results, failure = "" }: Drills): string {
  if (state === "refused") return drillText.refused();
  if (state === "failed") return drillText.crashed({ cause: failure });
  if (state === "cancelled") return drillText.cancelled();
  if (overview === undefined) return drillText.planning();
  const total = overview.workloads.length * DRILL_IDS.length;
  if (state === "running")
    return total > 0 && results.length === total
      ? drillText.settling()
      : drillText.running({ done: results.length, count: total });
  return conclusionOf(overview, results);
}

function conclusionOf(overview: DrillOverview, results: readonly DrillResult[]): string {
  const { contradictions, untried, skipped, acceptances } = overview;
  const items = [...contradictions, ...untried, ...results];
  if (items.length === 0)
    return skipped.some(({ message }) => message.id === "skippedOnlyMetrics")
      ? drillText.onlyMetrics()
      : resultText.nothingToTry();
  const count = untried.length;
  const accepted = items.filter((item) => acceptanceOf(acceptances, item) !== undefined).length;
  return [
    contradictions.length === 0 ? [] : drillText.contradicted({ count: contradictions.length }),
    // A pass says little about objects that cannot work together.
    results.length === 0 || (contradictions.length > 0 && results.every(({ passed }) => passed))
      ? []
      : tallyOf(results),
    count === 0 ? [] : drillText.someUntried({ count }),
    accepted === 0 ? [] : drillText.someAccepted({ count: accepted }),
  ]
    .flat()
    .join(gap());
}

function tallyOf(results: readonly DrillResult[]): string {
  const total = results.length;
  const failed = results.filter(({ status }) => status === "failed").length;
  const count = results.filter(({ passed }) => passed).length;
  if (failed > 0) return drillText.someFailed({ count: failed, total });
  return count === total ? drillText.allPassed({ count }) : drillText.noneFailed({ count, total });
}

/** One element for all three, so that it keeps the focus when the state changes. */
function Action({ drills: { state, results, combinedPatch = "" }, onCancel, onRunAgain, onApply }: Props): ReactNode {
  const fixable = results.filter(({ patch }) => patch !== undefined);
  const again = [drillText.runAgain(), onRunAgain] as const;
  const actions = {
    running: [drillText.cancel(), onCancel] as const,
    cancelled: again,
    failed: again,
    refused: undefined,
    done: fixable.length < 2 ? undefined : ([drillText.applyAll(), () => onApply(combinedPatch, fixable)] as const),
  };
  const [label, onClick] = actions[state] ?? [];
  return label === undefined ? null : (
    <button type="button" onClick={onClick}>
      {label}
    </button>
  );
}

function Table({ drills: { state, overview, results }, chosen, onChoose }: Props): ReactNode {
  const renderCell = (cell: DrillCell): ReactNode => {
    const result = results.find((candidate) => isSameCell(cell, candidate));
    const missing = state === "running" ? drillText.pending() : drillText.notRun();
    const standing = result && (acceptanceOf(overview?.acceptances ?? [], result) ? "accepted" : result.status);
    const status = standing === undefined ? missing : resultText[`status ${standing}`]();
    const loss = result && lossOf(result);
    const visible = loss === undefined ? status : `${status} ${loss}`;
    return (
      <td key={cell.id}>
        <button
          type="button"
          data-status={standing}
          aria-label={drillText.cell({
            drill: resultText[`title ${cell.id}`](),
            workload: cell.workload,
            status: visible,
          })}
          aria-pressed={isSameCell(chosen, cell)}
          onClick={() => onChoose(cell)}
        >
          {status} {loss === undefined ? null : <small>{loss}</small>}
        </button>
      </td>
    );
  };
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">{drillText.workload()}</span>
          </th>
          {DRILL_IDS.map((id) => (
            <th key={id} scope="col">
              {resultText[`title ${id}`]()}
              <small>{resultText[`event ${id}`]()}</small>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {overview?.workloads.map(({ id: workload }) => (
          <tr key={workload}>
            <th scope="row">
              <code>{workload}</code>
            </th>
            {DRILL_IDS.map((id) => renderCell({ workload, id }))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function lossOf({ lostSeconds: count, isStillLosing }: DrillResult): string | undefined {
  return count === undefined ? undefined : (isStillLosing ? "≥" : "") + drillText.seconds({ count });
}

function Problem({ file, line, column, message }: DrillProblem): ReactNode {
  const place = [file, line, column].filter((part) => part !== undefined).join(":");
  return (
    <p className="warning">
      {place === "" ? null : <code>{place}</code>} <Sentence of={message} />
    </p>
  );
}
