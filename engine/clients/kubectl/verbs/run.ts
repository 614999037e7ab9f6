// After kubectl pkg/cmd/run/run.go.
import { failureOfResponse, commandError, failureError, commandUsageError } from "../../library/failure.ts";
import { isImageReference } from "../../../api/image-reference.ts";
import { boolFlag, durationFlag, isGiven, listFlag, textFlag } from "../flags/flag-set.ts";
import { at, number, put, rowsAt, textAt, type Fields } from "../../library/json.ts";
import { type Info, pathOf } from "../resources/info.ts";
import { discover } from "../resources/discovery.ts";
import { mappingFor } from "../resources/mapping.ts";
import { applyOverrides } from "../flags/overrides.ts";
import { generate } from "./create/generate.ts";
import { environmentProblems } from "./create/key-sources.ts";
import { printStderr, exchange, now, print, printLine, type Session, type CommandSteps } from "../session.ts";
import { waitForCondition, waitForDeletion } from "../workloads/waiting.ts";
import { commandLineOf } from "./interactive.ts";
import { cascadeOf } from "./delete.ts";
import { attachOrFollow, showLog, attachInteractively } from "./attach.ts";

const RESTART_POLICIES = ["Always", "OnFailure", "Never"];
const PULL_POLICIES = ["Always", "IfNotPresent", "Never", ""];

/** A typed session outlives the command that opens it, so that command runs again with this variable when it ends. */
const RESUMED = "WORKBOOK_SESSION_ENDED";

export function* runRun(session: Session): CommandSteps<number> {
  const { flags } = session;
  const [name] = session.args;
  if (name === undefined || session.argsBeforeDash === 0)
    throw commandUsageError("kubectl run", "NAME is required for run");
  const cascade = yield* cascadeOf(textFlag(flags, "cascade"));
  validate(session);
  if (session.invocation.environment[RESUMED] !== undefined) return yield* resume(session, name, cascade);
  if (name === "") throw commandError("Parameter: name is required");
  const pod = applyOverrides(session, podOf(session, name));
  yield* discover(session);
  const podOutput = yield* generate(session, pod, { saves: "what is sent" });
  const isYaml = textFlag(flags, "output") === "yaml";
  if (boolFlag(flags, "expose")) {
    const service = yield* generate(session, serviceFor(session, name), { saves: "what is sent" });
    // `run` writes a separator, and so does the printer before its second object.
    yield* print(isYaml ? `${service}---\n---\n` : service);
  }
  const attach = isGiven(flags, "attach") ? boolFlag(flags, "attach") : boolFlag(flags, "stdin");
  if (attach && textFlag(flags, "dry-run") === "none") return yield* attachAndCleanUp(session, name, cascade);
  yield* print(podOutput);
  return 0;
}

function validate(session: Session): void {
  const { flags } = session;
  const image = textFlag(flags, "image");
  if (image === "") throw commandError("--image is required");
  if (!isImageReference(image)) throw commandError(`Invalid image name "${image}": invalid reference format`);
  if (boolFlag(flags, "tty") && !boolFlag(flags, "stdin"))
    throw commandUsageError("kubectl run", "-i/--stdin is required for containers with -t/--tty=true");
  if (boolFlag(flags, "expose") && textFlag(flags, "port") === "")
    throw commandUsageError("kubectl run", "--port must be set when exposing a service");
  const attach = isGiven(flags, "attach") ? boolFlag(flags, "attach") : boolFlag(flags, "stdin");
  if (boolFlag(flags, "rm") && !attach)
    throw commandUsageError("kubectl run", "--rm should only be used for attached containers");
  if (attach && textFlag(flags, "dry-run") !== "none")
    throw commandUsageError(
      "kubectl run",
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  validatePolicies(session);
}

function validatePolicies(session: Session): void {
  const { flags } = session;
  if (!RESTART_POLICIES.includes(restartPolicyOf(session)))
    throw commandUsageError("kubectl run", `invalid restart policy: ${restartPolicyOf(session)}`);
  if (!PULL_POLICIES.includes(textFlag(flags, "image-pull-policy")))
    throw commandUsageError("kubectl run", `invalid image pull policy: ${textFlag(flags, "image-pull-policy")}`);
}

function restartPolicyOf({ flags }: Session): string {
  return textFlag(flags, "restart") || "Always";
}

function podOf(session: Session, name: string): Fields {
  const { flags } = session;
  const commandArgs = session.args.slice(1);
  const spec = textFlag(flags, "labels");
  const labels = spec === "" ? { run: name } : parseLabels(spec);
  const annotations = parseAnnotations(listFlag(flags, "annotations"));
  const env = listFlag(flags, "env").map(parseEnvVar);
  const port = textFlag(flags, "port");
  const pull = textFlag(flags, "image-pull-policy");
  const stdin = boolFlag(flags, "stdin");
  const tty = boolFlag(flags, "tty");
  const container = {
    name,
    image: textFlag(flags, "image"),
    ...(commandArgs.length > 0 && boolFlag(flags, "command") ? { command: commandArgs } : {}),
    ...(commandArgs.length > 0 && !boolFlag(flags, "command") ? { args: commandArgs } : {}),
    ...(port === "" ? {} : { ports: [{ containerPort: portNumber(port) }] }),
    ...(env.length > 0 ? { env } : {}),
    resources: {},
    ...(pull === "" ? {} : { imagePullPolicy: pull }),
    ...(boolFlag(flags, "privileged") ? { securityContext: { privileged: true } } : {}),
    ...(stdin ? { stdin: true, stdinOnce: !boolFlag(flags, "leave-stdin-open") } : {}),
    ...(tty ? { tty: true } : {}),
  };
  return {
    kind: "Pod",
    apiVersion: "v1",
    metadata: { name, labels, ...(Object.keys(annotations).length > 0 ? { annotations } : {}) },
    spec: { containers: [container], restartPolicy: restartPolicyOf(session), dnsPolicy: "ClusterFirst" },
    status: {},
  };
}

/** Source: kubectl pkg/generate/generate.go ParseLabels. */
function parseLabels(spec: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    spec.split(",").map((label) => {
      const pair = label.split("=");
      if (pair.length !== 2) throw commandError(`unexpected label spec: ${label}`);
      return pair as [string, string];
    }),
  );
}

function parseAnnotations(spec: readonly string[]): Readonly<Record<string, string>> {
  const malformed = spec.filter((pair) => !/^.+=/s.test(pair));
  if (malformed.length > 0) throw commandError(`invalid annotations format: ${malformed.join(", ")}`);
  return Object.fromEntries(spec.map((pair) => [pair.slice(0, pair.indexOf("=")), pair.slice(pair.indexOf("=") + 1)]));
}

/** Go's strconv.Atoi. */
function portNumber(spec: string): number {
  if (/^[+-]?\d+$/.test(spec)) return Number(spec);
  throw commandError(`strconv.Atoi: parsing ${JSON.stringify(spec)}: invalid syntax`);
}

function parseEnvVar(spec: string): Fields {
  const equals = spec.indexOf("=");
  if (environmentProblems(spec.slice(0, Math.max(0, equals))).length > 0) throw commandError(`invalid env: ${spec}`);
  return { name: spec.slice(0, equals), value: spec.slice(equals + 1) };
}

function serviceFor(session: Session, name: string): Fields {
  const port = Number(textFlag(session.flags, "port"));
  const spec = textFlag(session.flags, "labels");
  const labels = spec === "" ? {} : { labels: parseLabels(spec) };
  return {
    kind: "Service",
    apiVersion: "v1",
    metadata: { name, ...labels },
    spec: { ports: [{ protocol: "TCP", port, targetPort: port }], selector: labels.labels ?? { run: name } },
    status: { loadBalancer: {} },
  };
}

/** Attaches to the new Pod, or prints its log if it has already finished. With --rm, deletes it afterwards. */
function* attachAndCleanUp(session: Session, name: string, cascade: string): CommandSteps<number> {
  const info = yield* podNamed(session, name);
  const pod = { ...info, object: yield* waitForPhase(session, info, ["Running", "Succeeded", "Failed"]) };
  const container = textAt(rowsAt(pod.object, "spec", "containers")[0], "name");
  if (textAt(pod.object, "status", "phase") === "Running") {
    const after = `${RESUMED}=1 ${commandLineOf(["kubectl", ...session.invocation.argv.slice(1)])}`;
    const interactive = yield* attachInteractively(session, pod, { container, after });
    if (interactive === "typing") return 0;
    if (interactive === undefined) yield* showLog(session, pod, container, {});
    if (interactive === undefined) yield* attachOrFollow(session, pod, container);
  } else yield* showLog(session, pod, container, { follow: "true" });
  return yield* cleanUp(session, info, cascade);
}

/** Unlike kubectl, this waits for the deletion, because a stored line follows at once and may reuse the name. */
function* resume(session: Session, name: string, cascade: string): CommandSteps<number> {
  const info = yield* podNamed(session, name);
  const code = yield* cleanUp(session, info, cascade);
  if (boolFlag(session.flags, "rm")) yield* waitForDeletion(session, { info, uid: "" }, undefined);
  return code;
}

function* podNamed(session: Session, name: string): CommandSteps<Info> {
  const mapping = yield* mappingFor(session, "pods");
  return { mapping, namespace: session.config.namespace, name, source: "", object: {} };
}

function* cleanUp(session: Session, info: Info, cascade: string): CommandSteps<number> {
  const code = restartPolicyOf(session) === "Never" ? yield* exitCodeOf(session, info) : 0;
  if (boolFlag(session.flags, "rm")) yield* deletePod(session, info, cascade);
  return code;
}

function* waitForPhase(session: Session, info: Info, phases: readonly string[]): CommandSteps<Fields> {
  const end = (yield* now()) + durationFlag(session.flags, "pod-running-timeout");
  return yield* waitForCondition(session, { info, end }, (object) =>
    phases.includes(textAt(object, "status", "phase")),
  );
}

/**
 * Waits for the Pod to finish and returns its exit code, reporting a failure on stderr. Source: run.go, the end of Run.
 */
function* exitCodeOf(session: Session, info: Info): CommandSteps<number> {
  const finishedPod = yield* waitForPhase(session, info, ["Succeeded", "Failed"]);
  if (textAt(finishedPod, "status", "phase") === "Succeeded") return 0;
  const [first] = rowsAt(finishedPod, "status", "containerStatuses");
  const code = number(at(first, "state", "terminated", "exitCode"));
  yield* printStderr(
    `pod ${info.namespace}/${info.name} terminated (${textAt(first, "state", "terminated", "reason")})\n`,
  );
  return code;
}

function* deletePod(session: Session, info: Info, cascade: string): CommandSteps<void> {
  const body = put({ kind: "DeleteOptions", apiVersion: "v1" }, ["propagationPolicy"], cascade);
  const response = yield* exchange(session, { method: "DELETE", path: pathOf(info), body });
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
  if (boolFlag(session.flags, "quiet")) return;
  yield* printLine(`pod "${info.name}" deleted from ${info.namespace} namespace`);
}
