// After kubernetes v1.36 pkg/registry/core/{pod,service,node}/strategy.go and storage (ResourceLocation) and apimachinery/pkg/util/net/port_split.go.
import type { PodSpec, Service } from "../../api/generated/types.ts";
import type { KubernetesObject } from "../../api/object.ts";
import type { Status } from "../../api/status.ts";
import { drawUint32 } from "../../kernel/prng.ts";
import { get } from "../../kernel/sorted-map.ts";
import { answerStatus, badRequest, notFound, serviceUnavailable } from "../failure.ts";
import { serversOf } from "../webhooks/target.ts";
import { nameIn } from "../reading/objects.ts";
import { relay } from "../proxying/proxy.ts";
import { callThrough } from "../proxying/calls.ts";
import { type Call, collectionAt, respond, type Turn } from "../state.ts";

/** `pods/web:8080/proxy/path`: the request goes on to the program itself. */
export function proxyPod(turn: Turn, call: Call): void {
  const found = locate(turn, call, podLocation);
  if (found !== undefined) callThrough(turn, call.exchange, { ...found, path: targetOf(call) });
}

/** `pods/web:8080/portforward/path`: a request that came to a port of `kubectl port-forward`. It begins in the pod's own network, where no policy is asked. */
export function forwardToPod(turn: Turn, call: Call): void {
  const found = locate(turn, call, podLocation);
  if (found !== undefined) callThrough(turn, call.exchange, { ...found, path: targetOf(call), client: "127.0.0.1" });
}

export function proxyService(turn: Turn, call: Call): void {
  const found = locate(turn, call, serviceLocation);
  if (found !== undefined) callThrough(turn, call.exchange, { ...found, path: targetOf(call) });
}

/** The path and query that the Pod receives. */
function targetOf({ info, exchange }: Call): string {
  const pairs = Object.entries(exchange.request.query ?? {}).map((pair) => pair.map(encodeURIComponent).join("="));
  return `/${info.rest}${pairs.length === 0 ? "" : `?${pairs.join("&")}`}`;
}

/** `nodes/worker-1/proxy/pods`: the kubelet answers, at its own paths. */
export function proxyNode(turn: Turn, call: Call): void {
  const { exchange, info } = call;
  const named = namedBy(info.name);
  const node = get(collectionAt(turn.state, call.served.prefix).objects, named?.name ?? "");
  if (named === undefined)
    return respond(turn, exchange, answerStatus(badRequest(`invalid node request ${JSON.stringify(info.name)}`)));
  if (node === undefined)
    return respond(turn, exchange, answerStatus(notFound({ group: "", resource: "nodes" }, named.name)));
  relay(turn, exchange, { to: `${named.name}/kubelet`, request: { ...exchange.request, path: `/${info.rest}` } });
}

interface Named {
  readonly name: string;
  readonly port: string;
}

/** `web`, `web:80`, `http:web:80`, `https:web:`. */
function namedBy(id: string): Named | undefined {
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

type Locate = (turn: Turn, object: KubernetesObject, named: Named) => Location | Status;

function locate(turn: Turn, call: Call, search: Locate): Location | undefined {
  const { info, served, exchange } = call;
  const { plural, singular } = served.strategy.resource;
  const say = (status: Status): undefined => {
    respond(turn, exchange, answerStatus(status));
    return undefined;
  };
  const named = namedBy(info.name);
  if (named === undefined) return say(badRequest(`invalid ${singular} request ${JSON.stringify(info.name)}`));
  const object = get(collectionAt(turn.state, served.prefix).objects, nameIn(served, info.namespace, named.name));
  if (object === undefined) return say(notFound({ group: "", resource: plural }, named.name));
  const found = search(turn, object, named);
  return "ip" in found ? found : say(found);
}

function podLocation(_: Turn, pod: KubernetesObject, named: Named): Location | Status {
  const { containers, nodeName } = pod.spec as PodSpec;
  const { podIP } = (pod.status ?? {}) as { readonly podIP?: string };
  if (podIP === undefined || nodeName === undefined) return badRequest("address not allowed");
  const first = containers.flatMap((one) => one.ports ?? [])[0]?.containerPort ?? 80;
  const port = named.port === "" ? first : Number(named.port);
  return { to: `${nodeName}/containerd`, ip: podIP, port: Number.isInteger(port) ? port : 80 };
}

function serviceLocation(turn: Turn, object: KubernetesObject, { name, port }: Named): Location | Status {
  const service = object as unknown as Service;
  const ports = service.spec?.ports ?? [];
  const number = /^\d+$/.test(port) ? Number(port) : undefined;
  const numbered = ports.find((one) => one.port === number);
  if (number !== undefined && numbered === undefined)
    return serviceUnavailable(`no service port ${number} found for service ${JSON.stringify(name)}`);
  const servers = serversOf(turn.state, service, { name: numbered?.name ?? (number === undefined ? port : "") });
  const drawn = drawUint32(turn.state.prng);
  turn.state = { ...turn.state, prng: drawn.prng };
  const server = servers[drawn.value % Math.max(servers.length, 1)];
  return server ?? serviceUnavailable(`no endpoints available for service ${JSON.stringify(name)}`);
}
