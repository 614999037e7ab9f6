// Covers the rules, ports, selectors and labels that the learner has neither looked at nor set.
import type { World } from "@workbook/engine";
import type { PictureRun } from "../../contract.ts";
import { coverPart } from "../../reading/app-parts.ts";
import { about, allOf, namespaceFlag, pairPattern, POLICY_RULES, printed, reading } from "../../reading/clues.ts";
import { outputOf } from "../../reading/commands.ts";
import { type Clue, type Cover, coverOf, SEES_ALL, type Sight, wordPattern } from "../../reading/sight.ts";
import { isStated } from "../../reading/stated.ts";
import type { Backend, Lane, Paths, Router, ServiceMark } from "./model.ts";
import { routersIn } from "./read-routers.ts";
import { serviceOf } from "./read-services.ts";

/** A filtered listing of all objects of a kind, whose output may have lost their names. */
const FILTERED_LIST = /\b(?:get|describe)\s+[\w,]+\s*(?:-[no][\s=]*[\w-]+\s*)*\|\s*e?grep\b/;
const INGRESS_CLASSES: Clue = { command: /\b(?:get|describe)\b.*\bingressclass/i };

export function coverPaths(run: PictureRun, paths: Paths): Paths {
  const namespace = paths.backends[0]?.namespace ?? "default";
  const backends = paths.backends.map((backend) => coverBackend(run, backend));
  const covered = {
    lanes: paths.lanes,
    routers: paths.routers.map((router) => coverRouter(run, router, namespace)),
    services: paths.services.map((service) => coverService(run, service, backends, namespace)),
    backends,
  };
  const drawn = uncoverStated(run.world, covered);
  // A fault always takes a look. Where the file disagrees with the Pods, one at the Pods is enough.
  const isAtPods = ({ fault }: Lane): boolean => fault?.kind === "selector" || fault?.kind === "target";
  // The requests are in the order of the lab's steps, so a later fault waits until those before it are found.
  const unknown = paths.lanes.findIndex((lane) => !isFaultShown(lane, isAtPods(lane) ? drawn : covered));
  const lanes = paths.lanes.map((lane, index) =>
    unknown < 0 || index < unknown ? lane : { ...lane, fault: undefined },
  );
  return { ...drawn, lanes };
}

/** The values of the learner's files are drawn at once. */
function uncoverStated(world: World, { routers, services, backends, lanes }: Paths): Paths {
  const statesRules = (router: Router): boolean =>
    isStated(
      world,
      router,
      router.rules.flatMap(({ path }) => path || []),
    );
  const statesService = ({ name, type, port, targetPort, selector }: ServiceMark): boolean =>
    type !== undefined &&
    isStated(world, { kind: "Service", name }, [port, targetPort, ...selector.flatMap((pair) => pair.split("="))]);
  const hidesLabels = backends.some(({ labelsCover }) => labelsCover !== undefined);
  const uncover = (service: ServiceMark): ServiceMark => ({
    ...service,
    portsCover: undefined,
    selectorCover: undefined,
    hidesLinks: service.hidesLinks === true && hidesLabels,
  });
  const statesPolicy = isStated(world, { kind: "NetworkPolicy" });
  return {
    lanes,
    routers: routers.map((router) => (statesRules(router) ? { ...router, rulesCover: undefined } : router)),
    services: services.map((service) => (statesService(service) ? uncover(service) : service)),
    backends: backends.map((backend) => (statesPolicy ? { ...backend, policyCover: undefined } : backend)),
  };
}

/** The learner knows a setting that they have changed. */
function sightOf({ hasSeen }: PictureRun, before: unknown, now: unknown): Sight {
  return before === undefined || JSON.stringify(before) === JSON.stringify(now) ? hasSeen : SEES_ALL;
}

function coverRouter(run: PictureRun, router: Router, namespace: string): Router {
  const { id, kind, name, parent, rules } = router;
  const before = routersIn(run.start, namespace).find((one) => one.id === id);
  const command = reading("routers");
  const paths = about(name, { command, shows: rules.flatMap(({ path }) => path || []) });
  const look = `kubectl describe ${kind.toLowerCase()} ${name}${namespaceFlag(namespace)}`;
  const parents = about(name, { command, shows: parent === "" ? [] : [parent] });
  // Neither reading an Ingress's class nor guessing another tells which classes exist.
  const knowsParent =
    kind === "Ingress" ? run.hasSeen([INGRESS_CLASSES]) : sightOf(run, before?.parent, parent)(parents);
  return {
    ...router,
    rulesCover: coverOf(sightOf(run, before?.rules, rules), look, paths),
    hidesParent: !router.isTaken && !knowsParent,
  };
}

function coverService(
  run: PictureRun,
  service: ServiceMark,
  backends: readonly Backend[],
  namespace: string,
): ServiceMark {
  const { name, type, selector, port, targetPort } = service;
  const command = reading("services");
  if (type === undefined) {
    const listing = { command, shows: [/^NAME|not found|^No resources/m] };
    const cover = coverOf(run.hasSeen, `kubectl get services${namespaceFlag(namespace)}`, [listing]);
    return { ...service, portsCover: cover, selectorCover: cover, hidesLinks: cover !== undefined };
  }
  const found = serviceOf(run.start, namespace, { service: name, port: undefined });
  const before = found.type === undefined ? undefined : found;
  const look = `kubectl describe service ${name}${namespaceFlag(namespace)}`;
  const portsSight = sightOf(run, before && [before.port, before.targetPort], [port, targetPort]);
  const portsCover = coverOf(portsSight, look, [
    ...about(name, { command, shows: [/targetPort/i, targetPort] }),
    { command: allOf(command, name, "targetPort"), shows: [targetPort] },
    { command: allOf(command, FILTERED_LIST), shows: [/targetPort/i, targetPort] },
    ...about(name, { command: reading("endpoints"), shows: [targetPort] }),
  ]);
  const selectorCover = coverOf(sightOf(run, before?.selector, selector), look, [
    ...about(name, { command, shows: [/selector/i, ...selector.map(pairPattern)] }),
    { command: allOf(command, name, "selector") },
    { command: allOf(command, FILTERED_LIST), shows: [/selector/i, ...selector.map(pairPattern)] },
  ]);
  const knowsLinks =
    (selectorCover === undefined && backends.every(({ labelsCover }) => labelsCover === undefined)) ||
    run.hasSeen([
      ...about(name, { command: reading("endpoints") }),
      ...about(name, { command, shows: [/^Endpoints:/m] }),
    ]);
  const knowsProtocol = sightOf(run, before?.protocol, service.protocol)(about(name, printed(/appProtocol/i)));
  const protocol = knowsProtocol ? service.protocol : undefined;
  const showsPort = portsCover && run.hasSeen(about(name, { command, shows: [port] }));
  return { ...service, protocol, showsPort, portsCover, selectorCover, hidesLinks: !knowsLinks };
}

function coverBackend(run: PictureRun, backend: Backend): Backend {
  const { name, namespace, labels, admits, parts } = backend;
  const flag = namespaceFlag(namespace);
  const labeled = about(name, {
    command: reading("pods", "deployments", "replicasets"),
    shows: labels.map(pairPattern),
  });
  return {
    ...backend,
    parts: parts.map((part) => coverPart(run.hasSeen, part, backend)),
    labelsCover:
      labels.length === 0 ? undefined : coverOf(run.hasSeen, `kubectl get pods --show-labels${flag}`, labeled),
    socketsCover: socketsCover(run, backend),
    policyCover: admits && coverOf(run.hasSeen, `kubectl describe networkpolicies${flag}`, [POLICY_RULES]),
  };
}

function socketsCover({ world, hasSeen }: PictureRun, backend: Backend): Cover | undefined {
  const { name, sockets } = backend;
  const ports = sockets.map(String);
  const command = socketsCommand(world, backend);
  if (command === undefined) return undefined;
  return coverOf(hasSeen, command, [
    ...about(name, { command: reading("pods", "deployments"), shows: ports }),
    { command: allOf(reading("pods", "deployments"), FILTERED_LIST), shows: [/port/i, ...ports] },
    { command: allOf(/\b(?:logs|exec|debug)\b/, name, /^(?!.*\b(?:wget|curl|nc)\b)/), shows: ports },
    { command: /\b(?:netstat|ss|cat|grep)\b/, shows: [/LISTEN/, ...ports] },
  ]);
}

/** The first command that can tell the ports of this image, if any can. */
function socketsCommand(world: World, { name, namespace, kind, sockets }: Backend): string | undefined {
  if (kind === undefined || sockets.length === 0) return undefined;
  const flag = namespaceFlag(namespace);
  const target = `${kind.toLowerCase()}/${name}${flag}`;
  const tells = (command: string): boolean =>
    sockets.every((port) => wordPattern(String(port)).test(outputOf(world, command)));
  const command = [
    `kubectl describe ${target}`,
    `kubectl logs ${target}`,
    `kubectl exec ${target} -- netstat -ltn`,
  ].find(tells);
  // A debug container changes the Pod, so it is offered only for an image without a shell.
  if (command !== undefined || outputOf(world, `kubectl exec ${target} -- sh -c pwd`) !== "") return command;
  return `kubectl debug -i $(kubectl get pods -o name${flag} | grep -m 1 ${name})${flag} --image=busybox:1.37 -- netstat -ltn`;
}

/** A fault is marked once the facts that make it one are uncovered. */
function isFaultShown({ fault, wanted }: Lane, { routers, services, backends }: Paths): boolean {
  if (fault === undefined) return true;
  const router = routers.find(({ id }) => id === fault.at);
  if (router !== undefined) return fault.kind === "notTaken" ? router.hidesParent !== true : !router.rulesCover;
  if (["noRouter", "pods", "response"].includes(fault.kind)) return true;
  if (fault.kind === "policy") return !backends.find(({ name }) => name === fault.at)?.policyCover;
  const service = services.find(({ name }) => name === fault.at);
  if (service === undefined) return true;
  if (fault.kind === "protocol") return service.protocol !== undefined;
  const lacksLabels = backends.some(({ name, labelsCover }) => name in wanted && labelsCover !== undefined);
  if (fault.kind === "selector" && lacksLabels) return false;
  if (["selector", "strays", "share"].includes(fault.kind)) return !service.selectorCover && !service.hidesLinks;
  const linked = backends.filter(({ name }) => service.links.some(({ backend }) => backend === name));
  return !service.portsCover && (fault.kind !== "target" || linked.every((backend) => !backend.socketsCover));
}
