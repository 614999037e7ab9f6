// How containerd pulls from one of the simulation's own registries. Source of the messages: containerd core/remotes/docker, resolver.go and authorizer.go.
import { parseImageName } from "../../../api/image-name.ts";
import { values } from "../../../foundations/kernel/sorted-map.ts";
import { ACCESS_DENIED, fullImageName, imageOn, NO_PLACEHOLDERS, pullFailure, pullMillis } from "../image-store.ts";
import type { Credentials, CriReply } from "../cri.ts";
import { awaitReply } from "../../queries.ts";
import type { RuntimeState } from "../../state.ts";
import { layersOf, manifestDigest, viewOf } from "./built-image.ts";
import { type RegistrySpec, registryStart } from "./registries.ts";
import type { RegistryReply, RegistryRequest } from "./server.ts";

/** Source: containerd core/remotes/docker/config, the dialer's timeout. */
const DIAL_TIMEOUT_MILLIS = 30_000;

/** Returns the error message of containerd's resolver, which BuildKit also uses. */
export function resolveProblem(name: string, problem: string): string {
  const { registry, repository, tag, digest = tag } = parseImageName(name);
  const problems: Readonly<Record<string, string>> = {
    anonymous:
      "pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials",
    unauthorized: `unexpected status from HEAD request to https://${registry}/v2/${repository}/manifests/${digest}: 401 Unauthorized`,
    denied: ACCESS_DENIED,
    unknown: `${fullImageName(name)}: not found`,
    refused: `workbook: the registry ${registry} refused the connection`,
  };
  return problems[problem] ?? `workbook: the registry ${registry} did not respond in time`;
}

export function pullFrom(
  state: RuntimeState,
  spec: RegistrySpec,
  { image: name, credentials }: { readonly image: string; readonly credentials: readonly Credentials[] },
): Extract<CriReply, { readonly kind: "pulled" | "error" }> {
  const { repository, tag, digest } = parseImageName(name);
  const target = { repository, reference: digest ?? tag };
  const request: RegistryRequest = { kind: "registry", credentials, target };
  const start = registryStart(spec);
  const reply = awaitReply(state, {
    kind: "send",
    to: start.address,
    message: request,
    timeLimitMillis: DIAL_TIMEOUT_MILLIS,
    start,
  });
  const { image, used, problem = reply.message.kind } = reply.message as RegistryReply;
  if (image === undefined) return pullFailure(name, resolveProblem(name, problem));
  const id = `${spec.host}/${repository}@${manifestDigest(image)}`;
  const view = viewOf(image, { reference: fullImageName(name), id });
  if (view.isPlaceholder === true && state.settings.unknownImages === undefined)
    return pullFailure(name, NO_PLACEHOLDERS);
  const cached = values(state.images).flatMap(({ built }) => (built === undefined ? [] : layersOf(built)));
  const missing = image.steps
    .slice(imageOn(state, image.base) === undefined ? 0 : 1)
    .filter(({ layer }) => layer !== undefined && !cached.includes(layer.id));
  return {
    kind: "pulled",
    image: { ...view, ...(used === undefined ? {} : { pulledWith: [used] }) },
    pullMillis: pullMillis(missing.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)),
  };
}
