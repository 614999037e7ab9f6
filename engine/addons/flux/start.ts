// Starts Flux's controllers when their Pods first run, whatever installed them. Until then, a cluster has no process for Flux.
import type { Deployment } from "../../api/generated/stored.ts";
import type { ApiRequest } from "../../api/wire.ts";
import { type Effect, hostOf, type Process } from "../../foundations/kernel/process.ts";

/** Whether this is the Deployment of one of Flux's controllers, with a Pod that is ready. */
export function runsFlux({ metadata, status }: Deployment): boolean {
  return metadata.labels?.["app.kubernetes.io/part-of"] === "flux" && (status?.availableReplicas ?? 0) > 0;
}

const STATUS_PATH = /\/([^/]+)\/deployments\/((?:source|kustomize)-controller)\/status$/;

/** Wraps the API server, which is the one process that sees every Deployment's status. */
export function withFluxStart(server: Process<unknown, unknown>): Process<unknown, unknown> {
  return {
    ...server,
    step: (state, message, moment) => {
      const outcome = server.step(state, message, moment);
      const { request } = message as { readonly request?: ApiRequest };
      if (request?.method !== "PUT" || !request.path.endsWith("-controller/status")) return outcome;
      const [, namespace, name] = STATUS_PATH.exec(request.path) ?? [];
      const deployment = request.body as Deployment | undefined;
      if (name === undefined || !deployment?.metadata || !runsFlux(deployment)) return outcome;
      const settings = { server: moment.self, namespace };
      const start: Effect = {
        kind: "spawn",
        address: `${hostOf(moment.self)}/${name}`,
        program: name,
        settings,
        ifAbsent: true,
      };
      return { ...outcome, effects: [...outcome.effects, start] };
    },
  };
}
