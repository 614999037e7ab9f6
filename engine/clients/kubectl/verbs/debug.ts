// After kubectl pkg/cmd/debug/debug.go.
import { goQuote } from "../../../api/go/quote.ts";
import { PATCH_MEDIA_TYPES } from "../../../api-client/requests.ts";
import { failureOfResponse, commandError, failureError } from "../../library/failure.ts";
import { isImageReference } from "../../../api/image-reference.ts";
import { boolFlag, isGiven, listFlag, textFlag } from "../flags/flag-set.ts";
import { at, fieldsAt, list, number, rowsAt, textAt, type Fields } from "../../library/json.ts";
import { collectionPath, mappingFor } from "../resources/mapping.ts";
import { exchange, now, print, printLine, warn, type Session, type CommandSteps } from "../session.ts";
import { randomSuffix } from "../random-suffix.ts";
import { visit } from "../resources/visit.ts";
import { pathOf, type Info } from "../resources/info.ts";
import {
  checkProfile,
  type DebugPodCopy,
  customProfile,
  type ApplyCustomProfile,
  applyProfileToCopy,
  nodeDebugPodSpec,
  securityOf,
} from "./debug-profiles.ts";
import { attachOrFollow, showLog, attachInteractively } from "./attach.ts";
import { waitForCondition } from "../workloads/waiting.ts";

interface DebugSession extends Session {
  readonly customize: ApplyCustomProfile;
}

export function* runDebug(baseSession: Session): CommandSteps<number> {
  const session: DebugSession = { ...baseSession, customize: yield* customProfile(baseSession) };
  const { flags, args, argsBeforeDash } = session;
  const targets = argsBeforeDash < 0 ? args : args.slice(0, argsBeforeDash);
  const command = argsBeforeDash < 0 ? [] : args.slice(argsBeforeDash);
  yield* checkProfile(session);
  validate(session, targets, command);
  const target = textFlag(flags, "target");
  if (target !== "") {
    yield* printLine(
      `Targeting container ${goQuote(target)}. If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );
  }
  const filenames = listFlag(flags, "filename");
  const { namespace } = session.config;
  const selection = { args: targets, namespace, typeOfNames: "pods", filenames, latest: filenames.length > 0 };
  yield* visit(session, selection, function* debugOne(info) {
    const { group, version, kind } = info.mapping;
    if (kind === "Node") yield* debugNode(session, info, command);
    else if (kind !== "Pod") throw commandError(`"${group}/${version}, Kind=${kind}" not supported by debug`);
    else if (textFlag(flags, "copy-to") === "") yield* debugInPlace(session, info, command);
    else yield* debugCopy(session, info, command);
  });
  return 0;
}

/** Source: debug.go Complete and Validate, in their order. */
function validate(session: Session, targets: readonly string[], command: readonly string[]): void {
  const { flags } = session;
  checkedEnvPairs(session);
  const image = textFlag(flags, "image");
  if (isGiven(flags, "attach") && boolFlag(flags, "attach") && image === "" && textFlag(flags, "container") === "")
    throw commandError("you must specify --container or create a new container using --image in order to attach.");
  if (textFlag(flags, "copy-to") === "") checkInPlace(session, image);
  else checkCopy(session, image, command);
  if (image !== "" && !isImageReference(image))
    throw commandError(`invalid image name ${goQuote(image)}: invalid reference format`);
  if ([...targets, ...listFlag(flags, "filename")].length === 0)
    throw commandError("NAME or filename is required for debug");
  const pull = textFlag(flags, "image-pull-policy");
  if (!["", "Always", "IfNotPresent", "Never"].includes(pull)) throw commandError(`invalid image pull policy: ${pull}`);
  for (const [name, newImage] of listFlag(flags, "set-image").map(parseSetImage))
    if (!isImageReference(newImage))
      throw commandError(
        `invalid image name ${goQuote(newImage)} for container ${goQuote(name)}: invalid reference format`,
      );
  if (textFlag(flags, "target") !== "" && textFlag(flags, "copy-to") !== "")
    throw commandError("--target is incompatible with --copy-to. Use --share-processes instead.");
  if (boolFlag(flags, "tty") && !boolFlag(flags, "stdin"))
    throw commandError("-i/--stdin is required for containers with -t/--tty=true");
}

function checkCopy({ flags }: Session, image: string, command: readonly string[]): void {
  if (image === "" && listFlag(flags, "set-image").length === 0 && command.length === 0)
    throw commandError("you must specify --image, --set-image or command arguments.");
  if (command.length > 0 && textFlag(flags, "container") === "" && image === "")
    throw commandError("you must specify an existing container or a new image when specifying args.");
}

function checkInPlace({ flags }: Session, image: string): void {
  if (boolFlag(flags, "replace")) throw commandError("--replace may only be used with --copy-to.");
  if (boolFlag(flags, "same-node")) throw commandError("--same-node may only be used with --copy-to.");
  if (listFlag(flags, "set-image").length > 0) throw commandError("--set-image may only be used with --copy-to.");
  if (image === "") throw commandError("you must specify --image when not using --copy-to.");
}

/** Returns the --env values. Throws the flag parser's error if one is not key=value. */
function checkedEnvPairs(session: Session): readonly string[] {
  const pairs = listFlag(session.flags, "env");
  const malformed = pairs.find((pair) => !pair.includes("="));
  if (malformed === undefined) return pairs;
  const message = `invalid argument ${goQuote(malformed)} for "--env" flag: ${malformed} must be formatted as key=value`;
  throw commandError(`${message}\nSee 'kubectl debug --help' for usage.`);
}

function environment(session: Session): readonly Fields[] {
  return checkedEnvPairs(session).map((pair) => ({
    name: pair.split("=")[0],
    value: pair.slice(pair.indexOf("=") + 1),
  }));
}

function debugContainer(session: Session, name: string, command: readonly string[]): Fields {
  const { flags } = session;
  const commandFields = command.length === 0 ? {} : boolFlag(flags, "arguments-only") ? { args: command } : { command };
  const env = environment(session);
  const pull = textFlag(flags, "image-pull-policy");
  return {
    name,
    image: textFlag(flags, "image"),
    ...commandFields,
    ...(env.length > 0 ? { env } : {}),
    resources: {},
    terminationMessagePolicy: "File",
    ...(pull === "" ? {} : { imagePullPolicy: pull }),
    ...(boolFlag(flags, "stdin") ? { stdin: true } : {}),
    ...(boolFlag(flags, "tty") ? { tty: true } : {}),
  };
}

function* debugInPlace(session: DebugSession, info: Info, command: readonly string[]): CommandSteps<void> {
  const target = textFlag(session.flags, "target");
  const name = yield* debuggerName(session, info);
  // kubectl applies the profile to the first container with this name, which may be an existing one.
  const before = rowsAt(info.object, "spec", "ephemeralContainers").find((each) => each["name"] === name);
  const container =
    before === undefined
      ? {
          ...session.customize({ ...debugContainer(session, name, command), ...securityOf(session) }),
          ...(target === "" ? {} : { targetContainerName: target }),
        }
      : { name, ...securityOf(session, before) };
  const patch = {
    spec: {
      ephemeralContainers: [container],
      "$setElementOrder/ephemeralContainers": [
        ...rowsAt(info.object, "spec", "ephemeralContainers").map((each) => ({ name: each["name"] })),
        { name },
      ],
    },
  };
  yield* warnIfNonRoot(fieldsAt(info.object, "spec"), container);
  const response = yield* exchange(session, {
    method: "PATCH",
    path: pathOf(info, "ephemeralcontainers"),
    headers: { "content-type": PATCH_MEDIA_TYPES.strategic },
    body: patch,
  });
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
  if (wantsAttach(session)) yield* attachToDebugger(session, info, name);
}

/** Source: debug.go displayWarning. */
function* warnIfNonRoot(spec: Fields, container: Fields | undefined): CommandSteps<void> {
  const security = fieldsAt(container, "securityContext");
  const isUnprivileged = security["privileged"] !== true && list(at(security, "capabilities", "add")).length === 0;
  if (isUnprivileged || number(at(spec, "securityContext", "runAsUser")) === 0 || security["runAsUser"] === 0) return;
  yield* warn(
    'Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".',
  );
}

/** How long to wait for the debug container to start. This limit is the simulation's own; kubectl waits forever. */
const DEBUGGER_MILLIS_MAX = 60_000;

/** Source: debug.go handleAttachPod. */
function* attachToDebugger(session: Session, info: Info, name: string): CommandSteps<void> {
  const stateOf = (object: Fields): Fields =>
    fieldsAt(
      ["ephemeralContainerStatuses", "containerStatuses"]
        .flatMap((part) => rowsAt(object, "status", part))
        .find((status) => status["name"] === name),
      "state",
    );
  const end = (yield* now()) + DEBUGGER_MILLIS_MAX;
  const object = yield* waitForCondition(session, { info, end }, (found) => {
    const state = stateOf(found);
    return state["running"] !== undefined || state["terminated"] !== undefined;
  });
  const pod = { ...info, object };
  const commandArgs = session.argsBeforeDash < 0 ? [] : session.args.slice(session.argsBeforeDash);
  const target = { container: name, ...(commandArgs.length > 0 && { command: commandArgs }) };
  const isRunning = stateOf(object)["running"] !== undefined;
  if (isRunning && (yield* attachInteractively(session, pod, target)) !== undefined) return;
  yield* showLog(session, pod, name, {});
  if (isRunning) yield* attachOrFollow(session, pod, name);
}

function wantsAttach(session: Session): boolean {
  return isGiven(session.flags, "attach") ? boolFlag(session.flags, "attach") : boolFlag(session.flags, "stdin");
}

function* debuggerName(session: Session, info: Info): CommandSteps<string> {
  const fromFlag = textFlag(session.flags, "container");
  if (fromFlag !== "") return fromFlag;
  const name = `debugger-${yield* randomSuffix(textAt(info.object, "metadata", "uid"))}`;
  if (!boolFlag(session.flags, "quiet")) yield* print(`Defaulting debug container name to ${name}.\n`);
  return name;
}

function* debugCopy(session: DebugSession, info: Info, command: readonly string[]): CommandSteps<void> {
  const { flags } = session;
  const images = new Map(listFlag(flags, "set-image").map(parseSetImage));
  const spec = copiedSpec(session, fieldsAt(info.object, "spec"), images);
  const containers = rowsAt(spec, "containers");
  const isExisting = containers.some((each) => each["name"] === textFlag(flags, "container"));
  // With only --set-image, the copy has no debug container.
  const hasDebugger = isExisting || textFlag(flags, "image") !== "";
  if (!hasDebugger && images.size === 0) throw commandError("you must specify image when creating new container");
  const metadata = fieldsAt(info.object, "metadata");
  const name = hasDebugger ? yield* debuggerName(session, info) : "";
  const copy: DebugPodCopy = { labels: metadata["labels"], annotations: metadata["annotations"], spec };
  const { spec: profiled, ...copiedMetadata } = hasDebugger
    ? applyProfileToCopy(session, withDebugger(session, copy, { name, isExisting, command }), name)
    : copy;
  const copied = {
    ...profiled,
    containers: rowsAt(profiled, "containers").map((each) => (each["name"] === name ? session.customize(each) : each)),
  };
  yield* warnIfNonRoot(
    copied,
    rowsAt(copied, "containers").find((each) => each["name"] === name),
  );
  const pod = {
    kind: "Pod",
    apiVersion: "v1",
    metadata: { name: textFlag(flags, "copy-to"), namespace: info.namespace, ...copiedMetadata },
    spec: copied,
  };
  yield* createPod(session, pod, info.namespace);
  if (boolFlag(flags, "replace"))
    yield* exchange(session, { method: "DELETE", path: pathOf(info), body: { gracePeriodSeconds: 0 } });
  const attached = name || textAt(containers[0], "name");
  if (wantsAttach(session)) yield* attachToDebugger(session, { ...info, name: textFlag(flags, "copy-to") }, attached);
}

function parseSetImage(pair: string): readonly [name: string, image: string] {
  return [pair.split("=")[0], pair.slice(pair.indexOf("=") + 1)];
}

function copiedSpec({ flags }: Session, spec: Fields, images: ReadonlyMap<string, string>): Fields {
  const { ephemeralContainers: _ephemeral, nodeName, ...rest } = spec;
  return {
    ...rest,
    ...(isGiven(flags, "share-processes") ? { shareProcessNamespace: boolFlag(flags, "share-processes") } : {}),
    ...(boolFlag(flags, "same-node") ? { nodeName } : {}),
    containers: rowsAt(spec, "containers").map((container) => {
      const image = images.get(textAt(container, "name")) ?? images.get("*");
      return image === undefined ? container : { ...container, image };
    }),
  };
}

interface Debugger {
  readonly name: string;
  readonly isExisting: boolean;
  readonly command: readonly string[];
}

/** Adds the debug container to the copy, or applies the flags to an existing container. */
function withDebugger(session: Session, copy: DebugPodCopy, { name, isExisting, command }: Debugger): DebugPodCopy {
  const containers = rowsAt(copy.spec, "containers");
  const fromFlags = debugContainer(session, name, command);
  if (!isExisting) return { ...copy, spec: { ...copy.spec, containers: [...containers, fromFlags] } };
  const { image, resources: _resources, terminationMessagePolicy: _policy, ...changes } = fromFlags;
  const clearedArgs = command.length > 0 && !boolFlag(session.flags, "arguments-only") ? { args: [] } : {};
  const change = (container: Fields): Fields =>
    container["name"] === name
      ? { ...container, ...clearedArgs, ...changes, ...(image === "" ? {} : { image }) }
      : container;
  return { ...copy, spec: { ...copy.spec, containers: containers.map(change) } };
}

function* debugNode(session: DebugSession, info: Info, command: readonly string[]): CommandSteps<void> {
  const { flags, config } = session;
  const container = textFlag(flags, "container") || "debugger";
  const name = `node-debugger-${info.name}-${yield* randomSuffix(textAt(info.object, "metadata", "uid"))}`;
  if (!boolFlag(flags, "quiet"))
    yield* print(`Creating debugging pod ${name} with container ${container} on node ${info.name}.\n`);
  const { containers, ...spec } = nodeDebugPodSpec(session, debugContainer(session, container, command));
  const pod = {
    kind: "Pod",
    apiVersion: "v1",
    metadata: { name, namespace: config.namespace, labels: { "app.kubernetes.io/managed-by": "kubectl-debug" } },
    spec: {
      ...spec,
      containers: (containers as readonly Fields[]).map(session.customize),
      nodeName: info.name,
      restartPolicy: "Never",
      tolerations: [{ operator: "Exists" }],
    },
  };
  yield* createPod(session, pod, config.namespace);
  const mapping = yield* mappingFor(session, "pods");
  if (wantsAttach(session))
    yield* attachToDebugger(session, { mapping, namespace: config.namespace, name, source: "", object: {} }, container);
}

function* createPod(session: Session, pod: Fields, namespace: string): CommandSteps<void> {
  const mapping = yield* mappingFor(session, "pods");
  const response = yield* exchange(session, { method: "POST", path: collectionPath(mapping, namespace), body: pod });
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
}
