import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { serversOf } from "../../node/os/connections/servers-in.ts";
import { listensOn } from "../../node/os/processes/server.ts";
import type { Container, RuntimeState } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import type { World } from "../world.ts";

export interface ContainerPort {
  readonly container: string;
  readonly port: number;
  /** The container asked for the port while another one held it. */
  readonly isRefused: boolean;
}

/** The ports on which the containers of a Pod listen, and those that they failed to bind. */
export function containerPorts(world: World, node: string, podUid: string): readonly ContainerPort[] {
  const state = get(world.simulation.residents, runtimeOf(node))?.state as RuntimeState | undefined;
  const attempts = values(state?.containers ?? null)
    .filter(({ view }) => view.uid === podUid)
    .toSorted((left, right) => left.view.attempt - right.view.attempt);
  const latest = [...new Map(attempts.map((container) => [container.view.name, container])).values()];
  const held = latest.flatMap((container) =>
    heldPorts(container, world.simulation.now).map((port) => ({
      container: container.view.name,
      port,
      isRefused: false,
    })),
  );
  const refused = latest.flatMap(({ view, log, servers }) => {
    if (!log.some(({ text }) => text.includes("Address already in use"))) return [];
    const wanted = new Set(Object.values(servers).flatMap(({ ports }) => ports.map(({ port }) => port)));
    const taken = held.length === 1 ? held : held.filter(({ port }) => wanted.has(port));
    return taken.map(({ port }) => ({ container: view.name, port, isRefused: true }));
  });
  return [...held, ...refused];
}

function heldPorts(container: Container, now: number): readonly number[] {
  if (container.view.state !== "running") return [];
  return serversOf(container).flatMap((server) =>
    server.program.ports.map(({ port }) => port).filter((port) => listensOn(server, port, now)),
  );
}
