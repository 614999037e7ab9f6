// After kubectl pkg/cmd/create/create_service.go, create_ingress.go.
import { dnsSubdomainProblems, portNameProblems, portNumberProblems } from "../../../../api/names.ts";
import { commandError } from "../../../library/failure.ts";
import { intFlag, listFlag, textFlag } from "../../flags/flag-set.ts";
import type { Fields } from "../../../library/json.ts";
import type { Session, CommandSteps } from "../../session.ts";
import { createGenerated, nameArgument } from "./generate.ts";

type ServiceType = "ClusterIP" | "NodePort" | "LoadBalancer" | "ExternalName";

export function createService(type: ServiceType): (session: Session) => CommandSteps<number> {
  return function* create(session) {
    const { flags } = session;
    const name = nameArgument(session);
    const tcp = listFlag(flags, "tcp");
    const clusterIp = textFlag(flags, "clusterip");
    if (tcp.length === 0 && type !== "ExternalName" && clusterIp !== "None")
      throw commandError("at least one tcp port specifier must be provided");
    if (clusterIp === "None" && type !== "ClusterIP")
      throw commandError("ClusterIP=None can only be used with ClusterIP service type");
    const externalName = textFlag(flags, "external-name");
    if (type === "ExternalName" && dnsSubdomainProblems(externalName).length > 0)
      throw commandError(`invalid service external name ${externalName}`);
    const nodePort = type === "NodePort" ? intFlag(flags, "node-port") : 0;
    const ports = tcp.map((spec) => servicePort(spec, nodePort));
    const labels = { app: name };
    const service = {
      kind: "Service",
      apiVersion: "v1",
      metadata: { name, labels },
      spec: {
        ...(ports.length > 0 ? { ports } : {}),
        selector: labels,
        ...(clusterIp === "" ? {} : { clusterIP: clusterIp }),
        type,
        ...(externalName === "" ? {} : { externalName }),
      },
      status: { loadBalancer: {} },
    };
    return yield* createGenerated(session, service, {
      errorPrefix: `failed to create ${type} service: `,
      // These commands take --save-config, and do nothing with it.
      saves: "never",
    });
  };
}

function servicePort(spec: string, nodePort: number): Fields {
  const [first, second = ""] = spec.split(":");
  if (!/^\d+$/.test(first)) throw commandError(`strconv.ParseUint: parsing ${JSON.stringify(first)}: invalid syntax`);
  if (Number(first) > 65535)
    throw commandError(`strconv.ParseUint: parsing ${JSON.stringify(first)}: value out of range`);
  const target = !spec.includes(":") ? Number(first) : /^\d+$/.test(second) ? Number(second) : second;
  const problems = typeof target === "number" ? portNumberProblems(target) : portNameProblems(target);
  if (spec.includes(":") && problems.length > 0) throw commandError(problems.join(","));
  return {
    name: spec.replaceAll(":", "-"),
    protocol: "TCP",
    port: Number(first),
    targetPort: target,
    ...(nodePort === 0 ? {} : { nodePort }),
  };
}

/** Source: create_ingress.go ruleRegex. */
const RULE = /^[\w*\-.]*\/.*=[\w-]+:[\w-]+/;

interface IngressRule {
  readonly host: string;
  readonly path: string;
  readonly pathType: string;
  readonly backend: Fields;
  /** The Secret's name for `tls=secret`, empty for a bare `tls`, and undefined without TLS. */
  readonly tls: string | undefined;
}

export function* createIngress(session: Session): CommandSteps<number> {
  const { flags } = session;
  const name = nameArgument(session);
  const rules = listFlag(flags, "rule");
  const backend = textFlag(flags, "default-backend");
  if (rules.length === 0 && backend === "")
    throw commandError(
      "not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)",
    );
  const parsed = rules.map(parseRule);
  const annotations = parseAnnotations(listFlag(flags, "annotation"));
  const className = textFlag(flags, "class");
  const ingress = {
    kind: "Ingress",
    apiVersion: "networking.k8s.io/v1",
    metadata: { name, ...(Object.keys(annotations).length > 0 ? { annotations } : {}) },
    spec: {
      ...(className === "" ? {} : { ingressClassName: className }),
      ...(backend === "" ? {} : { defaultBackend: defaultBackend(backend) }),
      ...tlsOf(parsed),
      ...(parsed.length > 0 ? { rules: groupByHost(parsed) } : {}),
    },
    status: { loadBalancer: {} },
  };
  return yield* createGenerated(session, ingress, "failed to create ingress: ");
}

function parseAnnotations(pairs: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    pairs.map((annotation) => {
      const [key, ...value] = annotation.split("=");
      if (value.length === 0)
        throw commandError(`annotation ${annotation} is invalid and should be in format key=[value]`);
      return [key, value.join("=")] as const;
    }),
  );
}

function defaultBackend(spec: string): Fields {
  const parts = spec.split(":");
  const [service = "", port = ""] = parts;
  if (parts.length !== 2 || service === "" || port === "")
    throw commandError(`default-backend should be in format servicename:serviceport`);
  return backendOf(service, port);
}

function backendOf(name: string, port: string): Fields {
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}

function parseRule(spec: string): IngressRule {
  if (!RULE.test(spec))
    throw commandError(`rule ${spec} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
  const [route, ...options] = spec.split(",");
  const host = route.slice(0, route.indexOf("/"));
  const [rawPath, backend = ""] = route.slice(host.length).split("=");
  const [service, port = ""] = backend.split(":");
  const isPrefix = rawPath.endsWith("*");
  const [tls] = options;
  return {
    host,
    path: isPrefix ? rawPath.slice(0, -1) : rawPath,
    pathType: isPrefix ? "Prefix" : "Exact",
    backend: backendOf(service, port),
    tls: tls === undefined || options.length > 1 ? undefined : (tls.split("=")[1] ?? ""),
  };
}

function tlsOf(rules: readonly IngressRule[]): Fields {
  const hostsBySecret = new Map<string, string[]>();
  const seen = new Set<string>();
  for (const { host, tls } of rules) {
    // Only the first TLS rule for a host counts.
    if (tls === undefined || seen.has(host)) continue;
    seen.add(host);
    hostsBySecret.set(tls, [...(hostsBySecret.get(tls) ?? []), ...(host === "" ? [] : [host])]);
  }
  const entries = [...hostsBySecret]
    .filter(([secret, hosts]) => secret !== "" || hosts.length > 0)
    .map(([secret, hosts]) => ({
      ...(hosts.length === 0 ? {} : { hosts }),
      ...(secret === "" ? {} : { secretName: secret }),
    }));
  return entries.length > 0 ? { tls: entries } : {};
}

function groupByHost(rules: readonly IngressRule[]): readonly Fields[] {
  const hosts = [...new Set(rules.map((rule) => rule.host))];
  return hosts.map((host) => ({
    ...(host === "" ? {} : { host }),
    http: {
      paths: rules
        .filter((rule) => rule.host === host)
        .map(({ path, pathType, backend }) => ({ path, pathType, backend })),
    },
  }));
}
