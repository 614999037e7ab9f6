// Converts public images to the built-image format, and built images to the form that a container runs.
import { mayBePublic, parseImageName, repositoryOf } from "../../../api/image-name.ts";
import { sha256 } from "../../../foundations/formats/encoding/sha256.ts";
import { utf8 } from "../../../foundations/formats/encoding/utf8.ts";
import { fromEntries, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import { digestOf, imageNamed } from "../image-store.ts";
import { hasTag } from "../image-tags.ts";
import type { ContainerConfig, ImageView } from "../cri.ts";
import { type Disk, fileAt, type Files, type Owner, withoutFile } from "../../os/files/file-system.ts";
import { withInstalled } from "../../os/files/packages.ts";
import { accessOf, parentOf } from "../../os/files/permissions.ts";
import { filesOf } from "../../os/files/sandbox-files.ts";
import { type Image, image } from "../../applications/images/image.ts";
import { EMPTY_LAYER } from "../../applications/images/layer.ts";
import { placeholderImage } from "../../applications/images/placeholder.ts";
import { withTeaShopIfCopied } from "../../applications/images/tea-shop.ts";
import { variantOf } from "../../applications/images/variants.ts";
import type { BuiltImage, ImageConfig } from "./image-format.ts";

export function hashOf(value: unknown): string {
  return `sha256:${sha256(utf8(JSON.stringify(value)))}`;
}

const SCRATCH: Image = image(["scratch"], { layer: EMPTY_LAYER, command: [], sizeBytes: 0 });

export function baseNamed(name: string): Image {
  const known = name === "scratch" ? SCRATCH : imageNamed(name, {});
  return known === undefined ? placeholderImage(name) : variantOf(known, parseImageName(name).tag);
}

/** 2026-04-01, three weeks before a cluster's clock begins. */
const PUBLISHED_AT = 1_775_001_600_000;

/** A public image, or `scratch`; undefined if no registry has the name. */
export function publicImage(name: string): BuiltImage | undefined {
  const { tag } = parseImageName(name);
  const baseImage = baseNamed(name);
  if (!(baseImage.isPlaceholder === true ? mayBePublic(name) : hasTag(baseImage, tag))) return undefined;
  const base = baseImage === SCRATCH ? name : `${repositoryOf(name)}:${tag}`;
  const config: ImageConfig = {
    User: (baseImage.uid ?? 0) === 0 ? "" : String(baseImage.uid),
    Env: Object.entries(baseImage.environment).map((pair) => pair.join("=")),
    Entrypoint: baseImage.entrypoint.length === 0 ? null : baseImage.entrypoint,
    Cmd: baseImage.command.length === 0 ? null : baseImage.command,
    WorkingDir: baseImage.workingDirectory === "/" ? "" : baseImage.workingDirectory,
    ...(baseImage.stopSignal === "TERM" ? {} : { StopSignal: `SIG${baseImage.stopSignal}` }),
    ...exposedBy(baseImage),
  };
  const layer = { id: hashOf(["layer", base]), files: [] };
  const step = {
    createdBy: `workbook: all layers of ${base}`,
    createdAt: PUBLISHED_AT,
    sizeBytes: baseImage.sizeBytes,
    layer,
  };
  return { id: hashOf(base), base, config, steps: baseImage === SCRATCH ? [] : [step] };
}

function exposedBy({ entrypoint, command, servers }: Image): Pick<ImageConfig, "ExposedPorts"> {
  const ports = [...entrypoint, ...command].flatMap((word) => servers[word.replace(/^.*\//, "")]?.ports ?? []);
  return ports.length === 0 ? {} : { ExposedPorts: Object.fromEntries(ports.map(({ port }) => [`${port}/tcp`, {}])) };
}

/** The digest of its manifest. A public image has the one that nodes report for it. */
export function manifestDigest({ id, base }: BuiltImage): string {
  return id === hashOf(base) ? digestOf(baseNamed(base)) : hashOf(["manifest", id]);
}

export function bytesOf({ steps }: BuiltImage): number {
  return steps.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}

export function layersOf({ steps }: BuiltImage): readonly string[] {
  return steps.flatMap(({ layer }) => layer?.id ?? []);
}

/** Applies all layers and returns the resulting file system. */
export function unpackImage({ base, steps }: BuiltImage, now = 0): Disk {
  const { files, layer } = baseNamed(base);
  // A directory stays when a step removes its last file.
  const directory = { text: "", sizeBytes: 0, modifiedAt: now, isDirectory: true };
  const directories = fromEntries(Object.keys(files).map((path) => [parentOf(path) || "/", directory] as const));
  let disk: Disk = { root: filesOf(files, now, {}, remove(directories, "/")), volumes: null, mounts: [], layer };
  for (const [path, file] of steps.flatMap((step) => step.layer?.files ?? []))
    disk =
      file.isRemoved === true
        ? withoutFile(disk, path)
        : { ...disk, root: set(disk.root, path, { ...file, modifiedAt: now }) };
  return { ...disk, layer: withInstalled(layer, disk.root) };
}

/**
 * Resolves the argument of `USER` or `--chown`, such as `app` or `1000:1000`. Returns undefined if the image lacks the
 * name.
 */
export function ownerNamed(disk: Disk, text: string): Owner | undefined {
  const [user, group] = (text || "0").split(":");
  const row = (path: string, key: string): readonly string[] | undefined =>
    (fileAt(disk, path)?.text ?? "")
      .split("\n")
      .map((line) => line.split(":"))
      .find(([name, , id]) => name === key || id === key);
  const [, , uid = user, primaryGid = "0"] = row("/etc/passwd", user) ?? [];
  const gid = group === undefined ? primaryGid : (row("/etc/group", group)?.[2] ?? group);
  return /^\d+:\d+$/.test(`${uid}:${gid}`) ? { uid: Number(uid), gid: Number(gid) } : undefined;
}

export function environmentOf({ Env }: ImageConfig): readonly (readonly [string, string])[] {
  return Env.map((pair) => [pair.slice(0, pair.indexOf("=")), pair.slice(pair.indexOf("=") + 1)]);
}

/** Returns the base image from the catalog, with the built image's configuration. */
export function toRunnableImage(built: BuiltImage): Image {
  const { config, base } = built;
  const disk = unpackImage(built);
  const baseImage = withTeaShopIfCopied(baseNamed(base), disk);
  const volumes = Object.keys(config.Volumes ?? {});
  const owned = volumes.map((path) => {
    const { mode, owner } = accessOf(disk, path);
    return [path, { ...owner, mode, isVolume: true }] as const;
  });
  const { layer } = baseImage;
  // A server of the catalogue, such as nginx, runs even without the files that a build would have given it.
  const lacksProgram =
    built.steps.some(({ isAssumed }) => isAssumed === true) && !("ExposedPorts" in exposedBy(baseImage));
  return {
    ...baseImage,
    ...(lacksProgram && { isPlaceholder: true }),
    base,
    exposedPorts: Object.keys(config.ExposedPorts ?? {}).flatMap((port) =>
      /^\d+\/tcp$/.test(port) ? [Number.parseInt(port, 10)] : [],
    ),
    entrypoint: config.Entrypoint ?? [],
    command: config.Cmd ?? [],
    environment: Object.fromEntries(environmentOf(config)),
    workingDirectory: config.WorkingDir || "/",
    stopSignal: config.StopSignal?.replace(/^SIG/, "") ?? "TERM",
    layer: {
      ...layer,
      directories: [...layer.directories, ...volumes],
      owned: { ...layer.owned, ...Object.fromEntries(owned) },
    },
  };
}

/** Returns the image and root file system for a new container. */
export function prepareContainerImage(
  built: BuiltImage,
  { user }: ContainerConfig,
  now: number,
): { readonly image: Image; readonly root: Files; readonly problem?: string } {
  const disk = unpackImage(built, now);
  const lacksUser = user?.uid === 0 && ownerNamed(disk, built.config.User) === undefined;
  const problem =
    "failed to create containerd container: mount callback failed on /var/lib/containerd/tmpmounts: no users found";
  return { image: toRunnableImage(built), root: disk.root, ...(lacksUser ? { problem } : {}) };
}

/** Describes the image for a node's image store. */
export function viewOf(built: BuiltImage, names: Pick<ImageView, "reference" | "id">): ImageView {
  const { isPlaceholder, stopSignal } = toRunnableImage(built);
  const [user] = built.config.User.split(":");
  return {
    ...names,
    name: isPlaceholder === true ? names.reference : built.base,
    sizeBytes: bytesOf(built),
    stopSignal,
    built,
    ...(ownerNamed(unpackImage(built), built.config.User) ?? { uid: 0 }),
    ...(/^\d*$/.test(user) ? {} : { userName: user }),
    ...(isPlaceholder === undefined ? {} : { isPlaceholder }),
  };
}
