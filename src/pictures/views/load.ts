import { type ComponentType, lazy } from "react";
import type { ViewName } from "../../runtime/protocol/view-request.ts";
import type { Contents } from "../worker/views/view-data.ts";
import type { ViewProps } from "./view-props.ts";

const LOADERS: { readonly [Name in ViewName]: () => Promise<ComponentType<ViewProps<Contents[Name]>>> } = {
  address: async () => (await import("./address/address.tsx")).Address,
  browser: async () => (await import("./browser/browser.tsx")).Browser,
  charts: async () => (await import("./time/charts.tsx")).Charts,
  cluster: async () => (await import("./cluster/cluster.tsx")).Cluster,
  etcd: async () => (await import("./etcd/etcd.tsx")).Etcd,
  metrics: async () => (await import("./metrics/metrics.tsx")).Metrics,
  network: async () => (await import("./network/network.tsx")).Network,
  object: async () => (await import("./object/object.tsx")).ObjectDiff,
  pod: async () => (await import("./pod/pod.tsx")).Pod,
  scheduler: async () => (await import("./scheduler/scheduler.tsx")).Scheduler,
  timeline: async () => (await import("./time/timeline.tsx")).Timeline,
};

type View = ComponentType<ViewProps<unknown>>;

/** A view keeps its first component, because another one would mount it again. */
const views = new Map<ViewName, View>();

/** The component of a view. Unless `loadView` came first, it suspends until its code has loaded. */
export function componentOf(name: ViewName): View {
  const view = views.get(name) ?? lazy(async () => ({ default: (await LOADERS[name]()) as View }));
  views.set(name, view);
  return view;
}

export async function loadView(name: ViewName): Promise<void> {
  const view = (await LOADERS[name]()) as View;
  if (!views.has(name)) views.set(name, view);
}
