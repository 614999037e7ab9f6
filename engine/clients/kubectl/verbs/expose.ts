// After kubectl pkg/cmd/expose/expose.go.
import { goQuote } from "../../../api/go/quote.ts";
import { dryRunOf, withDryRun } from "../flags/dry-run.ts";
import { commandError } from "../../library/failure.ts";
import { textFlag } from "../flags/flag-set.ts";
import { at, fieldsAt, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { applyOverrides } from "../flags/overrides.ts";
import { podSpecOf } from "../changes/pod-template.ts";
import { printerOf } from "../printers/printer.ts";
import { selectionOf } from "../flags/select-flags.ts";
import type { Session, CommandSteps } from "../session.ts";
import { visit } from "../resources/visit.ts";
import type { Info } from "../resources/info.ts";
import { createGenerated } from "./create/generate.ts";

const EXPOSABLE = ["ReplicationController", "Service", "Pod", "Deployment", "ReplicaSet"];

/**
 * Settings for the Service. Those that no flag sets come from the first object that has them, and also apply to later
 * objects.
 */
interface ServiceSettings {
  selector: string;
  labels: string;
  port: string;
  ports: string;
  protocols: ReadonlyMap<string, readonly string[]>;
}

export function* runExpose(session: Session): CommandSteps<number> {
  const { flags } = session;
  const { labelSelector: _selector, ...selection } = { ...selectionOf(session), continueOnError: true };
  const operation = withDryRun("exposed", yield* dryRunOf(session));
  const printer = yield* printerOf(session, { operation, order: "as-is" });
  const settings: ServiceSettings = {
    selector: textFlag(flags, "selector"),
    labels: textFlag(flags, "labels"),
    port: textFlag(flags, "port"),
    ports: "",
    protocols: new Map(),
  };
  yield* visit(session, selection, function* exposeOne(info) {
    fillFromObject(session, info, settings);
    const service = applyOverrides(session, serviceOf(session, info, settings));
    yield* createGenerated(session, service, { saves: "what is sent", printer });
  });
  return 0;
}

function fillFromObject({ flags }: Session, info: Info, settings: ServiceSettings): void {
  const { kind, group } = info.mapping;
  if (!EXPOSABLE.includes(kind)) throw commandError(`cannot expose a ${group === "" ? kind : `${kind}.${group}`}`);
  if (settings.selector === "") settings.selector = formatLabels(selectorOf(info));
  const known = knownPorts(info);
  if (settings.port === "") {
    const [first = "", ...others] = new Set(known.map(({ port }) => port));
    if (first === "" && textFlag(flags, "cluster-ip") !== "None")
      throw commandError("couldn't find port via --port flag or introspection");
    if (others.length > 0) settings.ports = [first, ...others].join(",");
    else settings.port = first;
  }
  if (known.length > 0) {
    const protocolsAt = (wanted: string): readonly string[] =>
      known.filter(({ port }) => port === wanted).map(({ protocol }) => protocol);
    settings.protocols = new Map(known.map(({ port }) => [port, protocolsAt(port)]));
  }
  if (settings.labels === "") settings.labels = formatLabels(fieldsAt(info.object, "metadata", "labels"));
}

function formatLabels(labels: Fields): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${text(value)}`)
    .join(",");
}

function serviceOf(session: Session, info: Info, settings: ServiceSettings): Fields {
  if (settings.selector === "") throw commandError("selector must be specified");
  const selector = parseLabels(settings.selector);
  const labels = settings.labels === "" ? {} : { labels: parseLabels(settings.labels) };
  return {
    kind: "Service",
    apiVersion: "v1",
    metadata: { name: textFlag(session.flags, "name") || info.name.slice(0, 63), ...labels },
    spec: { ports: portsOf(session, settings), selector, ...optionsOf(session) },
    status: { loadBalancer: {} },
  };
}

function optionsOf(session: Session): Fields {
  const { flags } = session;
  const options: Record<string, unknown> = {};
  const clusterIp = textFlag(flags, "cluster-ip");
  if (clusterIp !== "") options["clusterIP"] = clusterIp;
  const type = textFlag(flags, "type");
  if (type !== "") options["type"] = type;
  const external = textFlag(flags, "external-ip");
  if (external !== "") options["externalIPs"] = [external];
  const affinity = textFlag(flags, "session-affinity");
  if (!["", "None", "ClientIP"].includes(affinity)) throw commandError(`unknown session affinity: ${affinity}`);
  if (affinity !== "") options["sessionAffinity"] = affinity;
  const loadBalancerIp = textFlag(flags, "load-balancer-ip");
  if (type === "LoadBalancer" && loadBalancerIp !== "") options["loadBalancerIP"] = loadBalancerIp;
  return options;
}

/** Source: kubectl pkg/polymorphichelpers/mapbasedselectorforobject.go. */
function selectorOf(info: Info): Fields {
  const { object } = info;
  switch (info.mapping.kind) {
    case "Pod": {
      const labels = fieldsAt(object, "metadata", "labels");
      if (Object.keys(labels).length === 0)
        throw commandError(
          "couldn't retrieve selectors via --selector flag or introspection: the pod has no labels and cannot be exposed",
        );
      return labels;
    }
    case "Deployment":
    case "ReplicaSet": {
      if (at(object, "spec", "selector", "matchExpressions") !== undefined) {
        throw commandError(
          `couldn't retrieve selectors via --selector flag or introspection: couldn't convert expressions - "${rowsAt(
            object,
            "spec",
            "selector",
            "matchExpressions",
          )
            .map((each) => text(each["key"]))
            .join(", ")}" to map-based selector format`,
        );
      }
      return fieldsAt(object, "spec", "selector", "matchLabels");
    }
    default: {
      if (at(object, "spec", "selector") === undefined)
        throw commandError(
          "couldn't retrieve selectors via --selector flag or introspection: the service has no pod selector set",
        );
      return fieldsAt(object, "spec", "selector");
    }
  }
}

function parseLabels(spec: string): Fields {
  return Object.fromEntries(
    spec.split(",").map((pair) => {
      const [key, value, ...rest] = pair.split("=");
      if (value === undefined || rest.length > 0) throw commandError(`unexpected label spec: ${pair}`);
      if (key === "") throw commandError("unexpected empty label key");
      return [key, value] as const;
    }),
  );
}

interface KnownPort {
  readonly port: string;
  readonly protocol: string;
}

function knownPorts({ mapping, object }: Info): readonly KnownPort[] {
  const isService = mapping.kind === "Service";
  const rows = isService
    ? rowsAt(object, "spec", "ports")
    : rowsAt(podSpecOf(object), "containers").flatMap((each) => rowsAt(each, "ports"));
  return rows.map((each) => ({
    port: String(each[isService ? "port" : "containerPort"]),
    protocol: textAt(each, "protocol") || "TCP",
  }));
}

function portsOf({ flags }: Session, { port, ports, protocols }: ServiceSettings): readonly Fields[] {
  const portList = (ports || port).split(",").filter((each) => each !== "" || port.includes(","));
  const target = textFlag(flags, "target-port");
  return portList.flatMap((portText, index) => {
    if (!/^[+-]?\d+$/.test(portText)) throw commandError(`strconv.Atoi: parsing ${goQuote(portText)}: invalid syntax`);
    const targetPort = target === "" ? Number(portText) : /^\d+$/.test(target) ? Number(target) : target;
    const protocolFlag = textFlag(flags, "protocol");
    const portProtocols = protocolFlag === "" ? (protocols.get(portText) ?? ["TCP"]) : [protocolFlag];
    return portProtocols.map((protocol) => {
      const suffix = portProtocols.length > 1 ? `-${protocol.toLowerCase()}` : "";
      const name = suffix === "" && portList.length === 1 ? {} : { name: `port-${index + 1}${suffix}` };
      return { ...name, protocol, port: Number(portText), targetPort };
    });
  });
}
