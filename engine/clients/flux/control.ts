// `flux reconcile`, `suspend`, `resume` and `delete`.
import { conditionOf, type FluxObject, type Kustomization, REQUESTED_AT } from "../../addons/flux/kinds.ts";
import { rfc3339Nano } from "../../foundations/formats/time.ts";
import { deleteRequest, patchRequest } from "../../api-client/requests.ts";
import { type CommandSteps, now } from "../kubectl/session.ts";
import { commandError, exitError, failureOf, messageOf } from "../library/failure.ts";
import {
  type Flux,
  type FluxKind,
  isOn,
  notSimulatedError,
  poll,
  readAll,
  readNamed,
  request,
  say,
  sourceKind,
  successText,
  targetIn,
  waitUntilReady,
} from "./context.ts";

function patch(
  flux: Flux,
  kind: FluxKind,
  { name, body }: { readonly name: string; readonly body: object },
): CommandSteps<FluxObject> {
  return request(flux, kind, patchRequest(targetIn(flux, kind, name), { dialect: "merge", body }));
}

export function* reconcile(flux: Flux, kind: FluxKind): CommandSteps<void> {
  const [name] = flux.line.operands;
  if (name === undefined) throw commandError(`${kind.kind} name is required`);
  const object = yield* readNamed<Kustomization>(flux, kind, name);
  if (object.spec.suspend === true) throw commandError("resource is suspended");
  if (isOn(flux, "with-source")) {
    const { namespace = flux.namespace, name: source } = object.spec.sourceRef;
    const other = { ...flux, namespace };
    if ((yield* readNamed(other, sourceKind(), source)).spec.suspend === true)
      throw commandError("resource is suspended");
    yield* requestRun(other, sourceKind(), source);
  }
  yield* requestRun(flux, kind, name);
}

function* requestRun(flux: Flux, kind: FluxKind, name: string): CommandSteps<void> {
  yield* say(`► annotating ${kind.kind} ${name} in ${flux.namespace} namespace`);
  const body = { metadata: { annotations: { [REQUESTED_AT]: rfc3339Nano(yield* now()) } } };
  const before = (yield* patch(flux, kind, { name, body })).status?.lastHandledReconcileAt;
  yield* say(`✔ ${kind.kind} annotated\n◎ waiting for ${kind.kind} reconciliation`);
  const handled = yield* poll(flux, function* check() {
    const object = yield* readNamed(flux, kind, name);
    const isHandled = object.status?.lastHandledReconcileAt !== before;
    const isCurrent =
      object.status?.observedGeneration === object.metadata.generation &&
      conditionOf(object.status, "Reconciling") === undefined;
    return isHandled && isCurrent ? object : undefined;
  });
  const ready = conditionOf(handled.status, "Ready");
  if (ready?.status !== "True") throw commandError(`${kind.kind} reconciliation failed: '${ready?.message ?? ""}'`);
  yield* say(successText(handled));
}

/** The names of the objects to change. Those that are missing are reported. */
function* select(flux: Flux, kind: FluxKind, describe: (name: string) => string): CommandSteps<readonly string[]> {
  const { line, namespace } = flux;
  if (line.operands.length === 0 && !isOn(flux, "all")) throw commandError(`${kind.noun} name is required`);
  const existing = (yield* readAll(flux, kind)).map(({ metadata }) => metadata.name);
  const wanted = line.operands.length === 0 ? existing : [...new Set(line.operands)];
  if (wanted.length === 0) yield* say(`✗ no ${kind.kind} objects found in ${namespace} namespace`);
  for (const name of wanted)
    if (!existing.includes(name)) yield* say(`✗ ${kind.kind} ${describe(name)} not found in ${namespace} namespace`);
  return wanted.filter((name) => existing.includes(name));
}

export function* suspend(flux: Flux, kind: FluxKind): CommandSteps<void> {
  for (const name of yield* select(flux, kind, String)) {
    yield* say(`► suspending ${kind.noun} ${name} in ${flux.namespace} namespace`);
    yield* patch(flux, kind, { name, body: { spec: { suspend: true } } });
    yield* say(`✔ ${kind.noun} suspended`);
  }
}

export function* resume(flux: Flux, kind: FluxKind): CommandSteps<void> {
  const names = yield* select(flux, kind, (name) => `object '${name}'`);
  for (const name of names) {
    yield* say(`► resuming ${kind.noun} ${name} in ${flux.namespace} namespace`);
    yield* patch(flux, kind, { name, body: { spec: { suspend: null } } });
    yield* say(`✔ ${kind.noun} resumed`);
  }
  if (names.length !== 1 && !isOn(flux, "wait")) return;
  let hasFailed = false;
  for (const name of names) {
    yield* say(`◎ waiting for ${kind.kind} reconciliation`);
    try {
      const ready = yield* waitUntilReady(flux, kind, name);
      yield* say(`✔ ${kind.kind} ${name} reconciliation completed\n${successText(ready)}`);
    } catch (caught) {
      yield* say(`✗ ${messageOf(failureOf(caught))}`);
      hasFailed = true;
    }
  }
  if (hasFailed) throw exitError("");
}

export function* deleteObject(flux: Flux, kind: FluxKind): CommandSteps<void> {
  const [name] = flux.line.operands;
  if (name === undefined) throw commandError(`${kind.noun} name is required`);
  yield* readNamed(flux, kind, name);
  if (!isOn(flux, "s")) throw notSimulatedError("asking for confirmation", "add --silent");
  yield* say(`► deleting ${kind.noun} ${name} in ${flux.namespace} namespace`);
  yield* request(flux, kind, deleteRequest(targetIn(flux, kind, name)));
  yield* say(`✔ ${kind.noun} deleted`);
}
