import "./result.lazy.css";
import { type KeyboardEvent, memo, type MouseEvent, type ReactNode, useId } from "react";
import type { RunResults } from "../../runtime/protocol/evaluation.ts";
import { watchText } from "../text/watch.ts";

/** With more cells than this, they are too small for check marks. */
export const LARGE_CELLS_MAX = 100;
/** A finger covers many small cells, so it opens a failed run within this many pixels. */
const TOUCH_RADIUS = 16;

interface Props {
  /** Whether each run has passed, as far as they have been judged. */
  readonly runs: RunResults;
  readonly count: number;
  readonly skipped?: number;
  readonly isRunning?: boolean;
  readonly chosen: number | undefined;
  /** The arrow keys choose a cell, and a click or Enter opens it. */
  readonly onChoose: (run: number) => void;
  readonly onOpen: (run: number, opener: HTMLElement) => void;
  readonly children?: ReactNode;
}

/** One cell for each test run, colored once that run has been judged. */
export function RunCells(props: Props): ReactNode {
  const { runs, count, skipped = 0, isRunning = false, chosen, onChoose, onOpen, children } = props;
  const id = useId();
  const active = chosen ?? Math.max(0, runs.indexOf(false));
  const open = (run: number, opener: HTMLElement): void => (run < 0 ? undefined : onOpen(run, opener));
  const press = (event: KeyboardEvent<HTMLElement>): void => {
    const next = cellAfterKey(event, active, runs);
    if (next === undefined) return;
    event.preventDefault();
    if (event.key === "Enter" || event.key === " ") open(active, event.currentTarget);
    else if (runs[next] !== undefined) onChoose(next);
  };
  return (
    <div className="wb-runs">
      <Tally runs={runs} skipped={skipped} />
      <div
        role="listbox"
        tabIndex={0}
        aria-label={watchText.testRuns()}
        aria-busy={isRunning}
        aria-activedescendant={`${id}${active}`}
        data-dense={count > LARGE_CELLS_MAX}
        data-has-failures={runs.includes(false)}
        data-chosen={chosen !== undefined}
        onKeyDown={press}
        onClick={(event) => open(clickedCell(event, runs), event.currentTarget)}
      >
        {Array.from({ length: count }, (_, index) => (
          <Cell key={index} id={`${id}${index}`} number={index + 1} passed={runs[index]} isActive={index === active} />
        ))}
      </div>
      {children}
    </div>
  );
}

function Tally({ runs, skipped }: { readonly runs: RunResults; readonly skipped: number }): ReactNode {
  const passed = runs.filter(Boolean).length;
  const failed = runs.filter((run) => run === false).length;
  return (
    <p>
      <span>{watchText.testRuns()}</span>
      {passed === 0 ? null : <b className="is-passed">{watchText.runsPassed({ runs: passed })}</b>}
      {failed === 0 ? null : <b className="is-failed">{watchText.runsFailed({ runs: failed })}</b>}
      {skipped === 0 ? null : <small>{watchText.runsSkipped({ runs: skipped })}</small>}
    </p>
  );
}

interface CellProps {
  readonly id: string;
  readonly number: number;
  readonly passed: boolean | undefined;
  readonly isActive: boolean;
}

const Cell = memo(({ id, number, passed, isActive }: CellProps): ReactNode => {
  const judged = passed === true ? watchText.runPassed : watchText.runFailed;
  const title = (passed === undefined ? watchText.runWaiting : judged)({ number });
  return <i id={id} role="option" title={title} aria-label={title} aria-selected={isActive} data-passed={passed} />;
});

/** Page Up and Page Down move between the failed runs. Undefined for a key that the grid does not use. */
function cellAfterKey(event: KeyboardEvent<HTMLElement>, active: number, runs: RunResults): number | undefined {
  const columns = getComputedStyle(event.currentTarget).gridTemplateColumns.split(" ").length;
  const cells: Readonly<Record<string, number>> = {
    ArrowLeft: active - 1,
    ArrowRight: active + 1,
    ArrowUp: active - columns,
    ArrowDown: active + columns,
    Home: 0,
    End: runs.length - 1,
    PageUp: runs.slice(0, active).lastIndexOf(false),
    PageDown: runs.indexOf(false, active + 1),
    Enter: active,
    " ": active,
  };
  return cells[event.key];
}

/** Returns -1 for a click beside the cells. */
function clickedCell(event: MouseEvent<HTMLElement>, runs: RunResults): number {
  const cells = [...event.currentTarget.children];
  const exact = cells.indexOf(event.target as Element);
  if (cells.length <= LARGE_CELLS_MAX || runs[exact] === false || !matchMedia("(pointer: coarse)").matches)
    return exact;
  const nearby = cells.findIndex((cell, index) => {
    if (runs[index] !== false) return false;
    const { x, y, width, height } = cell.getBoundingClientRect();
    return Math.hypot(x + width / 2 - event.clientX, y + height / 2 - event.clientY) <= TOUCH_RADIUS;
  });
  return nearby < 0 ? exact : nearby;
}
