// Injects faults into running containers.
import type { Moment, Outcome } from "../../foundations/kernel/process.ts";
import { set, values } from "../../foundations/kernel/sorted-map.ts";
import { signal } from "../os/processes/advance.ts";
import { fullImageName } from "./image-store.ts";
import { isInit, loseSandbox, settleContainer, wakeFor } from "./lifecycle.ts";
import { inContainer } from "./run.ts";
import { withServers } from "../os/connections/servers-in.ts";
import { type Container, type RuntimeState, sandboxOf, withContainer, withLog } from "../state.ts";
import { signalNamed } from "../../foundations/posix/signals.ts";
import { exited, type ServerTask, type Task } from "../os/processes/task.ts";

/**
 * A fault in a program. `change` is one of:
 * - `hang` (accepts connections but never responds), `break` (responds with errors), `close` (refuses connections),
 * `heal`
 * - `slow N` (adds N ms to each response), `start N` (listens N ms after its start, and does not hang by itself)
 * - `crash N` (exits with code N), `kill SIGNAL`, `oom`, `sandbox` (kills the sandbox)
 * - `image NAME` (fails its pulls), `write PATH TEXT`, `remove PATH`, `exec COMMAND`
 */
export interface ContainerFault {
  readonly kind: "disturb";
  readonly namespace: string;
  readonly pod: string;
  readonly container?: string;
  readonly change: string;
}

export function injectContainerFault(
  start: RuntimeState,
  fault: ContainerFault,
  moment: Moment,
): Outcome<RuntimeState> {
  const [word, ...rest] = fault.change.split(" ");
  if (word === "image")
    return {
      state: { ...start, brokenImages: set(start.brokenImages, fullImageName(rest[0] ?? ""), "broken by a fault") },
      effects: [],
    };
  if (word === "sandbox") return killSandbox(start, fault);
  let state = start;
  const effects: Outcome<RuntimeState>["effects"][number][] = [
    {
      kind: "note",
      note: { reason: "ContainerDisturbed", facts: { pod: `${fault.namespace}/${fault.pod}`, change: fault.change } },
    },
  ];
  for (const container of values(start.containers)) {
    if (!isTargeted(state, container, fault)) continue;
    const changed = applyToContainer(state, container, { word, rest }, moment);
    state = changed.state;
    effects.push(...changed.effects);
  }
  return { state, effects };
}

function isTargeted(state: RuntimeState, container: Container, fault: ContainerFault): boolean {
  const config = sandboxOf(state, container)?.config;
  if (container.main === undefined || config?.name !== fault.pod || config.namespace !== fault.namespace) return false;
  return fault.container === undefined || fault.container === container.view.name;
}

/** Kills the pod's pause process: its sandbox is gone, and with it every container. */
function killSandbox(start: RuntimeState, fault: ContainerFault): Outcome<RuntimeState> {
  let state = start;
  const effects: Outcome<RuntimeState>["effects"][number][] = [];
  for (const sandbox of values(start.sandboxes)) {
    if (
      sandbox.config.name !== fault.pod ||
      sandbox.config.namespace !== fault.namespace ||
      sandbox.view.state !== "ready"
    )
      continue;
    const lost = loseSandbox(state, sandbox);
    state = lost.state;
    effects.push(...lost.effects);
  }
  return { state, effects };
}

function applyToContainer(
  state: RuntimeState,
  container: Container,
  command: { readonly word: string; readonly rest: readonly string[] },
  moment: Moment,
): Outcome<RuntimeState> {
  const { word, rest } = command;
  const result = inContainer(state, container, moment.now, (context) => {
    const main: Task = container.main ?? exited(1, 0);
    if (word === "crash") return exited(1, Number(rest[0] ?? 1));
    if (word === "oom") {
      context.hadOomKill = true;
      return exited(1, 137, true);
    }
    if (word === "kill") return signal(main, signalNamed(rest[0] ?? "KILL"), context, isInit(state, container));
    if (word === "write")
      context.tools.launch(["sh", "-c", `echo '${rest.slice(1).join(" ")}' > ${rest[0] ?? ""}`], 99, context);
    if (word === "remove") context.tools.launch(["rm", "-f", rest[0] ?? ""], 99, context);
    if (word === "exec") context.tools.launch(["sh", "-c", rest.join(" ")], 99, context);
    return withServers(main, (server) => applyToServer(server, { word, amount: Number(rest[0] ?? 0) }, moment.now));
  });
  const next = withLog({ ...result.container, main: result.task }, result.context.log);
  if (result.task.kind === "exited") return settleContainer(result.state, next, moment);
  return { state: withContainer(result.state, next), effects: wakeFor(next, moment.now) };
}

function applyToServer(
  server: ServerTask,
  command: { readonly word: string; readonly amount: number },
  now: number,
): Task {
  switch (command.word) {
    case "hang":
      return { ...server, condition: "hung" };
    case "break":
      return { ...server, condition: "broken" };
    case "close":
      return { ...server, condition: "closed" };
    case "slow":
      return { ...server, slownessMillis: command.amount };
    case "start": {
      const listensAt = server.startedAt + command.amount;
      return { ...server, listensAt, readyAt: listensAt + (server.readyAt - server.listensAt), hangsAt: undefined };
    }
    case "heal": {
      const nextBeatAt = server.program.heartbeat === undefined ? undefined : (server.nextBeatAt ?? now);
      return { ...server, condition: "well", slownessMillis: 0, hangsAt: undefined, nextBeatAt };
    }
    default:
      return server;
  }
}
