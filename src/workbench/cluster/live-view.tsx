import type { ObjectReference } from "@workbook/engine";
import { createElement, memo, type ReactNode, Suspense, useCallback, useMemo, useState } from "react";
import { LoadBoundary, LoadFailure } from "../../ui/loading/load-boundary.tsx";
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import type { ViewName, ViewOptions } from "../../runtime/protocol/view-request.ts";
import { initialOptionsOf } from "../../pictures/views/initial-options.ts";
import { componentOf } from "../../pictures/views/load.ts";
import type { LiveControls, ViewProps } from "../../pictures/views/view-props.ts";
import { clusterViewText } from "../../pictures/text/views.ts";
import { useViewData } from "./use-view-data.ts";
import { useSession } from "../session/use-session.ts";

interface Props {
  readonly name: ViewName;
  readonly labId: string;
  readonly session: Session;
  readonly onAsk: (object: ObjectReference) => void;
  /** The view's data in the untouched cluster, which is shown until the worker has answered. */
  readonly first?: unknown;
  readonly initialOptions?: ViewOptions;
}

/** Each look loads the page again, and may reach another Pod. */
const BROWSER_PAUSE_MILLIS = 1000;

/** One view of a running cluster. It follows the moment that the session shows. */
export function LiveView({ name, labId, session, onAsk, first, initialOptions }: Props): ReactNode {
  const [options, setOptions] = useState<ViewOptions>(initialOptions ?? initialOptionsOf(name, labId));
  const request = useCallback(() => session.look({ name, options }), [session, name, options]);
  const result = useViewData(session, request, first, name === "browser" ? BROWSER_PAUSE_MILLIS : undefined);
  const data = useMemo((): unknown => (result?.kind === "data" ? JSON.parse(result.json) : undefined), [result]);
  // The other views are redrawn only when their data changes.
  const now = useSession(session, ({ frame }) => (name === "object" || name === "etcd" ? (frame?.now ?? 0) : 0));
  const live = useMemo(
    (): LiveControls => ({
      now,
      act: session.act,
      seek: session.seek,
      ask: onAsk,
      set: (changed) => setOptions((before) => ({ ...before, ...changed })),
      skip: () => session.skip("moment"),
    }),
    [now, session, onAsk],
  );
  if (result?.kind === "failed" && isLoadFailure(result.message)) return <LoadFailure isRequested={false} />;
  if (result?.kind === "failed") return <p role="alert">{clusterViewText.cannotDraw({ reason: result.message })}</p>;
  return (
    <LoadBoundary key={name}>
      <Suspense>
        {data === undefined ? null : <MemoizedView name={name} data={data} options={options} live={live} />}
      </Suspense>
    </LoadBoundary>
  );
}

const MemoizedView = memo(({ name, ...props }: ViewProps<unknown> & { readonly name: ViewName }) =>
  createElement(componentOf(name), props),
);
