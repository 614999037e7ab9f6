// Follows kubernetes-sigs/external-dns source/service.go, with --source=service, --publish-internal-services and --events; not modeled: headless Services, several addresses
// for a name, records of other types than A, Ingresses.
import type { Service } from "../../api/generated/stored.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { listerOf } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, listen } from "../../control-plane/controllers/controller.ts";
import type { ControllerState } from "../../control-plane/controllers/library/controller-state.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { DONE } from "../../control-plane/controllers/library/sync.ts";
import { nodes, services } from "../../control-plane/controllers/library/watched.ts";
import { parseDuration } from "../../foundations/formats/duration.ts";
import type { Address, Process } from "../../foundations/kernel/process.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";

const NAME = "external-dns";
const PREFIX = "external-dns.alpha.kubernetes.io";
const TTL_SECONDS_MAX = 2 ** 31 - 1;

export const externalDnsManifests = (): readonly Manifest[] =>
  serviceAccountManifests(NAME, [["get,list,watch", "", "services,nodes"]]);

const watcher: Controller<null> = {
  name: NAME,
  identity: NAME,
  workers: 1,
  memory: null,
  watches: [listen(services), listen(nodes)],
  *sync() {
    return DONE;
  },
};

const watcherProcess = processOf(watcher, watcher.name);

interface DnsState {
  readonly controller: unknown;
  /** The name server of the Internet. */
  readonly names: Address;
  /** The zone last sent to the name server, as JSON. */
  readonly lastReported: string;
}

/** Publishes the host names in Services' annotations to the public DNS, even if their addresses are private. */
export const externalDns: Process<DnsState, unknown> = {
  name: NAME,
  start: (birth) => {
    const { state, effects } = watcherProcess.start(birth);
    const { names = "" } = birth.settings as { readonly names?: Address };
    return { state: { controller: state, names, lastReported: JSON.stringify({ records: {} }) }, effects };
  },
  step: (state, message, moment) => {
    const { state: controller, effects } = watcherProcess.step(state.controller, message, moment);
    const zone = zoneFrom(listerOf((controller as ControllerState<null>).informers));
    const zoneJson = JSON.stringify(zone);
    const update = { kind: "send", to: state.names, message: { kind: "set-records", ...zone } } as const;
    return {
      state: { ...state, controller, lastReported: zoneJson },
      effects: zoneJson === state.lastReported ? effects : [...effects, update],
    };
  },
};

interface Zone {
  readonly records: Readonly<Record<string, string>>;
  readonly ttls?: Readonly<Record<string, number>>;
}

function zoneFrom(lister: Lister): Zone {
  const records = lister.list(services).flatMap((service) => {
    const annotation = (key: string): string => service.metadata.annotations?.[`${PREFIX}/${key}`] ?? "";
    const names = annotation("hostname")
      .split(",")
      .filter((name) => name !== "");
    // The API server warns about any other target.
    const target = /^\d+(?:\.\d+){3}$/.test(annotation("target")) ? annotation("target") : targetOf(service, lister);
    const ttl = parseTtl(annotation("ttl"));
    return target === undefined ? [] : names.map((name) => ({ name: name.trim().replace(/\.$/, ""), target, ttl }));
  });
  const ttls = records.flatMap(({ name, ttl }) => (ttl === undefined ? [] : [[name, ttl] as const]));
  return {
    records: Object.fromEntries(records.map(({ name, target }) => [name, target])),
    ...(ttls.length === 0 ? {} : { ttls: Object.fromEntries(ttls) }),
  };
}

/** A duration or a number of seconds. Any other value leaves the provider's default. */
function parseTtl(text: string): number | undefined {
  const parsed = parseDuration(/^\d+$/.test(text) ? `${text}s` : text);
  const seconds = parsed.kind === "duration" ? Math.floor(parsed.millis / 1000) : 0;
  return seconds >= 1 && seconds <= TTL_SECONDS_MAX ? seconds : undefined;
}

function targetOf({ spec, status }: Service, lister: Lister): string | undefined {
  switch (spec.type) {
    case "LoadBalancer":
      return spec.externalIPs?.[0] ?? status?.loadBalancer?.ingress?.[0]?.ip;
    case "NodePort":
      return lister.list(nodes)[0]?.status?.addresses?.find(({ type }) => type === "InternalIP")?.address;
    case "ExternalName":
      return undefined;
    default:
      return spec.clusterIP === "None" ? undefined : spec.clusterIP;
  }
}
