// After kubernetes v1.36 pkg/kubelet/images/image_manager.go; not modelled: credential providers of the node.
import { placeholderNotice } from "../../../api/image-name.ts";
import type { Container } from "../../../api/generated/types.ts";
import { IMAGE_ANNOTATION, profileNotice } from "../../../api/image-profile.ts";
import { isImageReference } from "../../../api/image-reference.ts";
import type { CriCall, ImageView } from "../../container-runtime/cri.ts";
import type { JobResponse, JobRequest, JobInput } from "../pod-worker/job.ts";
import { annotatedProfile } from "../../../api/parse-image-profiles.ts";
import { probesOf } from "../containers/placeholder.ts";
import { pullCredentials } from "./pull-secrets.ts";
import type { ContainerEventFactory } from "../pod-worker/job-events.ts";

type Steps<Result> = Generator<JobRequest, Result, JobResponse>;

/** An image that is present on the node, with its default user. */
export type PresentImage = Pick<ImageView, "uid" | "gid" | "userName" | "isPlaceholder" | "profile">;

export interface ImageFailure {
  readonly reason: string;
  readonly message: string;
}

/** The Events here are not part of Kubernetes: they say what the simulation assumes about the image. */
export function* ensureImage(
  input: JobInput,
  container: Container,
  event: ContainerEventFactory,
): Steps<ImageFailure | PresentImage> {
  const image = yield* findOrPull(input, container, event);
  if ("reason" in image || image.isPlaceholder === undefined) return image;
  if (image.profile === undefined) yield event("Warning", "ImageNotSimulated", placeholderNotice(image.name));
  else yield event("Normal", "ImageDescribed", profileNotice(image.name, image.profile));
  if (probesOf(container).some(({ exec }) => exec !== undefined))
    yield event(
      "Warning",
      "ProbeNotSimulated",
      "exec probes that need the real image pass while its placeholder serves",
    );
  return image;
}

/** Source: image_manager.go EnsureImageExists; the default policy is set by the API server. */
function* findOrPull(
  input: JobInput,
  container: Container,
  event: ContainerEventFactory,
): Steps<ImageFailure | ImageView> {
  const image = container.image ?? "";
  if (!isImageReference(image)) return yield* invalidName(image, event);
  const policy = container.imagePullPolicy ?? "IfNotPresent";
  const profile = annotatedProfile(input.pod.metadata.annotations, container);
  const found = yield call({ call: "ImageStatus", image, ...(profile && { profile }) });
  const present = found.kind === "reply" && found.reply.kind === "image" ? found.reply.image : undefined;
  if (present?.profile !== undefined) return present;
  if (found.kind === "reply" && "isDescribable" in found.reply)
    yield event(
      "Normal",
      "ImageUnknown",
      `if "${image}" is your own image, describe it in the annotation ${IMAGE_ANNOTATION}`,
    );
  if (present !== undefined && policy !== "Always" && (yield* mayUse(input, image, present))) {
    yield event(
      "Normal",
      "Pulled",
      `Container image "${image}" already present on machine and can be accessed by the pod`,
    );
    return present;
  }
  if (policy === "Never") {
    const message = `Container image "${image}" is not present with pull policy of Never`;
    yield event("Warning", "ErrImageNeverPull", message);
    yield event("Warning", "Failed", "Error: ErrImageNeverPull");
    return { reason: "ErrImageNeverPull", message };
  }
  return yield* pullImage(input, image, event);
}

/** A cached private image is pulled again for a Pod that has neither a Secret nor credentials that it was pulled with. Source: KEP-2535. */
function* mayUse({ pod }: JobInput, image: string, { pulledWith }: ImageView): Steps<boolean> {
  if (pulledWith === undefined) return true;
  return (yield* pullCredentials(pod, image)).some(({ secret, username, password }) =>
    pulledWith.some((it) => it.secret === secret || (it.username === username && it.password === password)),
  );
}

/**
 * Returns the repository without registry or tag, as the error message names it. Source: distribution/reference
 * normalize.go.
 */
function remoteName(image: string): string {
  const slash = image.indexOf("/");
  const head = slash < 0 ? "" : image.slice(0, slash);
  const isRegistry = /[.:]/.test(head) || head === "localhost" || head !== head.toLowerCase();
  const rest = isRegistry ? image.slice(slash + 1) : image.includes("/") ? image : `library/${image}`;
  const colon = rest.indexOf(":");
  return colon < 0 ? rest : rest.slice(0, colon);
}

function* invalidName(image: string, event: ContainerEventFactory): Steps<ImageFailure> {
  const remote = remoteName(image);
  const detail = remote === remote.toLowerCase() ? "" : `: repository name (${remote}) must be lowercase`;
  const cause = `invalid reference format${detail}`;
  const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${cause}`;
  yield event("Warning", "InspectFailed", message);
  yield event("Warning", "Failed", `Error: InvalidImageName`);
  return { reason: "InvalidImageName", message };
}

function* pullImage(input: JobInput, image: string, event: ContainerEventFactory): Steps<ImageFailure | ImageView> {
  const key = `${input.pod.metadata.uid}_${image}`;
  const backOff = yield { kind: "image-back-off", key, image, isFailure: false };
  if (backOff.kind === "back-off" && backOff.millis !== undefined) {
    yield event("Normal", "BackOff", `Back-off pulling image "${image}"`);
    yield event("Warning", "Failed", "Error: ImagePullBackOff");
    // Source: image_manager.go, prevPullErrMsg.
    const cause = backOff.why === undefined ? "" : `: ErrImagePull: ${backOff.why}`;
    return { reason: "ImagePullBackOff", message: `Back-off pulling image "${image}"${cause}` };
  }
  yield event("Normal", "Pulling", `Pulling image "${image}"`);
  const credentials = yield* pullCredentials(input.pod, image);
  const pulled = yield { kind: "pull", image, credentials };
  if (pulled.kind === "reply" && pulled.reply.kind === "pulled") {
    const took = formatDuration(pulled.reply.pullMillis);
    const waited = formatDuration(pulled.waitedMillis ?? pulled.reply.pullMillis);
    const size = `Image size: ${pulled.reply.image.sizeBytes} bytes.`;
    yield event(
      "Normal",
      "Pulled",
      `Successfully pulled image "${image}" in ${took} (${waited} including waiting). ${size}`,
    );
    return pulled.reply.image;
  }
  const message = errorOf(pulled);
  yield event("Warning", "Failed", `Failed to pull image "${image}": ${message}`);
  yield event("Warning", "Failed", "Error: ErrImagePull");
  yield { kind: "image-back-off", key, image, isFailure: true };
  yield { kind: "reason", name: `pull ${image}`, reason: { reason: "ErrImagePull", message } };
  return { reason: "ErrImagePull", message };
}

/** `81ms`, `4.637s`: Go's duration, truncated to milliseconds. */
function formatDuration(millis: number): string {
  if (millis < 1000) return `${millis}ms`;
  const text = (millis / 1000).toFixed(3).replace(/\.?0+$/, "");
  return millis < 60_000
    ? `${text}s`
    : `${Math.floor(millis / 60_000)}m${((millis % 60_000) / 1000).toFixed(3).replace(/\.?0+$/, "")}s`;
}

export function call(criCall: CriCall): JobRequest {
  return { kind: "call", call: criCall };
}

export function errorOf(result: JobResponse): string {
  return result.kind === "reply" && result.reply.kind === "error" ? result.reply.message : "the runtime did not answer";
}
