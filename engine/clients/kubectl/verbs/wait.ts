// After kubectl pkg/cmd/wait/wait.go, condition.go, json.go, create.go.
import { goQuote } from "../../../api/go/quote.ts";
import { failureOfResponse, commandError, failureError } from "../../library/failure.ts";
import { boolFlag, durationFlag, listFlag } from "../flags/flag-set.ts";
import { at, number, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { printerOf } from "../printers/printer.ts";
import { findResults, jsonPathOf, relaxedExpression } from "../printers/json-path.ts";
import { goValue } from "../printers/go-value.ts";
import { widenedSelectionOf } from "../flags/select-flags.ts";
import type { Selection } from "../resources/selection.ts";
import { exchange, now, print, sleep, type Session, type CommandSteps } from "../session.ts";
import { infosOf, visit } from "../resources/visit.ts";
import { pathOf, type Info } from "../resources/info.ts";
import { LOCAL_NEEDS_FILES } from "./set/update.ts";
import { TIMED_OUT, waitForDeletion, waitForCondition } from "../workloads/waiting.ts";

type Condition =
  | { readonly kind: "delete" }
  | { readonly kind: "create" }
  | { readonly kind: "holds"; readonly holds: (object: Fields) => boolean };

/** A negative timeout means one week. Source: wait.go. */
const WEEK_MILLIS = 168 * 3_600_000;
const POLL_MILLIS = 500;

export function* runWait(session: Session): CommandSteps<number> {
  const { flags } = session;
  const conditions = listFlag(flags, "for").map(parseCondition);
  if (conditions.length === 0) throw commandError("unrecognized condition: []");
  const timeoutFlag = durationFlag(flags, "timeout");
  const timeout = timeoutFlag < 0 ? WEEK_MILLIS : timeoutFlag;
  const end = (yield* now()) + timeout;
  const printer = yield* printerOf(session, { operation: "condition met" });
  const has = (kind: Condition["kind"]): boolean => conditions.some((each) => each.kind === kind);
  if (boolFlag(flags, "local"))
    throw commandError(session.args.length > 0 ? LOCAL_NEEDS_FILES : "not simulated: --local");
  const selection = {
    ...widenedSelectionOf(session),
    continueOnError: true,
    latest: true,
    unfetched: has("delete"),
  };
  if (has("create")) yield* untilCreated(session, selection, end);
  let count = 0;
  yield* visit(session, selection, function* waitForOne(found) {
    count++;
    const info = Object.keys(found.object).length > 0 ? found : { ...found, object: bareObject(found) };
    for (const condition of conditions) {
      const object = yield* waitFor(session, info, { condition, end, once: timeout === 0 });
      if (object !== undefined) yield* print(printer.print(object));
    }
  });
  if (count === 0 && !has("delete")) throw commandError("no matching resources found");
  return 0;
}

function bareObject(info: Info): Fields {
  const { group, version, kind } = info.mapping;
  return {
    apiVersion: group === "" ? version : `${group}/${version}`,
    kind,
    metadata: { name: info.name, namespace: info.namespace },
  };
}

interface WaitOptions {
  readonly condition: Condition;
  readonly end: number;
  /** With `--timeout=0`, the condition is checked only once. */
  readonly once: boolean;
}

/**
 * Returns the object once the condition holds, or undefined when waiting for the deletion of an object that does not
 * exist.
 */
function* waitFor(
  session: Session,
  info: Info,
  { condition, end, once }: WaitOptions,
): CommandSteps<Fields | undefined> {
  if (condition.kind === "create") return info.object;
  if (condition.kind === "holds" && !once) return yield* waitForCondition(session, { info, end }, condition.holds);
  const found = yield* exchange(session, { method: "GET", path: pathOf(info) });
  if (found.code === 404 && condition.kind === "delete") return undefined;
  if (found.code >= 400) throw failureError(failureOfResponse(found.code, found.body));
  if (condition.kind === "holds" && condition.holds(found.body as Fields)) return found.body as Fields;
  if (once) throw commandError(`condition not met for ${info.mapping.plural}/${info.name}`);
  yield* waitForDeletion(session, { info, uid: textAt(found.body, "metadata", "uid") }, end);
  return info.object;
}

function* untilCreated(session: Session, selection: Selection, end: number): CommandSteps<void> {
  for (;;) {
    const infos = yield* infosOf(session, { ...selection, unfetched: true });
    let missing = infos.length === 0;
    for (const info of infos) {
      const found = yield* exchange(session, { method: "GET", path: pathOf(info) });
      if (found.code === 404) missing = true;
      else if (found.code >= 400) throw failureError(failureOfResponse(found.code, found.body));
    }
    if (!missing) return;
    const remaining = end - (yield* now());
    if (remaining <= 0) throw commandError(TIMED_OUT);
    yield* sleep(Math.min(POLL_MILLIS, remaining));
  }
}

function parseCondition(spec: string): Condition {
  const lower = spec.toLowerCase();
  if (lower === "delete" || lower === "create") return { kind: lower };
  if (spec.startsWith("condition=")) return { kind: "holds", holds: statusCondition(spec.slice("condition=".length)) };
  if (spec.startsWith("jsonpath=")) return { kind: "holds", holds: pathCondition(spec.slice("jsonpath=".length)) };
  throw commandError(`unrecognized condition: ${goQuote(spec)}`);
}

function statusCondition(spec: string): (object: Fields) => boolean {
  const [name, value = "true"] = spec.split("=");
  return (object) => {
    const condition = rowsAt(object, "status", "conditions").find(
      (each) => text(each["type"]).toLowerCase() === name.toLowerCase(),
    );
    if (condition === undefined || textAt(condition, "status").toLowerCase() !== value.toLowerCase()) return false;
    const generation = at(object, "metadata", "generation");
    const observed = condition["observedGeneration"] ?? at(object, "status", "observedGeneration");
    return generation === undefined || observed === undefined || number(observed) >= number(generation);
  };
}

/** `{.status.phase}=Running`, or `{.status.phase}` for any value. */
function pathCondition(spec: string): (object: Fields) => boolean {
  const match = /^(.*?\})(?:=(.*))?$/s.exec(spec) ?? /^([^=]*)(?:=(.*))?$/s.exec(spec);
  const [, path = "", value] = match ?? [];
  if (spec.endsWith("="))
    throw commandError(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    );
  if (value?.includes("=") === true)
    throw commandError(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  if (path === "") throw commandError("jsonpath expression cannot be empty");
  const expression = jsonPathOf(relaxedExpression(path.trim()), true);
  const expected = value?.trim().replace(/^(['"])(.*)\1$/, "$2");
  return (object) => {
    const found = findResults(expression, object).flat();
    if (found.length === 0) return false;
    if (expected === undefined) return true;
    if (found.length > 1) throw commandError("given jsonpath expression matches more than one value");
    if (typeof found[0] === "object" && found[0] !== null)
      throw commandError("jsonpath leads to a nested object or list which is not supported");
    return goValue(found[0]) === expected;
  };
}
