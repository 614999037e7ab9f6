// A node's images: lookup by name, storage, and the errors of failed pulls.
import { mayBePublic, parseImageName, repositoryOf } from "../../api/image-name.ts";
import { ANY_IMAGE, type ImageProfile, profileNaming } from "../../api/image-profile.ts";
import { placeholderImage } from "../applications/images/placeholder.ts";
import { lookupProblem } from "../../api/dial-problem.ts";
import { uint32At, stream } from "../../foundations/kernel/prng.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { CriReply, ImageView } from "./cri.ts";
import { DEFAULT_REGISTRIES } from "./registry/registries.ts";
import { hasTag } from "./image-tags.ts";
import type { Image } from "../applications/images/image.ts";
import { forEach, get, remove, set, values } from "../../foundations/kernel/sorted-map.ts";
import { parseIpv4 } from "../../network/stack/address.ts";
import type { RuntimeState } from "../state.ts";
import type { RuntimeSettings } from "../runtime-settings.ts";
import { images } from "../applications/images/index.ts";

/** The whole name: `docker.io/library/nginx:1.27`. A digest takes the place of the tag. */
export function fullImageName(name: string): string {
  const { registry, repository, tag, digest } = parseImageName(name);
  return `${registry}/${repository}${digest === undefined ? `:${tag}` : `@${digest}`}`;
}

/** Finds the catalog image for a name, ignoring its tag. `aliases` maps a repository to its substitute. */
export function imageNamed(name: string, aliases: Readonly<Record<string, string>>): Image | undefined {
  const short = repositoryOf(name);
  const wanted = aliases[short] ?? short;
  return images.find((image) => image.names.some((known) => known === wanted));
}

/** The placeholder for a public image that is not in the catalogue, in a cluster that allows placeholders. */
export function placeholderFor(name: string, { aliases = {}, unknownImages }: RuntimeSettings): Image | undefined {
  const isUnknown = unknownImages === "placeholder" && imageNamed(name, aliases) === undefined;
  return isUnknown && mayBePublic(name) ? placeholderImage(name) : undefined;
}

/**
 * A described image counts as present on every node, so it needs no registry and no credentials. It is never stored,
 * because an annotation holds only for its own Pod.
 */
export function describedImage(
  name: string,
  { imageProfiles = [], imageAnnotations, aliases = {} }: RuntimeSettings,
  annotated?: ImageProfile,
): ImageView | undefined {
  const profiles = annotated && imageAnnotations === "honored" ? [annotated, ...imageProfiles] : imageProfiles;
  if (profiles.length === 0) return undefined;
  const known = imageNamed(name, aliases);
  const isModeled = known !== undefined && hasTag(known, parseImageName(name).tag);
  const profile = profileNaming(name, profiles) ?? profiles.find(({ image }) => image === ANY_IMAGE && !isModeled);
  return profile && { ...imageView(name, placeholderImage(name), "registry"), profile };
}

/** Whether only an annotation can make the image run. */
export function needsDescription(
  name: string,
  { imageAnnotations, registries = DEFAULT_REGISTRIES }: RuntimeSettings,
): boolean {
  if (imageAnnotations === undefined || registries.some(({ host }) => name.startsWith(`${host}/`))) return false;
  return imageNamed(name, {}) === undefined && !mayBePublic(name);
}

const DIGEST_WORDS = 8;

/** A digest that belongs to the image's content: the same for all its tags. */
export function digestOf(image: Image): string {
  const { key } = stream(0, image.names[0] ?? "");
  let text = "";
  for (let word = 0; word < DIGEST_WORDS; word++) text += uint32At(key, word).toString(16).padStart(8, "0");
  return `sha256:${text}`;
}

/** A pulled image is identified by its repository and digest, and a preloaded one by the digest alone. */
export function imageView(name: string, image: Image, origin: "registry" | "node"): ImageView {
  const { registry, repository, digest = digestOf(image) } = parseImageName(name);
  return {
    name,
    reference: fullImageName(name),
    id: origin === "registry" ? `${registry}/${repository}@${digest}` : digest,
    sizeBytes: image.sizeBytes,
    stopSignal: image.stopSignal,
    uid: image.uid ?? 0,
    ...(image.isPlaceholder === true ? { isPlaceholder: true } : {}),
  };
}

/**
 * The images that a node starts with. All names of an alias target are one image, whose reference is the first name in
 * sorted order.
 */
export function initialImages(settings: RuntimeSettings): RuntimeState["images"] {
  const { images: listed = [] } = settings.node;
  const { aliases = {} } = settings;
  const known = listed === "all" ? [] : listed.map((name) => ({ name, image: imageNamed(name, aliases) }));
  let found: RuntimeState["images"] = null;
  for (const { name, image } of known) {
    if (image === undefined) continue;
    const same = Object.values(aliases).some((target) => image.names.includes(target)) ? known : [{ name, image }];
    const [first = name] = same
      .flatMap((entry) => (entry.image === image ? [fullImageName(entry.name)] : []))
      .toSorted();
    found = set(found, fullImageName(name), { ...imageView(name, image, "node"), reference: fullImageName(first) });
  }
  return found;
}

/** The time to resolve a name, and the download speed. The simulation chooses 300 ms and 25 MB/s. */
const MANIFEST_MILLIS: Millis = 300;
const BYTES_PER_MILLI = 25_000;

export function pullMillis(missingBytes: number): Millis {
  return MANIFEST_MILLIS + Math.ceil(missingBytes / BYTES_PER_MILLI);
}

/** If the tag has moved, the image that had it stays under its digest. */
export function withImage(state: RuntimeState, image: ImageView): RuntimeState {
  const previous = get(state.images, image.reference);
  const isMoved = previous?.built !== undefined && previous.id !== image.id && previous.id.includes("@");
  const others = isMoved ? set(state.images, previous.id, { ...previous, reference: previous.id }) : state.images;
  const before = previous?.id === image.id ? (previous.pulledWith ?? []) : [];
  const pulledWith = [
    ...new Map(
      [...before, ...(image.pulledWith ?? [])].map((credentials) => [credentials.secret, credentials]),
    ).values(),
  ];
  return {
    ...state,
    images: set(remove(others, image.id), image.reference, { ...image, ...(image.pulledWith && { pulledWith }) }),
  };
}

export function withoutImages(state: RuntimeState, ids: readonly string[]): RuntimeState {
  let remaining = state.images;
  forEach(state.images, ({ id }, name) => {
    if (ids.includes(id)) remaining = remove(remaining, name);
  });
  return { ...state, images: remaining };
}

/** The image of that name on a node. */
export function imageOn(state: RuntimeState, name: string): ImageView | undefined {
  const full = fullImageName(name);
  const known =
    get(state.images, full) ?? (full.includes("@") ? values(state.images).find(({ id }) => id === full) : undefined);
  if (known !== undefined || state.settings.node.images !== "all") return known;
  const image = imageNamed(name, state.settings.aliases ?? {});
  const isPreloaded = image !== undefined && isPreloadedTag(image, parseImageName(name).tag);
  return isPreloaded ? imageView(name, image, "registry") : undefined;
}

/**
 * A node with all images preloaded also has tags that are a plain number, such as `nginx:2`. Source: the nodes of
 * test/parity/data/kubectl, 037 and others.
 */
function isPreloadedTag(image: Image, tag: string): boolean {
  return hasTag(image, tag) || (image.tagVariable === undefined && /^\d+$/.test(tag));
}

/**
 * The registries of the catalog's images. Docker Hub is excluded, because it reports a missing repository as access
 * denied.
 */
const REGISTRIES: ReadonlySet<string> = new Set(
  images
    .flatMap(({ names }) => names.map((name) => parseImageName(name).registry))
    .filter((host) => host !== "docker.io"),
);

interface PullFailureCause {
  readonly isOffline: boolean;
  /** Whether the repository is there, so that only the tag is wrong. */
  readonly isKnown: boolean;
}

/** Source of containerd's messages: test/parity/data/kubelet-kubectl/05-image-errors. */
export function pullFailure(name: string, problem: string): Extract<CriReply, { readonly kind: "error" }> {
  // The CRI client strips only the status code Unknown. Source: k8s.io/cri-client, remote_image.go.
  const status = problem.endsWith(": not found") ? "rpc error: code = NotFound desc = " : "";
  const message = `${status}failed to pull and unpack image "${fullImageName(name)}": failed to resolve image: ${problem}`;
  return { kind: "error", reason: "ErrImagePull", message };
}

/** Docker Hub says the same of a repository that does not exist and of a private one. */
export const ACCESS_DENIED =
  "pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed";

/** Why a lab's cluster refuses a built image that would run as a placeholder. */
export const NO_PLACEHOLDERS = "not simulated: images that are built with one that is not in the workbook's catalogue";

/** Why a name cannot be pulled from a public registry. */
export function pullProblem(name: string, { isOffline, isKnown }: PullFailureCause): string {
  const { registry, repository, tag } = parseImageName(name);
  if (isOffline) return requestProblem(registry === "docker.io" ? "registry-1.docker.io" : registry, repository, tag);
  if (!isKnown && mayBePublic(name))
    return "not simulated: the image may exist, but this cluster runs only the images of the workbook's catalogue";
  if (isKnown || REGISTRIES.has(parseImageName(repositoryOf(name)).registry))
    return `${fullImageName(name)}: not found`;
  return parseImageName(repositoryOf(name)).registry === "docker.io"
    ? ACCESS_DENIED
    : requestProblem(registry, repository, tag);
}

function requestProblem(registry: string, repository: string, tag: string): string {
  const [host, port = "443"] = registry.split(":");
  const request = `Head "https://${registry}/v2/${repository}/manifests/${tag}"`;
  const address = host === "localhost" ? "127.0.0.1" : host;
  // No registry listens on the node or beside it.
  if (parseIpv4(address) !== undefined)
    return `failed to do request: ${request}: dial tcp ${address}:${port}: connect: connection refused`;
  return `failed to do request: ${request}: ${lookupProblem(host)}`;
}
