// The images of the Kubernetes components that kubeadm runs. Separate simulation processes do their work, and
// `daemons.ts` ties those to the containers.
import type { ServerProgram } from "../../os/processes/task.ts";
import { ALWAYS_OK, image, type Image, server, STOPS_AT_ONCE, OK_WHEN_READY } from "./image.ts";
import { BUSYBOX_LAYER, DISTROLESS_LAYER } from "./layer.ts";

const MEBIBYTE: number = 2 ** 20;

interface ComponentSpec {
  readonly port: number;
  /** Estimated usage in a small, idle cluster, of the order that `kubectl top` shows. */
  readonly memoryMebibytes: number;
  readonly cpuMilli: number;
  /** See `Image`. Defaults to the next Kubernetes release. */
  readonly versionsBelow?: string;
}

/** A component that serves health endpoints on its port. Source: the probes in kubeadm's manifests. */
function component(repository: string, spec: ComponentSpec): Image {
  const { port, memoryMebibytes, cpuMilli, versionsBelow = "1.37" } = spec;
  const name = repository.slice(repository.lastIndexOf("/") + 1);
  return image([`registry.k8s.io/${repository}`], {
    versionsBelow,
    tagForm: name === "etcd" ? "etcd" : "release",
    sizeBytes: 30_000_000,
    // Only kube-proxy's base has a shell, for its iptables wrapper. Source: kubernetes/release, distroless-iptables.
    layer: name === "kube-proxy" ? BUSYBOX_LAYER : DISTROLESS_LAYER,
    entrypoint: [`/${name}`],
    command: [],
    servers: {
      [name]: server({
        name,
        version: "",
        ports: [{ port, protocol: "http" }],
        paths: {
          "/livez": ALWAYS_OK,
          "/readyz": OK_WHEN_READY,
          "/healthz": ALWAYS_OK,
          "/health": ALWAYS_OK,
          "/ready": OK_WHEN_READY,
          "/metrics": { status: 501, body: `workbook: not simulated: the metrics of ${name}, and who may read them\n` },
        },
        memoryBytes: memoryMebibytes * MEBIBYTE,
        cpuMilli,
        logLines: [`${name}: not simulated: what this program writes into its log`],
        signals: { TERM: STOPS_AT_ONCE, INT: STOPS_AT_ONCE },
      }),
    },
  });
}

function withServerChanges(image: Image, change: (program: ServerProgram) => Partial<ServerProgram>): Image {
  const servers = Object.entries(image.servers).map(
    ([name, original]) => [name, { ...original, ...change(original) }] as const,
  );
  return { ...image, servers: Object.fromEntries(servers) };
}

/** A component that is built on the API server's library serves HTTPS, with these health endpoints. */
function secureComponent(repository: string, spec: ComponentSpec, health = ["/livez", "/readyz", "/healthz"]): Image {
  return withServerChanges(component(repository, spec), ({ ports, paths }) => ({
    ports: ports.map((port) => ({ ...port, isSecurePort: true })),
    paths: Object.fromEntries(Object.entries(paths).filter(([path]) => path === "/metrics" || health.includes(path))),
  }));
}

/** etcd also serves gRPC health checks. Source: kubernetes.io, Configure Liveness, Readiness and Startup Probes. */
const etcd: Image = withServerChanges(
  component("etcd", { port: 2381, memoryMebibytes: 50, cpuMilli: 20, versionsBelow: "3.7" }),
  ({ ports, paths }) => ({
    ports: [...ports, { port: 2379, protocol: "grpc" }],
    paths: { ...paths, "/health": { ...ALWAYS_OK, body: '{"health":"true","reason":""}' } },
    listenMillis: { from: 300, to: 900 },
  }),
);

/** CoreDNS serves liveness, readiness and metrics on separate ports. Source: its plugins health, ready and prometheus. */
const coredns: Image = withServerChanges(
  component("coredns/coredns", { port: 8181, memoryMebibytes: 15, cpuMilli: 2, versionsBelow: "1.20" }),
  ({ ports, paths }) => ({
    paths: { ...paths, "/health": { ...ALWAYS_OK, body: "OK" }, "/ready": { ...OK_WHEN_READY, body: "OK" } },
    ports: [...ports, { port: 8080, protocol: "http" }, { port: 9153, protocol: "http" }],
    logLines: [
      ".:53",
      "CoreDNS-{version}",
      "workbook: not simulated: other messages, except those of the log and loop plugins",
    ],
  }),
);

/** Source: `flux install --export`. Only the first two controllers are simulated: see engine/addons/flux. */
const fluxImages: readonly Image[] = ["source", "kustomize", "helm", "notification"].map((name) => ({
  ...withServerChanges(
    component(`${name}-controller`, { port: 9440, memoryMebibytes: 40, cpuMilli: 2, versionsBelow: "1.10" }),
    ({ ports, paths }) => ({
      ports: [...ports, { port: 9090, protocol: "http" }],
      paths: { ...paths, "/": ALWAYS_OK },
    }),
  ),
  names: [`ghcr.io/fluxcd/${name}-controller`],
  uid: 65_534,
}));

export const controlPlaneImages: readonly Image[] = [
  secureComponent("kube-apiserver", { port: 6443, memoryMebibytes: 260, cpuMilli: 40 }),
  {
    ...etcd,
    servers: {
      ...etcd.servers,
      etcdctl: server({ name: "etcdctl", version: "" }),
      etcdutl: server({ name: "etcdutl", version: "" }),
    },
  },
  secureComponent("kube-controller-manager", { port: 10_257, memoryMebibytes: 50, cpuMilli: 15 }, ["/healthz"]),
  secureComponent("kube-scheduler", { port: 10_259, memoryMebibytes: 25, cpuMilli: 5 }),
  component("kube-proxy", { port: 10_256, memoryMebibytes: 20, cpuMilli: 1 }),
  secureComponent("metrics-server/metrics-server", {
    port: 10_250,
    memoryMebibytes: 20,
    cpuMilli: 3,
    versionsBelow: "0.20",
  }),
  coredns,
  ...fluxImages,
];
