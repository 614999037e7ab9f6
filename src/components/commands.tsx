import { lazy, type ReactNode, Suspense, useState } from "react";
import { readAlong } from "../session/experiment.ts";
import { isLoadFailure } from "../session/load-failure.ts";
import type { Printed, ReadAlong, Step } from "../session/session.ts";
import { Lanes } from "./lanes.tsx";
import { LoadBoundary, LoadFailure } from "./load-boundary.tsx";
import { TerminalButton } from "./playground/terminal-button.tsx";
import { useIsLive } from "./use-is-live.ts";
import { words } from "../words/lab.ts";

const ClusterAfter = lazy(async () => ({
  default: (await import("./cluster-after.tsx")).ClusterAfter,
}));

interface Props {
  readonly page: string;
  /** How many steps of the page are taken, up to and with these commands. */
  readonly steps: string;
  readonly children: ReactNode;
}

/** Commands in a chapter, with a button that types them in a cluster of the page's own. */
export function Commands({ page, steps, children }: Props): ReactNode {
  const [state, setState] = useState<"open" | "running" | ReadAlong>("open");
  const isLive = useIsLive();
  const run = (): void => {
    setState("running");
    void stepsOfPage(page)
      .then((all) => readAlong(page, all.slice(0, Number(steps))))
      .then(setState, (error: unknown) => setState({ kind: "failed", message: String(error) }));
  };
  return (
    <div className="commands">
      {children}
      <p className="commands-bar">
        <button type="button" className="button-quiet" disabled={!isLive || state === "running"} onClick={run}>
          {state === "open" ? words.runCommands() : words.runAgain()}
        </button>
        <TerminalButton />
      </p>
      <div role="status">{state === "open" ? null : <Result state={state} />}</div>
    </div>
  );
}

async function stepsOfPage(page: string): Promise<readonly Step[]> {
  const module = (await import(`@generated/workbook/default/steps-${page}.json`)) as { readonly default: unknown };
  return module.default as readonly Step[];
}

function Result({ state }: { readonly state: "running" | ReadAlong }): ReactNode {
  if (state === "running") return <p>{words.runningIt()}</p>;
  if (state.kind === "failed" && isLoadFailure(state.message)) return <LoadFailure isRequested />;
  if (state.kind === "failed") return <p>{words.runFailed(state.message)}</p>;
  return (
    <>
      <pre className="commands-output" tabIndex={0}>
        {state.printed.map(shown).join("")}
      </pre>
      <details className="commands-cluster">
        <summary>{words.whatHappened()}</summary>
        <Lanes rows={state.story} />
        <LoadBoundary>
          <Suspense fallback={null}>
            <ClusterAfter view={state.view} />
          </Suspense>
        </LoadBoundary>
      </details>
    </>
  );
}

function shown({ line, terminal }: Printed): string {
  return `$ ${line}\n${terminal}${terminal === "" || terminal.endsWith("\n") ? "" : "\n"}`;
}
