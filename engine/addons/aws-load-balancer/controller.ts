// Gives each NLB Service and ALB Ingress an address, or an Event that says why not. A real load balancer has a host name, and keeps its last valid configuration.
import { patchRequest } from "../../api-client/requests.ts";
import type { Lister } from "../../control-plane/controllers/library/cache.ts";
import { type Controller, listen, type Reaction, watch } from "../../control-plane/controllers/controller.ts";
import {
  DONE,
  isSuccess,
  recordEvent,
  relist,
  retry,
  send,
  type Sync,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { endpointSlices, nodes, services } from "../../control-plane/controllers/library/watched.ts";
import { formatIpv4, parseCidr, sizeOf } from "../../network/stack/address.ts";
import { BALANCER_RANGE } from "../../network/stack/load-balancer-crossing.ts";
import { ingressClasses, ingresses } from "../ingress/kinds.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";
import {
  addressOf,
  albIngresses,
  albProblem,
  INGRESS_CONTROLLER,
  nlbProblem,
  nlbServices,
  type LoadBalancerOwner,
} from "./model.ts";

const NAME = "aws-load-balancer-controller";

export function awsManifests(): readonly Manifest[] {
  const ingressClass = {
    apiVersion: "networking.k8s.io/v1",
    kind: "IngressClass",
    metadata: { name: "alb" },
    spec: { controller: INGRESS_CONTROLLER },
  };
  return [
    ...serviceAccountManifests(NAME, [
      ["get,list,watch", "", "services,nodes"],
      ["get,list,watch", "discovery.k8s.io", "endpointslices"],
      ["get,list,watch", "networking.k8s.io", "ingresses,ingressclasses"],
      ["patch", "", "services/status"],
      ["patch", "networking.k8s.io", "ingresses/status"],
      ["create,patch", "", "events"],
    ]),
    ingressClass as Manifest,
  ];
}

const SYNC_ALL: Reaction<never> = { keys: ["all"] };

export const controller: Controller<null> = {
  name: NAME,
  identity: NAME,
  workers: 1,
  memory: null,
  watches: [
    watch(services, () => SYNC_ALL),
    watch(ingresses, () => SYNC_ALL),
    watch(ingressClasses, () => SYNC_ALL),
    listen(nodes),
    listen(endpointSlices),
  ],
  *sync() {
    const lister = yield* relist();
    const loadBalancers = [
      ...nlbServices(lister).map((object) => ({ object, watched: services, problem: nlbProblem(object) })),
      ...albIngresses(lister).map((object) => ({ object, watched: ingresses, problem: albProblem(object, lister) })),
    ];
    const freeIps = freeAddresses(lister);
    for (const { object, watched, problem } of loadBalancers) {
      if (problem !== undefined) {
        yield* recordEvent({ object, type: "Warning", reason: "FailedBuildModel", message: problem });
      } else if (addressOf(object) === undefined) {
        const error = yield* publishAddress(object, watched, freeIps.shift());
        if (error !== undefined) return retry(error);
      }
    }
    return DONE;
  },
};

function freeAddresses(lister: Lister): string[] {
  const taken = [...lister.list(services), ...lister.list(ingresses)].map(addressOf);
  const range = parseCidr(BALANCER_RANGE) ?? { first: 0, prefixLength: 32 };
  // Skips the range's first two addresses and its last.
  const all = Array.from({ length: sizeOf(range) - 3 }, (_, index) => formatIpv4(range.first + 2 + index));
  return all.filter((ip) => !taken.includes(ip));
}

function* publishAddress(
  object: LoadBalancerOwner,
  watched: typeof services | typeof ingresses,
  ip: string | undefined,
): Sync<string | undefined> {
  if (ip === undefined) return "no address is left";
  const { namespace, name } = object.metadata;
  // With ipMode Proxy, kube-proxy does not capture packets for the address.
  const status = { loadBalancer: { ingress: [watched === services ? { ip, ipMode: "Proxy" } : { ip }] } };
  const target = { resource: watched.resource, namespace, name, subresource: "status" };
  const response = yield* send(patchRequest(target, { dialect: "merge", body: { status } }));
  if (!isSuccess(response)) return errorMessageOf(response);
  yield* recordEvent({ object, type: "Normal", reason: "SuccessfullyReconciled", message: "Successfully reconciled" });
  return undefined;
}
