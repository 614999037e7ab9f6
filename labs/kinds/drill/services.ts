// Chooses the ports that get requests, and says why the others get none.
import type { Api } from "@workbook/engine";
import { type Manifest, noteOn } from "./manifest.ts";
import type { Assumptions, DrillNote } from "./report.ts";
import { describedAs, runningContainers, type Target } from "./subject.ts";
import { sentence } from "./text/catalog.ts";

type Service = Manifest<Api.ServiceSpec>;

/** A port of a Service, with the container that it leads to. */
interface Route {
  readonly port: Api.ServicePort;
  readonly container?: Api.Container | undefined;
  readonly containerPort?: number;
  /** The names that the Service and the container give it. */
  readonly names: string;
}

const METRICS_PORT = /\b(?:(?:https?)?metrics?|prom|exporter|monitoring)\b/i;
const DIAGNOSTIC_PORT = /telemetry|debug|pprof|health|probe/i;
const SIDE_PORT = /admin|status|prometheus/i;

/** One port for each Service and each container that it leads to. Headless Services come last. */
export function targetsOf(pod: Api.PodSpec, services: readonly Service[], assumptions: Assumptions): readonly Target[] {
  const isHeadless = ({ object }: Service): number => Number(object.spec.clusterIP === "None");
  const chosen = services
    .flatMap((service) => chosenRoutes(service, pod).map((route) => ({ service, ...route })))
    .toSorted((a, b) => Number(isSide(a)) - Number(isSide(b)) || isHeadless(a.service) - isHeadless(b.service));
  return chosen.flatMap(({ service, port: { port }, container, containerPort }) => {
    if (container === undefined || containerPort === undefined) return [];
    const { image = "" } = container;
    const { startSeconds, onSigterm, requestMillis } = { ...assumptions, ...describedAs(image, assumptions) };
    const clients = assumptions.keepAlive === true && { keepAlive: true };
    return [{ service, port, container, containerPort, image, startSeconds, onSigterm, requestMillis, ...clients }];
  });
}

/** Ports for administration and the like count only if there are no others. */
function chosenRoutes(service: Service, pod: Api.PodSpec): readonly Route[] {
  const open = routesOf(service, pod).filter((route) => isTcp(route) && route.container !== undefined);
  const main = open.filter((route) => !isSide(route));
  const routes = main.length > 0 ? main : open.filter((route) => !isMetrics(route)).slice(0, 1);
  return routes.filter((route) => route === routes.find(({ container }) => container === route.container));
}

/** A port need not be declared. An undeclared one is taken to be that of the first container. */
function routesOf({ object }: Service, pod: Api.PodSpec | undefined): readonly Route[] {
  const declared = (pod === undefined ? [] : runningContainers(pod)).flatMap((container) =>
    (container.ports ?? []).map(({ name = "", containerPort }) => ({ name, containerPort, container })),
  );
  return (object.spec.ports ?? []).map((port) => {
    const wanted = port.targetPort || port.port;
    const found = declared.find(({ name, containerPort }) => name === wanted || containerPort === wanted);
    const isExporter = pod !== undefined && pod.containers.length > 1 && isExporterName(found?.container.name ?? "");
    const names = [port.name, wanted, found?.name, isExporter ? "exporter" : ""].join(" ");
    if (found !== undefined) return { port, names, container: found.container, containerPort: found.containerPort };
    return { port, names, ...(typeof wanted === "number" && { container: pod?.containers[0], containerPort: wanted }) };
  });
}

function isExporterName(name: string): boolean {
  return /(?:^|-)(?:exporter|metrics)$/.test(name);
}

function isTcp({ port }: Route): boolean {
  return (port.protocol ?? "TCP") === "TCP";
}

/** A port that the Service calls `http` serves more than metrics, whatever the container calls it. */
function isMetrics({ names, port }: Route): boolean {
  const isGeneral = /^(?:https?|grpc|web|api)$/.test(port.name ?? "") && !METRICS_PORT.test(String(port.targetPort));
  return METRICS_PORT.test(names) && (!isGeneral || names.endsWith("exporter"));
}

/** Whether these names are those of a port for metrics, administration or the like. */
export function isSidePortName(names: string): boolean {
  return [METRICS_PORT, DIAGNOSTIC_PORT, SIDE_PORT].some((pattern) => pattern.test(names));
}

function isSide(route: Route): boolean {
  return isMetrics(route) || DIAGNOSTIC_PORT.test(route.names) || SIDE_PORT.test(route.names);
}

/** `workload` is absent for a Service that selects nothing in the input. */
export function servesOnlyMetrics(
  service: Service,
  workload?: { readonly name: string; readonly pod: Api.PodSpec },
): boolean {
  const routes = routesOf(service, workload?.pod);
  // The name of a Service says so only if it does not come from the workload, as in `order-metrics`.
  const isNamedSo =
    /-metrics(?:-service|-svc)?$/.test(service.object.metadata.name ?? "") &&
    workload?.name.includes("metrics") === false;
  if (isNamedSo && routes.length === 1) return true;
  return routes.some(isMetrics) && routes.every((route) => isMetrics(route) || DIAGNOSTIC_PORT.test(route.names));
}

export interface ServiceNotes {
  readonly skipped: readonly DrillNote[];
  readonly untried: readonly DrillNote[];
}

/** What gets no requests in a Service that does not just serve metrics. */
export function unusedPortsOf(service: Service, pod: Api.PodSpec, workload: string): ServiceNotes {
  const chosen = chosenRoutes(service, pod).map(({ port }) => port);
  if (chosen.length === 0) return { skipped: [], untried: [noteOn(service, sentence("noServicePort", { workload }))] };
  const rest = routesOf(service, pod).filter(({ port }) => !chosen.includes(port));
  const isDead = (route: Route): boolean => route.container === undefined && !isSide(route);
  const notes = (id: "skippedPorts" | "deadPorts", routes: readonly Route[]): readonly DrillNote[] => {
    const ports = routes.map(({ port }) => `${port.port}/${port.protocol ?? "TCP"}`).join(", ");
    return routes.length === 0 ? [] : [noteOn(service, sentence(id, { ports, workload }))];
  };
  return {
    skipped: notes(
      "skippedPorts",
      rest.filter((route) => !isDead(route)),
    ),
    untried: notes("deadPorts", rest.filter(isDead)),
  };
}
