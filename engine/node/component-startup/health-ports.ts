// Tells the API server where the state of a component's process does not say whether its health port responds: the
// component waits for a kubeconfig that works, or listens elsewhere.
import type { HealthPorts } from "../../api/server-files.ts";
import type { Address, Effect } from "../../foundations/kernel/process.ts";
import { acceptsClient, componentSockets } from "../os/connections/bound-addresses.ts";
import type { Container } from "../state.ts";

/** The running containers, by component. */
type Running = ReadonlyMap<string, Container>;

const PORTS = { "kube-controller-manager": 10_257, "kube-scheduler": 10_259 };

/** An API server that has just started has been told nothing. */
export function healthPortEffects(server: Address, before: Running, now: Running): readonly Effect[] {
  const listens = exceptionsIn(now);
  const known = before.has("kube-apiserver") ? exceptionsIn(before) : {};
  const isNews = now.has("kube-apiserver") && JSON.stringify(known) !== JSON.stringify(listens);
  return isNews ? [{ kind: "send", to: server, message: { kind: "health-ports", listens } }] : [];
}

function exceptionsIn(running: Running): HealthPorts["listens"] {
  const entries = Object.entries(PORTS).flatMap(([name, port]) => {
    const container = running.get(name);
    if (container?.main?.kind !== "server") return [];
    const sockets = componentSockets(container) ?? [];
    const listens = sockets.some((socket) => socket.port === port && acceptsClient(socket, "127.0.0.1"));
    return listens && container.main.isLockedOut !== true ? [] : [[name, listens] as const];
  });
  return Object.fromEntries(entries);
}
