// After kubectl pkg/cmd/set/set_env.go (--list, --resolve) and pkg/cmd/set/env/env_resolve.go.
import { milliValue, wholeValue } from "../../../../api/quantity.ts";
import { failureOf, failureOfResponse, messageOf, commandError, failureError } from "../../../library/failure.ts";
import { boolFlag, textFlag } from "../../flags/flag-set.ts";
import type { Info } from "../../resources/info.ts";
import { at, fieldsAt, rowsAt, sortedKeys, text, textAt, type Fields } from "../../../library/json.ts";
import { decodeBase64Text } from "../../../../foundations/formats/encoding/base64.ts";
import { containersOf, podSpecOf, selectsContainer } from "../../changes/pod-template.ts";
import { printStderr, exchange, print, type Session, type CommandSteps } from "../../session.ts";

/** Prints the variables that each container would have, and changes nothing. */
export function* listVariables(
  session: Session,
  info: Info,
  change: (container: Fields) => Fields,
): CommandSteps<void> {
  const pattern = textFlag(session.flags, "containers");
  for (const container of containersOf(podSpecOf(info.object) ?? {})) {
    if (!selectsContainer(pattern, textAt(container, "name"))) continue;
    yield* print(`# ${info.mapping.kind} ${info.name}, container ${textAt(container, "name")}\n`);
    const problems = new Map<string, string[]>();
    for (const variable of rowsAt(change(container), "env")) {
      const { line, problem } = yield* formatVariable(session, { object: info.object, container }, variable);
      yield* print(`${line}\n`);
      if (problem !== undefined) problems.set(problem, [...(problems.get(problem) ?? []), textAt(variable, "name")]);
    }
    const lines = [...problems].map(
      ([problem, names]) => `error retrieving reference for ${names.toSorted().join(", ")}: ${problem}\n`,
    );
    for (const line of lines.toSorted()) yield* printStderr(line);
  }
}

interface ContainerContext {
  readonly object: Fields;
  readonly container: Fields;
}

interface Line {
  readonly line: string;
  /** The error from resolving the reference. */
  readonly problem?: string;
}

function* formatVariable(session: Session, context: ContainerContext, variable: Fields): CommandSteps<Line> {
  const name = textAt(variable, "name");
  if (variable["valueFrom"] === undefined) return { line: `${name}=${textAt(variable, "value")}` };
  const source = fieldsAt(variable, "valueFrom");
  const reference = `# ${name} from ${referenceText(source)}`;
  if (!boolFlag(session.flags, "resolve")) return { line: reference };
  try {
    return { line: `${name}=${yield* resolveValue(session, context, source)}` };
  } catch (caught) {
    return { line: reference, problem: messageOf(failureOf(caught)) };
  }
}

/** Source: GetEnvVarRefString. */
function referenceText(source: Fields): string {
  for (const [part, noun] of [
    ["configMapKeyRef", "configmap"],
    ["secretKeyRef", "secret"],
  ] as const)
    if (source[part] !== undefined)
      return `${noun} ${textAt(source, part, "name")}, key ${textAt(source, part, "key")}`;
  if (source["fieldRef"] !== undefined) return `field path ${textAt(source, "fieldRef", "fieldPath")}`;
  const resource = fieldsAt(source, "resourceFieldRef");
  if (source["resourceFieldRef"] === undefined) return "invalid valueFrom";
  const container = textAt(resource, "containerName");
  return `resource field ${container === "" ? "" : `${container}/`}${textAt(resource, "resource")}`;
}

/** Source: GetEnvVarRefValue. */
function* resolveValue(session: Session, context: ContainerContext, source: Fields): CommandSteps<string> {
  if (source["secretKeyRef"] !== undefined)
    return decodeBase64Text(yield* fetchKey(session, fieldsAt(source, "secretKeyRef"), ["secrets", "secret"]));
  if (source["configMapKeyRef"] !== undefined)
    return yield* fetchKey(session, fieldsAt(source, "configMapKeyRef"), ["configmaps", "config map"]);
  if (source["fieldRef"] !== undefined) return fieldText(context.object, textAt(source, "fieldRef", "fieldPath"));
  if (source["resourceFieldRef"] !== undefined)
    return amountText(context.container, fieldsAt(source, "resourceFieldRef"));
  throw commandError("invalid valueFrom");
}

function* fetchKey(
  session: Session,
  reference: Fields,
  [plural, noun]: readonly [string, string],
): CommandSteps<string> {
  const name = textAt(reference, "name");
  const key = textAt(reference, "key");
  const path = `/api/v1/namespaces/${session.config.namespace}/${plural}/${name}`;
  const { code, body } = yield* exchange(session, { method: "GET", path });
  if (code >= 400) throw failureError(failureOfResponse(code, body));
  const value = at(body, "data", key);
  if (value === undefined) throw commandError(`key ${key} not found in ${noun} ${name}`);
  return text(value);
}

function fieldText(object: Fields, path: string): string {
  const [, part, key] = /^metadata\.(annotations|labels)\['(.*)'\]$/.exec(path) ?? [];
  if (part !== undefined && key !== undefined) return textAt(object, "metadata", part, key);
  if (["metadata.name", "metadata.namespace", "metadata.uid"].includes(path)) return textAt(object, ...path.split("."));
  if (path !== "metadata.annotations" && path !== "metadata.labels")
    throw commandError(`unsupported fieldPath: ${path}`);
  const values = fieldsAt(object, ...path.split("."));
  return sortedKeys(values)
    .map((each) => `${each}=${JSON.stringify(values[each])}`)
    .join("\n");
}

function amountText(container: Fields, reference: Fields): string {
  const [part, name = ""] = textAt(reference, "resource").split(".");
  const divisor = textAt(reference, "divisor");
  const inUnits = name === "cpu" ? milliValue : wholeValue;
  const amount = textAt(container, "resources", part, name) || "0";
  return String(Math.ceil(inUnits(amount) / inUnits(divisor === "" || divisor === "0" ? "1" : divisor)));
}
