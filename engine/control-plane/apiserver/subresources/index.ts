import { statusResponse, methodNotAllowed, methodNotSupported, notFound, unknownResource } from "../failure.ts";
import { patchObject } from "../writing/patch.ts";
import { readOne } from "../reading/read.ts";
import { type ServerCall, respond, type ServerTurn } from "../state.ts";
import { updateObject } from "../writing/update.ts";
import { bindPod } from "./binding.ts";
import { connectPod } from "./connect.ts";
import { evictPod } from "./eviction.ts";
import { handleScale } from "./scale.ts";
import { proxyNode, proxyPod, proxyService } from "./proxy.ts";
import { requestToken } from "./token.ts";

/** Dedicated handlers, keyed by the resource's etcd prefix and the subresource name. */
const handlers: Readonly<Record<string, (turn: ServerTurn, call: ServerCall) => void>> = {
  "pods/binding": bindPod,
  "pods/eviction": evictPod,
  "serviceaccounts/token": requestToken,
  "pods/log": connectPod,
  "pods/exec": connectPod,
  "pods/attach": connectPod,
  "pods/portforward": connectPod,
  "pods/proxy": proxyPod,
  "services/specs/proxy": proxyService,
  "minions/proxy": proxyNode,
};

/**
 * Routes a subresource request. Those without a dedicated handler, such as `status`, read and write the whole object.
 */
export function handleSubresource(turn: ServerTurn, call: ServerCall): void {
  const { info, served, exchange } = call;
  const subresource = served.subresources.find((candidate) => candidate.name === info.subresource);
  const { group, plural: resource } = served.strategy.resource;
  if (subresource === undefined) {
    const status = served.isCustom ? notFound({ group, resource }, info.name) : unknownResource();
    return respond(turn, exchange, statusResponse(status));
  }
  if (!subresource.verbs.includes(info.verb)) {
    const status = served.isCustom ? methodNotSupported({ group, resource }, info.verb) : methodNotAllowed();
    return respond(turn, exchange, statusResponse(status));
  }
  if (info.subresource === "scale" && served.strategy.scale !== undefined)
    return handleScale(turn, call, served.strategy.scale);
  const handler = handlers[`${served.prefix}/${info.subresource}`];
  if (handler !== undefined) return handler(turn, call);
  const carriesObject = served.strategy.subresources[info.subresource] !== undefined;
  if (!carriesObject) return respond(turn, exchange, statusResponse(unknownResource()));
  switch (info.verb) {
    case "get":
      return respond(turn, exchange, readOne(turn.state, call));
    case "update":
      return updateObject(turn, call);
    default:
      return patchObject(turn, call);
  }
}
