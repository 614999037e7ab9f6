// Up to release 0.11.0, a control plane manifest had two probes without a host or a scheme, and no readiness probe.
// Stored data depends on that text: pins hash it, and recordings and saved edits contain it.
import type { Container, Probe } from "../generated/stored.ts";
import { printYaml } from "../yaml/print.ts";
import { type ComponentName, HEALTH_ENDPOINTS, LOOPBACK, probesOf } from "./probes.ts";

/**
 * A manifest on the node with the address `ip`, as those releases had it. Any edit of kubeadm's default probes leaves the
 * whole text as it is, so that different manifests stay different.
 */
export function withFormerProbes(manifest: string, ip: string): string {
  const [, name = ""] = /^ {4}component: (.+)$/m.exec(manifest) ?? [];
  if (!isComponent(name)) return manifest;
  const { livenessProbe, startupProbe, ...added } = probesOf(name, ip);
  const { liveness: path, port } = HEALTH_ENDPOINTS[name];
  const former = { httpGet: { path, port }, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 15 };
  const changes = [
    [linesOf({ livenessProbe }), linesOf({ livenessProbe: { failureThreshold: 8, ...former } })],
    [linesOf({ startupProbe }), linesOf({ startupProbe: { failureThreshold: 24, ...former } })],
    [linesOf(added), ""],
  ] as const;
  if (!changes.every(([lines]) => manifest.includes(lines))) return manifest;
  return changes.reduce((text, [lines, formerLines]) => text.replace(lines, formerLines), manifest);
}

function isComponent(name: string): name is ComponentName {
  return Object.hasOwn(HEALTH_ENDPOINTS, name);
}

function linesOf(containerFields: object): string {
  return printYaml(containerFields).replaceAll(/^(?=.)/gm, "    ");
}

/** Gives the probes of a stored manifest the scheme and host that the component requires. Today's manifests have `ports`. */
export function upgradeProbes(container: Container): Container {
  const { name, ports, livenessProbe, startupProbe } = container;
  if (!isComponent(name) || ports !== undefined) return container;
  const upgrade = (probe: Probe): Probe => {
    const { httpGet } = probe;
    if (httpGet?.port !== HEALTH_ENDPOINTS[name].port) return probe;
    const host = name === "kube-apiserver" ? {} : { host: LOOPBACK };
    return { ...probe, httpGet: { ...host, scheme: name === "etcd" ? "HTTP" : "HTTPS", ...httpGet } };
  };
  return {
    ...container,
    ...(livenessProbe && { livenessProbe: upgrade(livenessProbe) }),
    ...(startupProbe && { startupProbe: upgrade(startupProbe) }),
  };
}
