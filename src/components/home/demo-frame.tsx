import type { ClusterView } from "@workbook/engine";
import type { ReactNode } from "react";
import { deedIn, type DemoAct } from "../../session/demo.ts";
import type { LogLine } from "../../session/session.ts";
import { Cluster } from "../../views/cluster/cluster.tsx";
import { words } from "../../words/home.ts";
import { clock } from "../../workbench/clock.ts";

interface Props {
  readonly view: ClusterView;
  readonly now: number;
  readonly log: readonly LogLine[];
  /** What the cluster is doing, in two words. */
  readonly state: string;
  readonly isReady: boolean;
  readonly onAct: (act: DemoAct) => void;
}

/** How many lines fit below the picture. */
const LINES = 5;

const acts: readonly (readonly [DemoAct, () => string])[] = [
  ["delete-pod", words.deletePod],
  ["crash-node", words.crashNode],
  ["back", words.goBack],
];

/** A cluster with three buttons and its own account of what happens. */
export function DemoFrame({ view, now, log, state, isReady, onAct }: Props): ReactNode {
  return (
    <section className="demo" aria-label={words.demo()} data-now={now}>
      <header className="demo-head">
        <span className="demo-acts">
          {acts.map(([act, label], index) => (
            <button
              key={act}
              type="button"
              className={index === 0 ? "button-main" : undefined}
              disabled={!isReady || (act === "back" && !log.some(deedIn))}
              onClick={() => onAct(act)}
            >
              {label()}
            </button>
          ))}
        </span>
        <output>
          {state} · {clock(now)}
        </output>
      </header>
      <div className="demo-body">
        <Cluster data={view} options={{}} />
      </div>
      <ol className="demo-log" aria-label={words.demoLog()}>
        {log.length === 0 ? <li className="demo-hint">{words.demoHint()}</li> : null}
        {log.slice(-LINES).map((line) => (
          <li key={line.id}>
            <time>{clock(line.at)}</time> <span>{sentenceOf(line)}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function sentenceOf(line: LogLine): string {
  const deed = deedIn(line);
  if (deed === undefined) return line.text;
  return deed.act === "crash-node" ? words.crashed(deed.name) : words.deleted(deed.name);
}
