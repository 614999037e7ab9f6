// The addresses on which the kubelet and the control plane's components listen. Source: their flags' defaults in
// kubernetes v1.36 and etcd 3.6.
import { KUBEADM_SERVER } from "../../../api/kubelet-configuration.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import { type Container, type RuntimeState, sandboxOf } from "../../state.ts";
import { serversIn } from "./servers-in.ts";
import { API_PORT, CONTROLLER_MANAGER_PORT, KUBELET_PORT, SCHEDULER_PORT } from "./well-known.ts";

interface BoundSocket {
  /** `*` for every address, which is how `ss` shows a Go server that accepts IPv4 and IPv6. */
  readonly address: string;
  readonly port: number;
}

function socketAt(host: string, port: number): BoundSocket {
  if (host === "localhost") return { address: "127.0.0.1", port };
  return { address: ["", "0.0.0.0", "::", "[::]"].includes(host) ? "*" : host, port };
}

/** Whether the machine with that IP address has the address. */
export function canBind(host: string, machineIp: string): boolean {
  const { address } = socketAt(host, 0);
  return address === "*" || address === machineIp || /^(?:127\.|\[?::1\]?$)/.test(address);
}

/** A client has a loopback address exactly if it connects to one. */
export function acceptsClient({ address }: BoundSocket, client: string): boolean {
  return address === "*" || (!address.includes(":") && address.startsWith("127.") === client.startsWith("127."));
}

type KubeletSockets = Readonly<Record<"api" | "readOnly" | "health", BoundSocket | undefined>>;

/** Port 0 turns a server off. */
export function kubeletSockets({ kubelet, settings }: RuntimeState): KubeletSockets {
  const { address, readOnlyPort, healthzBindAddress, healthzPort } = kubelet?.server ?? KUBEADM_SERVER;
  const hasHealth = healthzPort !== 0 && canBind(healthzBindAddress, settings.node.ip);
  return {
    api: socketAt(address, KUBELET_PORT),
    readOnly: readOnlyPort === 0 ? undefined : socketAt(address, readOnlyPort),
    health: hasHealth ? socketAt(healthzBindAddress, healthzPort) : undefined,
  };
}

const SECURE_PORTS: Readonly<Record<string, number>> = {
  "kube-apiserver": API_PORT,
  "kube-controller-manager": CONTROLLER_MANAGER_PORT,
  "kube-scheduler": SCHEDULER_PORT,
};

const ETCD_URLS: Readonly<Record<string, string>> = {
  "listen-client-urls": "http://localhost:2379",
  "listen-peer-urls": "http://localhost:2380",
  "listen-metrics-urls": "",
};

/** The sockets that a command line asks for. Undefined unless the program is a component of the control plane. */
export function socketsOfFlags(program: string, args: readonly string[]): readonly BoundSocket[] | undefined {
  const flag = (name: string): string | undefined =>
    [...args.join(" ").matchAll(new RegExp(`(?:^| )--?${name}[= ](\\S*)`, "g"))].at(-1)?.[1];
  if (Object.hasOwn(SECURE_PORTS, program))
    return [socketAt(flag("bind-address") ?? "", Number(flag("secure-port") ?? SECURE_PORTS[program]))];
  if (program !== "etcd") return undefined;
  return Object.entries(ETCD_URLS)
    .flatMap(([name, urls]) => (flag(name) ?? urls).split(","))
    .flatMap((url) => {
      const [, host = "", port] = /^\w+:\/\/(.*):(\d+)\/?$/.exec(url) ?? [];
      return port === undefined ? [] : [socketAt(host, Number(port))];
    });
}

export function componentSockets({ main, config }: Container): readonly BoundSocket[] | undefined {
  const [server] = serversIn(main);
  return server && socketsOfFlags(server.program.name, [...config.command, ...config.args]);
}

/** The sockets of the node's components on one port. */
export function componentSocketsOn(state: RuntimeState, port: number): readonly BoundSocket[] {
  return values(state.containers)
    .filter((container) => sandboxOf(state, container)?.config.isHostNetwork === true)
    .flatMap((container) => componentSockets(container) ?? [])
    .filter((socket) => socket.port === port);
}

/** Whether a component has the port, but only on addresses that the client has not connected to. */
export function isBoundElsewhere(state: RuntimeState, port: number, client: string): boolean {
  const sockets = componentSocketsOn(state, port);
  return sockets.length > 0 && !sockets.some((socket) => acceptsClient(socket, client));
}
