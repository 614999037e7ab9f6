// Handles the CRI call CreateContainer. Follows containerd 2.1 internal/cri/server/container_create.go.
import { systemPathsOf } from "../os/files/container-disk.ts";
import { hasGeneratedFiles } from "../os/files/host-paths.ts";
import { withGeneratedFiles } from "../os/system/generated-files.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { EMPTY_VOLUME, fileAt, type Files, isDirectory } from "../os/files/file-system.ts";
import type { Image } from "../applications/images/image.ts";
import { placeholderImage, placeholderServers, takesTargetPorts } from "../applications/images/placeholder.ts";
import { variantOf } from "../applications/images/variants.ts";
import { drawId, uint32At } from "../../foundations/kernel/prng.ts";
import type { Millis, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { get, set } from "../../foundations/kernel/sorted-map.ts";
import { nextPlace } from "../os/processes/process-table.ts";
import { durationOf } from "./call-durations.ts";
import type { ContainerConfig, ContainerView, CriCall, ImageView } from "./cri.ts";
import { parseImageName } from "../../api/image-name.ts";
import { imageNamed, imageOn, imageView, NO_PLACEHOLDERS, placeholderFor } from "./image-store.ts";
import { configureFromEnvironment, fillPlaceholders } from "../applications/images/configure.ts";
import { releaseOf } from "../applications/images/releases.ts";
import { registry } from "./registry/index.ts";
import { withSeccompProfile } from "./seccomp-profile.ts";
import { reply } from "./lifecycle.ts";
import { filesOf, systemFiles, snapshotSubPathMounts, withSubPathDirectories } from "../os/files/sandbox-files.ts";
import { withNewContainer } from "../os/files/shared-files.ts";
import type { Container, RuntimeState, Sandbox } from "../state.ts";
import type { ServerProgram } from "../os/processes/task.ts";

export function createContainer(
  start: RuntimeState,
  id: number,
  call: Extract<CriCall, { readonly call: "CreateContainer" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const { seccompProfile } = call.config;
  const config =
    seccompProfile === undefined
      ? call.config
      : withSeccompProfile(start, call.config, absolutePath("/", seccompProfile));
  if (typeof config !== "string") return createConfigured(start, id, { ...call, config }, moment);
  return {
    state: start,
    effects: [reply(moment.from, id, { kind: "error", reason: "CreateContainerError", message: config })],
  };
}

function createConfigured(
  start: RuntimeState,
  id: number,
  call: Extract<CriCall, { readonly call: "CreateContainer" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const { config } = call;
  const cached = config.placeholder?.profile === undefined ? imageOn(start, config.image) : undefined;
  const { image, root, problem } = imageToRun(start, config, cached, moment.now);
  const sandbox = get(start.sandboxes, call.sandbox);
  if (image === undefined || sandbox === undefined || problem !== undefined) {
    const message =
      problem ?? `failed to create container: image "${config.image}" or sandbox "${call.sandbox}" not found`;
    return {
      state: start,
      effects: [reply(moment.from, id, { kind: "error", reason: "CreateContainerError", message })],
    };
  }
  // The path of a persistent volume has not been prepared yet.
  const drawn = generateRuntimeId(seesNodeFiles(image, sandbox, config) ? withGeneratedFiles(start) : start);
  const containerId = drawn.id;
  const prepared = withSubPathDirectories(withBuiltVolumes(start, sandbox, moment.now), config.mounts, moment.now);
  const mounted = snapshotSubPathMounts(prepared, containerId, config.mounts);
  const joined = { ...mounted.sandbox, containers: [...mounted.sandbox.containers, containerId] };
  const state = { ...drawn.state, sandboxes: set(drawn.state.sandboxes, call.sandbox, joined) };
  const present = cached ?? imageView(config.image, image, "node");
  const view = newView(containerId, { config, sandbox, image: present, now: moment.now });
  // A later value replaces an earlier one of the same name.
  const environment = [
    ...new Map([
      ...Object.entries(image.environment),
      ["HOSTNAME", sandbox.config.hostname] as const,
      ...config.environment,
    ]),
  ];
  const workingDirectory = config.workingDirectory === "" ? image.workingDirectory : config.workingDirectory;
  const container: Container = {
    view: takesTargetPorts(image, config) ? { ...view, takesTargetPorts: true } : view,
    config: {
      ...config,
      mounts: mounted.mounts,
      environment: withHome(environment, config.user?.uid ?? 0),
      workingDirectory,
    },
    image,
    servers: serversOf(image, { ...config, environment }, sandbox.config.hostname),
    root: rootOf({ ...config, workingDirectory }, { image, built: root }, systemFiles(sandbox, state), moment.now),
    main: undefined,
    commands: [],
    log: [],
    logCount: 0,
    chance: uint32At(state.prng.key, state.prng.counter),
    nextPid: firstPidIn(sandbox, containerId),
    ...nextPlace(start, sandbox),
    hadOomKill: false,
    stopping: undefined,
  };
  const message = { kind: "cri-reply", id, reply: { kind: "container", container: view } };
  const delayMillis = durationOf(state, "CreateContainer", view);
  return {
    state: withNewContainer(state, container),
    effects: [{ kind: "send", to: moment.from, message, delayMillis }],
  };
}

/** With hostPID and added capabilities, it may see them below /proc/1/root. */
function seesNodeFiles(image: Image, sandbox: Sandbox, { capabilities }: ContainerConfig): boolean {
  const hasAdded = (capabilities?.add.length ?? 0) > 0;
  return systemPathsOf(image, sandbox).some(hasGeneratedFiles) || (sandbox.config.isHostPid === true && hasAdded);
}

/** In the node's PID namespace, each container counts from a number that the node's own processes are unlikely to have. */
function firstPidIn({ config }: Sandbox, id: string): number {
  return config.isHostPid === true ? 500_000 + (Number.parseInt(id.slice(0, 4), 16) % 400) * 1000 : 7;
}

function imageToRun(
  state: RuntimeState,
  config: ContainerConfig,
  cached: ImageView | undefined,
  now: Millis,
): { readonly image: Image | undefined; readonly root?: Files; readonly problem?: string } {
  if (cached?.built === undefined) return { image: catalogImage(config, state) };
  // An image that was imported on the node has not passed the same test in a pull.
  if (cached.isPlaceholder === true && state.settings.unknownImages === undefined)
    return { image: undefined, problem: NO_PLACEHOLDERS };
  return registry.prepareContainerImage(cached.built, config, now);
}

/** Fills the image volumes of built images, because the sandbox created them before the pull. */
function withBuiltVolumes(state: RuntimeState, sandbox: Sandbox, now: Millis): Sandbox {
  return sandbox.config.volumes.reduce((current, { name, image }) => {
    const built = image === undefined ? undefined : imageOn(state, image)?.built;
    if (built === undefined) return current;
    return {
      ...current,
      volumes: set(current.volumes, name, { ...EMPTY_VOLUME, files: registry.unpackImage(built, now).root }),
    };
  }, sandbox);
}

function catalogImage({ image: name, placeholder }: ContainerConfig, { settings }: RuntimeState): Image | undefined {
  if (placeholder?.profile !== undefined) return placeholderImage(name);
  const known = imageNamed(name, settings.aliases ?? {});
  return known === undefined ? placeholderFor(name, settings) : variantOf(known, parseImageName(name).tag);
}

/** The runtime creates the working directory if the image lacks it. */
function rootOf(
  { terminationMessagePath, workingDirectory }: ContainerConfig,
  { image, built }: { readonly image: Image; readonly built: Files | undefined },
  system: Readonly<Record<string, string>>,
  now: Millis,
): Files {
  const texts = { ...system, [terminationMessagePath]: "" };
  const imageFiles = built === undefined ? filesOf(image.files, now) : built;
  const root = filesOf(texts, now, { [terminationMessagePath]: 0o666 }, imageFiles);
  const disk = { root, volumes: null, mounts: [], layer: image.layer };
  const path = absolutePath("/", workingDirectory);
  if (isDirectory(disk, path) || fileAt(disk, path) !== undefined) return root;
  return set(root, path, { text: "", sizeBytes: 0, modifiedAt: now, isDirectory: true });
}

function newView(
  id: string,
  source: {
    readonly config: ContainerConfig;
    readonly sandbox: Sandbox;
    readonly image: ImageView;
    readonly now: Millis;
  },
): ContainerView {
  return {
    id,
    sandbox: source.sandbox.view.id,
    uid: source.sandbox.view.uid,
    name: source.config.name,
    attempt: source.config.attempt,
    image: source.image.reference,
    requestedImage: source.config.image,
    imageId: source.image.id,
    ...(source.image.built && { user: source.config.user }),
    state: "created",
    createdAt: source.now,
    startedAt: undefined,
    finishedAt: undefined,
    exitCode: 0,
    reason: "",
    message: "",
    memoryLimitBytes: source.config.memoryLimitBytes,
    cpuLimitMilli: source.config.cpuLimitMilli,
  };
}

/** HOME defaults to `/` for a user that is not in /etc/passwd. */
function withHome(environment: readonly (readonly [string, string])[], uid: number): ContainerConfig["environment"] {
  const home = uid === 0 ? "/root" : "/";
  return environment.some(([name]) => name === "HOME") ? environment : [...environment, ["HOME", home]];
}

/** The image's servers, as the container's environment configures them. */
export function serversOf(
  source: Image,
  config: Pick<ContainerConfig, "image" | "environment" | "placeholder" | "command" | "args">,
  hostname: string,
): Readonly<Record<string, ServerProgram>> {
  const { servers, isPlaceholder, base } = source;
  const image = base ?? config.image;
  const { environment } = config;
  const version = parseImageName(image).tag.replace(/^v/, "");
  const portSetting = image.startsWith("workbook.example/") ? { portVariable: "PORT" } : {};
  const configureServer = (program: ServerProgram): ServerProgram =>
    fillPlaceholders(configureFromEnvironment({ ...portSetting, ...program }, environment), {
      hostname,
      version: program.software === undefined ? version : releaseOf(program.software, version),
    });
  const own = Object.fromEntries(Object.entries(servers).map(([name, program]) => [name, configureServer(program)]));
  return isPlaceholder === true ? { ...own, ...placeholderServers(source, config) } : own;
}

/** An id of 64 hexadecimal digits. */
export function generateRuntimeId(state: RuntimeState): { readonly state: RuntimeState; readonly id: string } {
  const { value: id, prng } = drawId(state.prng);
  return { id, state: { ...state, prng } };
}
