// A program's standing connections to hosts outside the cluster. The host reports how it responds, and the tables decide whether the program can reach it.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer } from "../../../network/stack/exchange.ts";
import { withDependency } from "../processes/server.ts";
import { type DependencyLink, type RuntimeState, sandboxOf, withContainer } from "../../state.ts";
import { blockedResponse, type PathTester, pathTester } from "./paths.ts";
import { withServers } from "./servers-in.ts";

/** A host has reported how it responds now. */
export function onDependencyResponse(
  state: RuntimeState,
  { id, answer }: { readonly id: number; readonly answer: Answer },
  now: Millis,
): RuntimeState {
  const link = get(state.links, id);
  if (link === undefined) return state;
  return updateLink(state, id, { ...link, answer, blocked: blockedOn(state, link, pathTester(state, now)) });
}

/** The host of a dependency does not exist. */
export function onDependencyMissing(state: RuntimeState, message: unknown, now: Millis): RuntimeState {
  const { kind, id } = message as { readonly kind?: unknown; readonly id?: number };
  return kind !== "observe" || id === undefined
    ? state
    : onDependencyResponse(state, { id, answer: { kind: "unreachable" } }, now);
}

/** Tests the paths to all dependencies again. */
export function retestDependencies(state: RuntimeState, test: PathTester): RuntimeState {
  let next = state;
  forEach(state.links, (link, id) => {
    const blocked = blockedOn(state, link, test);
    if (blocked?.kind !== link.blocked?.kind) next = updateLink(next, id, { ...link, blocked });
  });
  return next;
}

/** The address and port of a dependency that is named `host:port`. */
export function endpointOf(
  { settings: { outside, network } }: RuntimeState,
  name: string,
): { readonly ip: string; readonly port: number } | undefined {
  const [host, port] = name.split(":");
  const route = network?.routes.find(({ via }) => via === `${outside}/${host.split(".")[0]}`);
  return route && { ip: route.cidr.replace("/32", ""), port: Number(port) };
}

function blockedOn(state: RuntimeState, link: DependencyLink, test: PathTester): Answer | undefined {
  const container = get(state.containers, link.container);
  const source = container?.main && sandboxOf(state, container)?.view.ip;
  const to = endpointOf(state, link.name);
  return source === undefined || to === undefined ? undefined : blockedResponse(test({ ...to, source }));
}

function updateLink(state: RuntimeState, id: number, link: DependencyLink): RuntimeState {
  const container = get(state.containers, link.container);
  const answer = link.blocked ?? link.answer;
  if (container?.main === undefined || answer === undefined) return state;
  const main = withServers(container.main, (server) => withDependency(server, link.name, answer));
  return withContainer({ ...state, links: set(state.links, id, link) }, { ...container, main });
}
