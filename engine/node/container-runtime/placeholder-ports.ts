// Makes a running placeholder listen on the ports that Services or port-forwards target.
import type { Millis } from "../../foundations/kernel/process.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import { PLACEHOLDER } from "../applications/images/placeholder.ts";
import { serversOf, withServers } from "../os/connections/servers-in.ts";
import type { ServerProgram } from "../os/processes/task.ts";
import { containersIn, type RuntimeState, sandboxOf, withContainer, withLog } from "../state.ts";
import type { ToWatch } from "./cri.ts";

/** A port stays open until the container ends. Those that another server of the Pod uses are left to it. */
export function withTargetPorts(
  state: RuntimeState,
  { container: id, ports, isForwarded }: Extract<ToWatch, { readonly kind: "target-ports" }>,
  now: Millis,
): RuntimeState {
  const container = get(state.containers, id);
  const placeholder = container?.servers[PLACEHOLDER];
  if (container?.main === undefined || placeholder === undefined) return state;
  const running = containersIn(state, sandboxOf(state, container)).flatMap(serversOf);
  const taken = [placeholder, ...running.map(({ program }) => program)].flatMap((program) => program.ports);
  const added = ports.filter((port) => !taken.some((listener) => listener.port === port));
  if (added.length === 0) return state;
  const notices = added.map(
    (port) =>
      `workbook: port ${port} is not declared; it is assumed to be right because a ${isForwarded === true ? "port-forward" : "Service"} targets it`,
  );
  const extend = (program: ServerProgram): ServerProgram => ({
    ...program,
    ports: [...program.ports, ...added.map((port) => ({ port, protocol: "http" }) as const)],
    onlyResponse: `${program.onlyResponse ?? ""}${notices.join("\n")}\n`,
    logLines: [...program.logLines, ...notices],
  });
  const main = withServers(container.main, (server) =>
    server.program.name === PLACEHOLDER ? { ...server, program: extend(server.program) } : server,
  );
  // A script may start the placeholder later, which then logs the notices itself.
  const isServing = serversOf(container).some(({ program }) => program.name === PLACEHOLDER);
  const lines = isServing ? notices.map((text) => ({ at: now, stream: "stdout", text }) as const) : [];
  const servers = { ...container.servers, [PLACEHOLDER]: extend(placeholder) };
  return withContainer(state, withLog({ ...container, main, servers }, lines));
}
