import { type Edit, editsBetween, type ObjectView } from "@workbook/engine";
import { type ReactNode, useMemo, useState } from "react";
import { detailViewsText } from "../../text/detail-views.ts";
import { Choice, Empty, Frame } from "../frame.tsx";
import { formatDuration } from "../time/axis.tsx";
import type { ViewProps } from "../view-props.ts";
import { foldUnchanged } from "./fold-unchanged.ts";
import "./object.css";

/** An object as YAML, with what changed between an earlier moment and the one shown. */
export function ObjectDiff({
  data: { choices, chosen, before, after },
  options,
  alt,
  live,
}: ViewProps<ObjectView>): ReactNode {
  const [isWhole, setWhole] = useState(false);
  // A new object is easier to read without a plus sign on every line.
  const lines = useMemo(() => editsBetween(before === "" ? after : before, after), [before, after]);
  if (choices.length === 0) return <Empty>{detailViewsText.noObjects()}</Empty>;
  const changes = lines.filter(({ kind }) => kind !== " ").length;
  const from = Math.min(Number(options["from"] ?? 0), live?.now ?? 0);
  const since =
    live === undefined ? detailViewsText.byCommands() : detailViewsText.after({ time: formatDuration(from) });
  return (
    <Frame className="diff" alt={alt}>
      <div className="view-bar">
        {live === undefined ? (
          <strong>{chosen}</strong>
        ) : (
          <Choice
            label={detailViewsText.object()}
            value={chosen ?? ""}
            choices={chosen === undefined ? ["", ...choices] : choices}
            onChoose={(object) => live.set({ object })}
          />
        )}
        <span className="view-note">{stateOf(before, after, since)}</span>
        {changes === 0 ? null : (
          <label className="view-check">
            <input type="checkbox" checked={isWhole} onChange={({ target }) => setWhole(target.checked)} />
            {detailViewsText.unchangedLines()}
          </label>
        )}
      </div>
      {live === undefined ? null : (
        <label className="view-stepper">
          {detailViewsText.compare()}
          <input
            type="range"
            min={0}
            max={live.now}
            step={100}
            value={from}
            aria-valuetext={formatDuration(from)}
            onChange={({ target }) => live.set({ from: target.value })}
          />
          <span aria-hidden="true">{formatDuration(from)}</span>
        </label>
      )}
      <div
        className="diff-lines"
        tabIndex={0}
        role="group"
        aria-label={detailViewsText.yaml({ object: chosen ?? "–" })}
      >
        {(isWhole || changes === 0 ? lines : foldUnchanged(lines)).map((line, index) => (
          <Line key={index} line={line} />
        ))}
      </div>
    </Frame>
  );
}

function stateOf(before: string, after: string, since: string): string {
  if (before === after) return after === "" ? detailViewsText.absent() : detailViewsText.unchanged({ since });
  if (before === "") return detailViewsText.created({ since });
  return after === "" ? detailViewsText.deleted({ since }) : detailViewsText.changed({ since });
}

function Line({ line }: { readonly line: Edit | number }): ReactNode {
  if (typeof line === "number")
    return (
      <div className="diff-gap">{line === 1 ? detailViewsText.line() : detailViewsText.lines({ count: line })}</div>
    );
  const text = line.line.replace(/\n$/, "");
  if (line.kind === " ") return <div>{`  ${text}`}</div>;
  return line.kind === "+" ? (
    <ins>{`+ ${text}`}</ins>
  ) : (
    <del>
      {`− ${text.replace(/\S.*/, "")}`}
      <s>{text.trimStart()}</s>
    </del>
  );
}
