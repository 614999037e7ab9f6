import { type ContainerEnvSpec, variableOf } from "../../../checks/equivalent.ts";
import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import type { ApiRule, Failure, ObjectReader } from "../../../model/lab.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

type Port = number | string;

interface Container extends ContainerEnvSpec {
  readonly name?: string;
  readonly image?: string;
  readonly ports?: readonly { readonly name?: string; readonly containerPort?: number }[];
  readonly readinessProbe?: Probe;
  readonly livenessProbe?: Probe;
}

interface Probe {
  readonly httpGet?: { readonly port?: Port };
  readonly tcpSocket?: { readonly port?: Port };
}

interface Service {
  readonly spec?: { readonly ports?: readonly { readonly port?: number; readonly targetPort?: Port }[] };
}

const OFFICE = { plural: "pods", name: "office" };
const SERVICE = { plural: "services", name: "office" };

export function containersIn(read: ObjectReader): readonly Container[] {
  return (
    (read(OFFICE) as { readonly spec?: { readonly containers?: readonly Container[] } } | undefined)?.spec
      ?.containers ?? []
  );
}

/** Describes the first required container or readiness probe that the Pod lacks. */
export function findMissingPart(read: ObjectReader): Fact | undefined {
  const containers = containersIn(read);
  const missing = ["shop", "admin"].find(
    (name) =>
      containers.find((container) => container.name === name)?.image?.startsWith("workbook.example/web-app") !== true,
  );
  if (missing !== undefined) return phrase("no-container", { name: missing });
  return containers.every((container) => container.readinessProbe !== undefined) ? undefined : phrase("no-probe");
}

/** Fails if a probe of `shop` targets the port of `admin`, because `shop` would eventually fail along with `admin`. */
export function crossedProbeIn(read: ObjectReader): Failure | undefined {
  const containers = containersIn(read);
  const [shop, admin] = ["shop", "admin"].map((name) => containers.find((container) => container.name === name));
  if (shop === undefined || admin === undefined || listeningPortOf(read, shop) === listeningPortOf(read, admin))
    return undefined;
  const isCrossed = [shop.readinessProbe, shop.livenessProbe]
    .flatMap((probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port ?? [])
    .some((port) => resolvePort(containers, port) === listeningPortOf(read, admin));
  return isCrossed ? ruleFailure("own-probe/crossed", { port: listeningPortOf(read, admin) }) : undefined;
}

/** Fails if a server declares a port on which it does not listen, which a probe with a port number would hide. */
export function wrongDeclarationIn(read: ObjectReader): Failure | undefined {
  for (const name of ["shop", "admin"]) {
    const container = containersIn(read).find((candidate) => candidate.name === name);
    const declared = container?.ports
      ?.flatMap(({ containerPort }) => containerPort ?? [])
      .find((port) => !isListeningOn(read, container, port));
    if (declared !== undefined) return ruleFailure("own-probe/declared", { name, declared });
  }
  return undefined;
}

/** Versions of this lab's checks that read only API objects. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  "both-run": apiRule([OFFICE], (read) => {
    const ports = containersIn(read)
      .map((container) => listeningPortOf(read, container))
      .filter((port) => !Number.isNaN(port));
    const duplicate = ports.find((port, index) => ports.indexOf(port) !== index);
    return duplicate === undefined
      ? undefined
      : ruleFailure("both-run/fields", { port: duplicate }, "pods/containers-have-their-own-ip");
  }),
  "shop-answers": apiRule([OFFICE, SERVICE], (read) => checkTargetPort(read, "shop", 80)),
  "admin-answers": apiRule([OFFICE, SERVICE], (read) => checkTargetPort(read, "admin", 81)),
  "own-probe": apiRule([OFFICE], (read) => {
    const admin = containersIn(read).find(({ name }) => name === "admin");
    const { httpGet, tcpSocket } = admin?.readinessProbe ?? {};
    const probePort = (httpGet ?? tcpSocket)?.port;
    if (admin === undefined || probePort === undefined || isListeningOn(read, admin, probePort)) {
      return crossedProbeIn(read) ?? wrongDeclarationIn(read);
    }
    return ruleFailure(
      "own-probe/fields",
      { asked: probePort, port: listeningPortOf(read, admin) },
      "pods/containers-have-their-own-ip",
    );
  }),
  "one-pod": apiRule([OFFICE], (read) => {
    const what = findMissingPart(read);
    return what === undefined ? undefined : ruleFailure("one-pod", { what });
  }),
};

/** The image listens on PORT, or on 8080. NaN if PORT may come from an object that the reader does not have, as on a real cluster. */
function listeningPortOf(read: ObjectReader, container: Container): number {
  const isIndirect = container.envFrom !== undefined || container.env?.some(({ name }) => name === "PORT") === true;
  return Number(variableOf(read, container, "PORT") ?? (isIndirect ? Number.NaN : 8080));
}

function isListeningOn(read: ObjectReader, container: Container, port: Port): boolean {
  const listeningPort = listeningPortOf(read, container);
  return Number.isNaN(listeningPort) || resolvePort(containersIn(read), port) === listeningPort;
}

/** Checks that the Service forwards this port to the port on which the named container listens. */
function checkTargetPort(read: ObjectReader, name: string, port: number): Failure | undefined {
  const containers = containersIn(read);
  const container = containers.find((candidate) => candidate.name === name);
  const target = (read(SERVICE) as Service | undefined)?.spec?.ports?.find(
    (servicePort) => servicePort.port === port,
  )?.targetPort;
  const isReached = container !== undefined && isListeningOn(read, container, target ?? port);
  return isReached ? undefined : ruleFailure("answers/fields", { name, port, target: target ?? phrase("nothing") });
}

export function resolvePort(containers: readonly Container[], port: Port): Port {
  const named = containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === port);
  return named?.containerPort ?? port;
}
