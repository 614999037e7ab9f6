// The laptop's images. Docker and Podman each keep their own, in one file outside the home directory.
import { parseImageName } from "../api/image-name.ts";
import { isImageReference } from "../api/image-reference.ts";
import { fullImageName } from "../runtime/containers/image-store.ts";
import type { BuildStep, BuiltImage } from "../runtime/registry/image-format.ts";
import type { Tree } from "./builder/copy.ts";
import { type Call, failure, gap, hexOf, readText, type Steps } from "./call.ts";

export interface Store {
  /** Newest first. */
  images: readonly Stored[];
  /** The build cache, oldest first. */
  cache: readonly (readonly [key: string, step: BuildStep])[];
  /** The contents of each `RUN --mount=type=cache`. */
  cacheMounts: Readonly<Record<string, Tree>>;
}

export interface Stored {
  readonly image: BuiltImage;
  /** Full names with a tag, and with the digest that a registry has given it. */
  readonly names: readonly string[];
}

/** Limits of this model. Every command reads the whole store. */
const STORE_LENGTH_MAX = 8_000_000;
const CACHED_STEPS_MAX = 200;

const pathOf = ({ isPodman }: Call): string => `/var/lib/${isPodman ? "containers" : "docker"}/images.json`;

export function* openStore(call: Call): Steps<Store> {
  const text = (yield* readText(pathOf(call))) ?? '{"images":[],"cache":[]}';
  try {
    const { images, cache, cacheMounts } = JSON.parse(text) as Store;
    return { images: [...images], cache: [...cache], cacheMounts: { ...cacheMounts } };
  } catch {
    throw failure(call, `${pathOf(call)} is damaged; remove it to start without images`);
  }
}

export function* keep(call: Call, { images, cache, cacheMounts }: Store): Steps<void> {
  const text = JSON.stringify({ images, cache: cache.slice(-CACHED_STEPS_MAX), cacheMounts });
  if (text.length > STORE_LENGTH_MAX)
    throw gap("images with more than 8 MB of text", "remove some with image prune -af");
  yield { kind: "write", path: pathOf(call), text };
}

/** A name belongs to one image, so the image that had it loses it. */
export function add(store: Store, image: BuiltImage, names: readonly string[]): void {
  const known = store.images.some((one) => one.image.id === image.id);
  store.images = [...(known ? [] : [{ image, names: [] }]), ...store.images].map((one) => ({
    ...one,
    names: [...one.names.filter((name) => !names.includes(name)), ...(one.image.id === image.id ? new Set(names) : [])],
  }));
}

/** Why a text is no image name, as distribution/reference says it. */
export function nameProblem(name: string): string | undefined {
  if (isImageReference(name)) return undefined;
  const { repository } = parseImageName(name);
  const isUpper = repository !== repository.toLowerCase();
  return `invalid reference format${isUpper ? `: repository name (${repository}) must be lowercase` : ""}`;
}

/** Podman's older library says less about upper case. */
export const podmanProblem = (problem: string): string => problem.replace(/^.*: (repository name) \(.*\)/, "$1");

export function checkedName(call: Call, name: string): string {
  const problem = nameProblem(name);
  if (problem !== undefined) throw failure(call, problem, podmanProblem(problem));
  return fullImageName(name);
}

/** The full name that a new tag gets. Podman puts a name without a registry below `localhost`. */
export function localName({ isPodman }: Call, name: string): string {
  const isShort = parseImageName(name).registry === "docker.io" && !name.startsWith("docker.io/");
  return fullImageName(isPodman && isShort ? `localhost/${name}` : name);
}

export function shownName({ isPodman }: Call, name: string): string {
  return isPodman ? name : name.replace(/^docker\.io\/(?:library\/)?/, "");
}

export const repositoryIn = (name: string): string => name.replace(/@.*|:[^:/]*$/, "");
export const tagsOf = ({ names }: Stored): readonly string[] => names.filter((name) => !name.includes("@"));
export const digestsOf = ({ names }: Stored): readonly string[] => names.filter((name) => name.includes("@"));

/** `name` is absent if the image was found by its ID. */
export type Found = Stored & { readonly name?: string };

export function find(call: Call, { images }: Store, wanted: string): Found | undefined {
  for (const name of [localName(call, wanted), fullImageName(wanted)]) {
    const found = images.find(({ names }) => names.includes(name));
    if (found !== undefined) return { ...found, name };
  }
  return hexOf(wanted) === "" ? undefined : images.find(({ image }) => hexOf(image.id).startsWith(hexOf(wanted)));
}

export function required(call: Call, store: Store, wanted: string): Found {
  const found = find(call, store, wanted);
  if (found !== undefined) return found;
  const name = shownName(call, fullImageName(wanted));
  throw failure(call, `Error response from daemon: No such image: ${name}`, `${wanted}: image not known`);
}

/** The nodes and the laptop are linux/amd64. */
export function checkPlatform(platform = "linux/amd64"): void {
  if (!/^(?:linux\/)?amd64$/.test(platform)) throw gap(`the platform ${platform}`, "all nodes are linux/amd64");
}
