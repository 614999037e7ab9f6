// The probes of the control plane's static Pods. Follows kubeadm 1.34.3.
import type { ComponentExtras } from "./cluster-configuration.ts";

export type ComponentName = "etcd" | "kube-apiserver" | "kube-controller-manager" | "kube-scheduler";

interface HealthEndpoints {
  readonly port: number;
  /** The HTTP path of each probe. */
  readonly startup: string;
  readonly liveness: string;
  readonly readiness?: string;
}

export const HEALTH_ENDPOINTS: Readonly<Record<ComponentName, HealthEndpoints>> = {
  etcd: { port: 2381, startup: "/readyz", liveness: "/livez", readiness: "/readyz" },
  "kube-apiserver": { port: 6443, startup: "/livez", liveness: "/livez", readiness: "/readyz" },
  "kube-controller-manager": { port: 10_257, startup: "/healthz", liveness: "/healthz" },
  "kube-scheduler": { port: 10_259, startup: "/livez", liveness: "/livez", readiness: "/readyz" },
};

export const LOOPBACK = "127.0.0.1";

const PORT_NAME = "probe-port";

/** Fields of a container. */
interface Probes {
  readonly livenessProbe: object;
  readonly ports: readonly object[];
  readonly readinessProbe?: object;
  readonly startupProbe: object;
}

/** `ip` is the node's address. */
export function probesOf(name: ComponentName, ip: string, extras: ComponentExtras = {}): Probes {
  const { host, port, scheme } = targetOf(name, ip, extras);
  const probe = (path: string, failureThreshold: number, timing: object): object => ({
    failureThreshold,
    httpGet: { ...(host !== "" && { host }), path, port: PORT_NAME, scheme },
    ...timing,
    timeoutSeconds: 15,
  });
  const { startup, liveness, readiness } = HEALTH_ENDPOINTS[name];
  const patient = { initialDelaySeconds: 10, periodSeconds: 10 };
  return {
    livenessProbe: probe(liveness, 8, patient),
    ports: [{ containerPort: port, name: PORT_NAME, protocol: "TCP" }],
    ...(readiness !== undefined && { readinessProbe: probe(readiness, 3, { periodSeconds: 1 }) }),
    startupProbe: probe(startup, 24, patient),
  };
}

/** An empty host stands for the Pod's address. Source: kubeadm, getProbeAddress and GetEtcdProbeEndpoint. */
function targetOf(
  name: ComponentName,
  ip: string,
  { extraArgs = [] }: ComponentExtras,
): { readonly host: string; readonly port: number; readonly scheme: string } {
  const flag = (key: string): string | undefined => extraArgs.findLast((extra) => extra.name === key)?.value;
  const { port } = HEALTH_ENDPOINTS[name];
  if (name === "etcd") {
    const [, host = LOOPBACK, metricsPort = port] =
      /^http:\/\/([^:,]+):(\d+)/.exec(flag("listen-metrics-urls") ?? "") ?? [];
    return { host, port: Number(metricsPort), scheme: "HTTP" };
  }
  const host = name === "kube-apiserver" ? ip : (flag("bind-address") ?? LOOPBACK);
  return { host: host.replace(/^(?:0\.0\.0\.0|::)$/, ""), port, scheme: "HTTPS" };
}
