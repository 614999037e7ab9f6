// After kubernetes v1.36 pkg/registry/core/{pod,service,node}/strategy.go and storage (ResourceLocation) and apimachinery/pkg/util/net/port_split.go.
import type { PodSpec, Service } from "../../../api/generated/types.ts";
import type { KubernetesObject } from "../../../api/object.ts";
import type { Status } from "../../../api/status.ts";
import { drawUint32 } from "../../../foundations/kernel/prng.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { statusResponse, badRequest, notFound, serviceUnavailable } from "../failure.ts";
import { serversOf } from "../webhooks/target.ts";
import { collectionKey } from "../reading/objects.ts";
import { relay } from "../proxying/proxy.ts";
import { proxyToPod } from "../proxying/calls.ts";
import { type ServerCall, collectionAt, respond, type ServerTurn } from "../state.ts";

/** Handles `pods/web:8080/proxy/path` by forwarding the request to the Pod. */
export function proxyPod(turn: ServerTurn, call: ServerCall): void {
  const location = locate(turn, call, podLocation);
  if (location !== undefined) proxyToPod(turn, call.exchange, { ...location, path: forwardedPath(call) });
}

export function proxyService(turn: ServerTurn, call: ServerCall): void {
  const location = locate(turn, call, serviceLocation);
  if (location !== undefined) proxyToPod(turn, call.exchange, { ...location, path: forwardedPath(call) });
}

/** The path and query that the Pod receives. */
function forwardedPath({ info, exchange }: ServerCall): string {
  const pairs = Object.entries(exchange.request.query ?? {}).map((pair) => pair.map(encodeURIComponent).join("="));
  return `/${info.rest}${pairs.length === 0 ? "" : `?${pairs.join("&")}`}`;
}

/** Handles `nodes/worker-1/proxy/pods` by forwarding the request to the kubelet. */
export function proxyNode(turn: ServerTurn, call: ServerCall): void {
  const { exchange, info } = call;
  const target = parseNameAndPort(info.name);
  const node = get(collectionAt(turn.state, call.served.prefix).objects, target?.name ?? "");
  if (target === undefined)
    return respond(turn, exchange, statusResponse(badRequest(`invalid node request ${JSON.stringify(info.name)}`)));
  if (node === undefined)
    return respond(turn, exchange, statusResponse(notFound({ group: "", resource: "nodes" }, target.name)));
  relay(turn, exchange, { to: `${target.name}/kubelet`, request: { ...exchange.request, path: `/${info.rest}` } });
}

interface NameAndPort {
  readonly name: string;
  readonly port: string;
}

/** Parses `web`, `web:80`, `http:web:80` or `https:web:`. */
function parseNameAndPort(id: string): NameAndPort | undefined {
  const parts = id.split(":");
  const [first = "", second = "", third = ""] = parts;
  if (parts.length === 1) return first === "" ? undefined : { name: first, port: "" };
  if (parts.length === 2) return first === "" ? undefined : { name: first, port: second };
  const isScheme = parts.length === 3 && ["", "http", "https"].includes(first) && second !== "";
  return isScheme ? { name: second, port: third } : undefined;
}

interface Location {
  readonly to: string;
  readonly ip: string;
  readonly port: number;
}

type Locate = (turn: ServerTurn, object: KubernetesObject, target: NameAndPort) => Location | Status;

/** Finds the backend to proxy to. If there is none, responds with an error and returns undefined. */
function locate(turn: ServerTurn, call: ServerCall, search: Locate): Location | undefined {
  const { info, served, exchange } = call;
  const { plural, singular } = served.strategy.resource;
  const reject = (status: Status): undefined => {
    respond(turn, exchange, statusResponse(status));
    return undefined;
  };
  const target = parseNameAndPort(info.name);
  if (target === undefined) return reject(badRequest(`invalid ${singular} request ${JSON.stringify(info.name)}`));
  const object = get(
    collectionAt(turn.state, served.prefix).objects,
    collectionKey(served, info.namespace, target.name),
  );
  if (object === undefined) return reject(notFound({ group: "", resource: plural }, target.name));
  const location = search(turn, object, target);
  return "ip" in location ? location : reject(location);
}

function podLocation(_: ServerTurn, pod: KubernetesObject, target: NameAndPort): Location | Status {
  const { containers, nodeName } = pod.spec as PodSpec;
  const { podIP } = (pod.status ?? {}) as { readonly podIP?: string };
  if (podIP === undefined || nodeName === undefined) return badRequest("address not allowed");
  const first = containers.flatMap((container) => container.ports ?? [])[0]?.containerPort ?? 80;
  const port = target.port === "" ? first : Number(target.port);
  return { to: `${nodeName}/containerd`, ip: podIP, port: Number.isInteger(port) ? port : 80 };
}

function serviceLocation(turn: ServerTurn, object: KubernetesObject, { name, port }: NameAndPort): Location | Status {
  const service = object as unknown as Service;
  const ports = service.spec?.ports ?? [];
  const number = /^\d+$/.test(port) ? Number(port) : undefined;
  const numbered = ports.find((candidate) => candidate.port === number);
  if (number !== undefined && numbered === undefined)
    return serviceUnavailable(`no service port ${number} found for service ${JSON.stringify(name)}`);
  const servers = serversOf(turn.state, service, { name: numbered?.name ?? (number === undefined ? port : "") });
  const drawn = drawUint32(turn.state.prng);
  turn.state = { ...turn.state, prng: drawn.prng };
  const server = servers[drawn.value % Math.max(servers.length, 1)];
  return server ?? serviceUnavailable(`no endpoints available for service ${JSON.stringify(name)}`);
}
