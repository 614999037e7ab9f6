import type { Pod } from "../../api/generated/stored.ts";
import type { StoredObject } from "../../api/object.ts";
import { type Informer, isFor, openInformer, receive } from "../../api-client/informer.ts";
import { callerOf } from "../../control-plane/controllers/library/connection.ts";
import { isReady } from "../../control-plane/controllers/library/pods.ts";
import {
  type Address,
  type Birth,
  type Effect,
  hostOf,
  type Outcome,
  type Process,
} from "../../foundations/kernel/process.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";

interface SupervisorState {
  readonly informer: Informer<Pod>;
}

/**
 * One process simulates all CoreDNS Pods. This supervisor runs it while any of the Pods is ready, and stops it
 * otherwise.
 */
export const corednsSupervisor: Process<SupervisorState, unknown> = {
  name: "coredns-pods",
  start: ({ settings }: Birth): Outcome<SupervisorState> => {
    const { server } = settings as { readonly server: Address };
    const source = {
      resource: { group: "", version: "v1", plural: "pods" },
      server,
      caller: callerOf("coredns"),
      id: 1,
      namespace: "kube-system",
      labelSelector: "k8s-app=kube-dns",
    };
    const opened = openInformer<Pod>(source);
    return { state: { informer: opened.informer }, effects: opened.effects };
  },
  step: (state, message, { now, self }) => {
    if (!isFor(state.informer as Informer<StoredObject>, message)) return { state, effects: [] };
    const { informer, effects, changes } = receive(state.informer, message, now);
    const desiredState = values(informer.items).some(isReady) ? "running" : "stopped";
    const serviceEffects: readonly Effect[] = informer.synced
      ? [{ kind: "service", name: "coredns", to: desiredState }]
      : [];
    const hasStarted = changes.some(({ before, after }) => isReadyNow(after) && !isReadyNow(before));
    const to = `${hostOf(self)}/coredns`;
    const notifications: readonly Effect[] = hasStarted ? [{ kind: "send", to, message: { kind: "pod-started" } }] : [];
    return { state: { informer }, effects: [...effects, ...serviceEffects, ...notifications] };
  },
};

function isReadyNow(pod: Pod | undefined): boolean {
  return pod !== undefined && isReady(pod);
}
