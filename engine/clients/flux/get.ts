// `flux get` and `flux events`.
import { conditionOf, type FluxObject, type Kustomization } from "../../addons/flux/kinds.ts";
import { ageOf } from "../../foundations/formats/time.ts";
import { getRequest } from "../../api-client/requests.ts";
import { type CommandSteps, nextStreamItem, now, open, print, send } from "../kubectl/session.ts";
import { commandError } from "../library/failure.ts";
import { type Fields, number, rowsAt, textAt } from "../library/json.ts";
import {
  type Flux,
  type FluxKind,
  isOn,
  kustomizationKind,
  listOf,
  notSimulatedError,
  readAll,
  readNamed,
  revisionOf,
  say,
  sourceKind,
  table,
  targetIn,
} from "./context.ts";

const shorten = (text: string): string => text.replaceAll(/\b([\da-f]{8})[\da-f]{32,}/g, "$1");
const scopeOf = (flux: Flux): Flux => (isOn(flux, "A") ? { ...flux, namespace: "" } : flux);

function* listed(flux: Flux, kind: FluxKind): CommandSteps<readonly FluxObject[]> {
  const [name] = flux.line.operands;
  const labelSelector = flux.line.value("l");
  const objects = yield* readAll(scopeOf(flux), kind, labelSelector === undefined ? {} : { labelSelector });
  return objects.filter(({ metadata }) => name === undefined || metadata.name === name);
}

function tableOf(flux: Flux, objects: readonly FluxObject[], { prefix = "", isContinued = false } = {}): string {
  const selector = flux.line.value("status-selector");
  const isSelected = ({ status }: FluxObject): boolean =>
    selector === undefined ||
    status?.conditions?.some((one) => `${one.type}=${one.status}`.toLowerCase() === selector.toLowerCase()) === true;
  const rows = objects.filter(isSelected).map((object) => {
    const { metadata, spec, status } = object;
    const { status: ready = "False", message = "waiting to be reconciled" } = conditionOf(status, "Ready") ?? {};
    const suspended = spec.suspend === true ? "True" : "False";
    return [
      metadata.namespace,
      prefix + metadata.name,
      shorten(revisionOf(object)),
      suspended,
      ready,
      shorten(message),
    ];
  });
  const header =
    isContinued || isOn(flux, "no-header") ? [] : [["NAMESPACE", "NAME", "REVISION", "SUSPENDED", "READY", "MESSAGE"]];
  return table(
    [...header, ...rows].map((row) => row.slice(isOn(flux, "A") ? 0 : 1)),
    { hasHeader: header.length > 0 },
  );
}

export function* get(flux: Flux, kind: FluxKind): CommandSteps<void> {
  const [name] = flux.line.operands;
  const objects = yield* listed(flux, kind);
  if (isOn(flux, "w")) return yield* watch(flux, kind);
  const place = `${isOn(flux, "A") ? "any" : `"${flux.namespace}"`} namespace`;
  if (objects.length > 0) return yield* print(tableOf(flux, objects));
  throw commandError(
    name === undefined
      ? `no ${kind.kind} objects found in ${place}`
      : `${kind.kind} object '${name}' not found in ${place}`,
  );
}

/** Each change is a table of its own, so the columns do not line up. */
function* watch(flux: Flux, kind: FluxKind): CommandSteps<void> {
  const [name] = flux.line.operands;
  const fieldSelector = name === undefined ? "" : `metadata.name=${name}`;
  const query = { watch: "true", fieldSelector, labelSelector: flux.line.value("l") ?? "" };
  const { stream, response } = yield* open(flux.session, { ...getRequest(targetIn(scopeOf(flux), kind)), query });
  if (response.code >= 400) throw commandError(textAt(response.body, "message"));
  for (let isContinued = false; ; isContinued = true) {
    const item = yield* nextStreamItem(stream);
    if (item.kind !== "event") return;
    yield* print(tableOf(flux, [{ spec: {}, ...item.event.object } as unknown as FluxObject], { isContinued }));
  }
}

export function* getAll(flux: Flux): CommandSteps<void> {
  for (const kind of [sourceKind(), kustomizationKind()]) {
    const objects = yield* listed(flux, kind);
    if (objects.length > 0) yield* print(`${tableOf(flux, objects, { prefix: `${kind.kind.toLowerCase()}/` })}\n`);
  }
}

/** The objects of `--for`, as `KIND/NAMESPACE/NAME`. A Kustomization comes with its source. */
function* subjectsOf(flux: Flux, word: string): CommandSteps<readonly string[]> {
  const [typed, name = ""] = word.split("/");
  const kind = [sourceKind(), kustomizationKind()].find((one) => one.kind.toLowerCase() === typed.toLowerCase());
  if (kind === undefined || name === "" || isOn(flux, "A"))
    throw notSimulatedError(`--for ${word}`, "write Kustomization/NAME or GitRepository/NAME, without -A");
  const { spec } = yield* readNamed<Kustomization>(flux, kind, name);
  const source =
    "sourceRef" in spec ? [`GitRepository/${spec.sourceRef.namespace ?? flux.namespace}/${spec.sourceRef.name}`] : [];
  return [`${kind.kind}/${flux.namespace}/${name}`, ...source];
}

export function* events(flux: Flux): CommandSteps<void> {
  const word = flux.line.value("for");
  const subjects = word === undefined ? undefined : yield* subjectsOf(flux, word);
  const types = listOf(flux, "types").map((type) => type.toLowerCase());
  if (types.some((type) => type !== "normal" && type !== "warning"))
    throw commandError("valid event types are Normal and Warning");
  const about = (event: Fields, ...names: readonly string[]): string =>
    names.map((name) => textAt(event, "involvedObject", name)).join("/");
  const all: Fields[] = [];
  for (const namespace of new Set(
    subjects?.map((subject) => subject.split("/")[1] ?? "") ?? [scopeOf(flux).namespace],
  )) {
    const { body } = yield* send(
      flux.session,
      getRequest({ resource: { group: "", version: "v1", plural: "events" }, namespace }),
    );
    all.push(...rowsAt(body, "items"));
  }
  const shown = all
    .filter((event) => about(event, "apiVersion").includes(".toolkit.fluxcd.io/"))
    .filter((event) => subjects?.includes(about(event, "kind", "namespace", "name")) !== false)
    .filter((event) => types.length === 0 || types.includes(textAt(event, "type").toLowerCase()))
    .toSorted(
      (one, other) =>
        Number(textAt(one, "lastTimestamp") > textAt(other, "lastTimestamp")) -
        Number(textAt(one, "lastTimestamp") < textAt(other, "lastTimestamp")),
    );
  if (shown.length === 0)
    return yield* say(isOn(flux, "A") ? "✗ No events found." : `✗ No events found in ${flux.namespace} namespace.`);
  const time = yield* now();
  const rows = shown.map((event) => {
    const age = (field: string): string => ageOf(textAt(event, field), time);
    const count = number(event["count"]);
    const seen =
      count > 1 ? `${age("lastTimestamp")} (x${count} over ${age("firstTimestamp")})` : age("firstTimestamp");
    return [
      about(event, "namespace"),
      seen,
      textAt(event, "type"),
      textAt(event, "reason"),
      about(event, "kind", "name"),
      textAt(event, "message"),
    ];
  });
  const header = ["NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"];
  yield* print(
    table(
      [header, ...rows].map((row) => row.slice(isOn(flux, "A") ? 0 : 1)),
      { hasHeader: true },
    ),
  );
}
