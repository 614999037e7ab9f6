// The processes of Flux, which a page loads on demand. They follow the specifications of source-controller and
// kustomize-controller 1.8, and were not recorded from them.
import type { ApiRequest } from "../../api/wire.ts";
import { asCaller, type Caller } from "../../api-client/requests.ts";
import { ADMINISTRATOR, callerOf } from "../../control-plane/controllers/library/connection.ts";
import type { Controller } from "../../control-plane/controllers/controller.ts";
import type { ControllerState } from "../../control-plane/controllers/library/controller-state.ts";
import { processOf } from "../../control-plane/controllers/library/process-of.ts";
import { START_GIT_SERVER } from "../../foundations/formats/git/protocol.ts";
import type { Effect, Outcome, Process } from "../../foundations/kernel/process.ts";
import { GIT_PATH } from "./artifact.ts";
import { kustomizeController } from "./kustomize-controller.ts";
import { sourceController } from "./source-controller.ts";

export const fluxControllers: Readonly<Record<"source" | "kustomize", Process<unknown, unknown>>> = {
  source: inItsPod(sourceController),
  kustomize: inItsPod(kustomizeController),
};

/** Gives a controller its Pod's ServiceAccount, and a route to the Git server. */
function inItsPod(controller: Controller<null>): Process<unknown, unknown> {
  const { name } = controller;
  const inner = processOf(controller, name);
  const rerouted = ({ state, effects }: Outcome<unknown>): Outcome<unknown> => {
    const { namespace } = (state as ControllerState<null>).birth.settings as { readonly namespace: string };
    const groups = ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"];
    const caller = {
      identity: { user: `system:serviceaccount:${namespace}:${name}`, groups },
      userAgent: `${name}/v1.8.5`,
    };
    return { state, effects: effects.flatMap((effect) => reroute(effect, caller)) };
  };
  return {
    name,
    start: (birth) => rerouted(inner.start(birth)),
    step: (state, message, moment) => rerouted(inner.step(state, message, moment)),
  };
}

function reroute(effect: Effect, caller: Caller): readonly Effect[] {
  if (effect.kind !== "send") return [effect];
  const message = effect.message as { readonly id: number; readonly request?: ApiRequest };
  const { id, request } = message;
  if (request === undefined) return [effect];
  if (request.path.startsWith(`${GIT_PATH}/`)) {
    const fetch = { id, request: { method: "GET", path: request.path.slice(GIT_PATH.length) } };
    return [START_GIT_SERVER, { ...effect, to: START_GIT_SERVER.address, message: fetch }];
  }
  // Watching the Deployments stands for knowing whether the Pod runs, which needs no permission.
  const sender = request.path === "/apis/apps/v1/deployments" ? callerOf(ADMINISTRATOR) : caller;
  return [{ ...effect, message: { ...message, request: asCaller(request, sender), identity: sender.identity } }];
}
