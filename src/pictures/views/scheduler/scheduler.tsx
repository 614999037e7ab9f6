import { type DecisionView, type SchedulerView, schedulingStory } from "@workbook/engine";
import { type ReactNode, useState } from "react";
import { detailViewsText } from "../../text/detail-views.ts";
import { Choice, Empty, Frame } from "../frame.tsx";
import { gap } from "../../../text/join.ts";
import type { ViewProps } from "../view-props.ts";
import "./scheduler.css";

/** One decision of the scheduler: which nodes passed the filters, and what each plugin scored for them. */
export function Scheduler({ data: { decisions }, options, alt }: ViewProps<SchedulerView>): ReactNode {
  const [chosen, choose] = useState(options["pod"]);
  const decision = decisions.find(({ pod }) => pod === chosen) ?? decisions[0];
  if (decision === undefined) return <Empty>{detailViewsText.noDecision()}</Empty>;
  return (
    <Frame className="scores" alt={alt}>
      <p className="view-bar">
        <span className="view-note">Pod</span>
        {decisions.length === 1 ? (
          <strong>{decision.pod}</strong>
        ) : (
          <Choice label="Pod" value={decision.pod} choices={decisions.map(({ pod }) => pod)} onChoose={choose} />
        )}
        <span className="view-chip" data-tone={decision.chosen === undefined ? "wait" : "good"}>
          {decision.chosen === undefined
            ? detailViewsText.noFit()
            : detailViewsText.scheduled({ node: decision.chosen })}
        </span>
      </p>
      <Filters decision={decision} />
      {decision.scored.length === 0 ? null : (
        <div className="view-scroll" tabIndex={0} role="group" aria-label={detailViewsText.scores()}>
          <Table decision={decision} />
        </div>
      )}
      <p className="view-note">
        {schedulingStory(decision).join(gap())}
        {decision.scored.length === 0 ? "" : gap() + detailViewsText.weights()}
      </p>
    </Frame>
  );
}

/** A line for each node, because a column for each would not fit a large cluster. */
function Filters({ decision: { chosen, scored, refused } }: { readonly decision: DecisionView }): ReactNode {
  const passed = [...new Set([...scored.map(({ node }) => node), ...(chosen === undefined ? [] : [chosen])])];
  return (
    <dl className="scores-filters" aria-label={detailViewsText.filters()}>
      {refused
        .toSorted((a, b) => (a.node < b.node ? -1 : 1))
        .map(({ node, plugin, reasons }) => (
          <div key={node} data-tone="bad">
            <dt>{node === "*" ? detailViewsText.everyNode() : node}</dt>
            <dd>
              <strong>{`✗ ${plugin}`}</strong> {reasons.join(", ")}
            </dd>
          </div>
        ))}
      {passed.length === 0 ? null : (
        <div data-tone="good">
          <dt>{passed.toSorted().join(", ")}</dt>
          <dd>
            <strong>{detailViewsText.passed()}</strong>
          </dd>
        </div>
      )}
    </dl>
  );
}

function Table({ decision: { chosen, scored } }: { readonly decision: DecisionView }): ReactNode {
  const nodes = scored.map(({ node }) => node).toSorted();
  const plugins = scored[0]?.scores.map(({ plugin }) => plugin) ?? [];
  const scoresOf = (name: string): DecisionView["scored"][number] | undefined =>
    scored.find(({ node }) => node === name);
  return (
    <table className="view-table">
      <thead>
        <tr>
          <th scope="col">{detailViewsText.plugin()}</th>
          {nodes.map((node) => (
            <th key={node} scope="col" data-chosen={node === chosen ? "" : undefined}>
              {node}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {plugins.map((plugin, index) => {
          const isDecisive = new Set(scored.map(({ scores }) => scores[index]?.weighted)).size > 1;
          return (
            <tr key={plugin} data-decisive={isDecisive ? "" : undefined}>
              <th scope="row">{breakable(plugin)}</th>
              {nodes.map((node) => {
                const { normalized = 0, weighted } = scoresOf(node)?.scores[index] ?? {};
                if (weighted === undefined) return <td key={node}>–</td>;
                return (
                  <td key={node}>
                    {weighted}{" "}
                    {weighted === normalized ? null : <small>{`${normalized}×${weighted / normalized}`}</small>}
                    <span className="scores-bar" style={{ width: `${normalized}%` }} />
                  </td>
                );
              })}
            </tr>
          );
        })}
        {plugins.length === 0 ? null : (
          <tr className="scores-total">
            <th scope="row">{detailViewsText.total()}</th>
            {nodes.map((node) => (
              <td key={node} data-chosen={node === chosen ? "" : undefined}>
                {scoresOf(node)?.total ?? "–"} {node === chosen ? detailViewsText.chosen() : ""}
              </td>
            ))}
          </tr>
        )}
      </tbody>
    </table>
  );
}

/** Lets a long name wrap between its words. */
function breakable(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])/g, "\u200B");
}
