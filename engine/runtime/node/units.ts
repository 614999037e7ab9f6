// The systemd units of a node.
import type { Address, Effect, Millis, Moment, Neighbour } from "../../kernel/process.ts";
import { ask } from "../questions.ts";
import type { RuntimeState } from "../state.ts";
import { systemOf } from "./system.ts";

export interface Unit {
  readonly name: string;
  readonly description: string;
  readonly documentation: string;
  readonly file: string;
}

export const UNITS: readonly Unit[] = [
  {
    name: "containerd",
    description: "containerd container runtime",
    documentation: "https://containerd.io",
    file: "/lib/systemd/system/containerd.service",
  },
  {
    name: "kubelet",
    description: "kubelet: The Kubernetes Node Agent",
    documentation: "https://kubernetes.io/docs/",
    file: "/lib/systemd/system/kubelet.service",
  },
];

/** What the service manager of a machine knows and does. */
export interface Machine {
  readonly hostname: string;
  readonly now: Millis;
  readonly epochMillis: number;
  /** The processes, with what this line has already done to them. */
  readonly neighbours: () => readonly Neighbour[];
  readonly order: (effect: Effect) => void;
  readonly self: Address;
  /** The node, with the files and the kubelet's unit as this line has left them so far. */
  state: RuntimeState;
  /** The node when this line last started a kubelet that failed. */
  failedIn?: RuntimeState;
}

const REASONS = { running: "ProcessStarted", stopped: "ProcessStopped", failed: "ProcessFailed" } as const;

/** The neighbour as it is after an order that has not been carried out yet. */
export function afterOrder(neighbours: readonly Neighbour[], order: Effect, now: Millis): readonly Neighbour[] {
  // This shell runs in containerd: what it notes is about that.
  if (order.kind !== "service" && order.kind !== "note") return neighbours;
  const [name, reason] = order.kind === "note" ? ["containerd", order.note.reason] : [order.name, REASONS[order.to]];
  if (!reason.startsWith("Process")) return neighbours;
  const isRunning = reason === REASONS.running;
  return neighbours.map((one) =>
    one.name === name ? { ...one, isRunning, history: [...one.history, { at: now, reason }] } : one,
  );
}

/** Whether a real node has, or may have, a unit of this name that is not simulated. */
export function isOtherUnit(name: string): boolean {
  return /^(?:\d+|sshd?|cron|dbus|kmod|networking|procps|rsyslog|systemd-.*|getty@.*|.*\.(?:target|socket|timer|mount|slice|scope|swap)|.*[*?].*)$/.test(
    name,
  );
}

/** The service manager, and what this line has already told it. */
export function machineOf(state: RuntimeState, moment: Moment, orders: Effect[]): Machine {
  const neighbours = (): readonly Neighbour[] => {
    const { message } = ask(state, { kind: "survey" });
    const { neighbours: found = [] } = message as { readonly neighbours?: readonly Neighbour[] };
    const seen = found.map((one) =>
      one.name === "containerd" ? { ...one, isRunning: state.containerd?.isStopped !== true } : one,
    );
    const all = orders.reduce<readonly Neighbour[]>((known, order) => afterOrder(known, order, moment.now), seen);
    // The processes of a machine that joins later exist before anything has installed or started them.
    return all.filter(({ name, isRunning, history }) =>
      name === "kubelet"
        ? name in systemOf(machine.state).packages
        : name === "containerd" || isRunning || history.length > 0,
    );
  };
  const machine: Machine = {
    hostname: state.settings.node.name,
    now: moment.now,
    epochMillis: state.epochMillis,
    neighbours,
    order: (effect) => void orders.push(effect),
    self: moment.self,
    state,
  };
  return machine;
}
