// After kubectl pkg/cmd/taint/taint.go, utils.go.
import { labelKeyProblems, labelValueProblems } from "../../../api/names.ts";
import { sendPatch } from "../changes/change.ts";
import { dryRunOf, type DryRun } from "../flags/dry-run.ts";
import {
  commandError,
  failureError,
  aggregateFailures,
  commandUsageError,
  type Failure,
} from "../../library/failure.ts";
import { boolFlag, textFlag } from "../flags/flag-set.ts";
import { put, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { printerOf } from "../printers/printer.ts";
import { resourcesAndPairs } from "../flags/pairs.ts";
import { selectionOf } from "../flags/select-flags.ts";
import { print, type Session, type CommandSteps } from "../session.ts";
import { visit } from "../resources/visit.ts";
import type { Info } from "../resources/info.ts";

interface Taint {
  readonly key: string;
  readonly value: string;
  readonly effect: string;
}

interface TaintOptions {
  readonly add: readonly Taint[];
  readonly remove: readonly Taint[];
  readonly dryRun: DryRun;
}

const EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

export function* runTaint(session: Session): CommandSteps<number> {
  const { flags, args } = session;
  const dryRun = yield* dryRunOf(session);
  const { resources, pairs } = resourcesAndPairs(args, "taint", isTaint);
  const [type = "", ...names] = resources;
  if (type === "") throw commandError("one or more resources must be specified as <resource> <name>");
  if (pairs.length === 0) throw commandError("at least one taint update is required");
  const { add, remove } = parseTaints(pairs);
  if (!["node", "nodes", "no"].includes(type.toLowerCase()))
    throw commandError(`invalid resource type ${type}, only node types are supported`);
  const all = boolFlag(flags, "all");
  const selector = textFlag(flags, "selector");
  checkNoOverlap(add, remove);
  if (all && selector !== "") throw commandError("setting 'all' parameter with a non empty selector is prohibited");
  if (names.length === 0 && !all && selector === "")
    throw commandError("at least one resource name must be specified since 'all' parameter is not set");
  const resourceArgs = all || selector !== "" ? [type] : [type, ...names];
  const selection = { ...selectionOf(session, resourceArgs), continueOnError: true };
  yield* visit(session, selection, function* taintOne(info) {
    yield* taintNode(session, info, { add, remove, dryRun });
  });
  return 0;
}

/** `key:Effect` is a taint too. Source: taint.go Complete. */
function isTaint(word: string): boolean {
  return /[=:]|-$/.test(word);
}

function parseTaints(pairs: readonly string[]): Pick<TaintOptions, "add" | "remove"> {
  const add: Taint[] = [];
  const remove: Taint[] = [];
  for (const pair of pairs) {
    if (pair.endsWith("-")) remove.push(parseRemoval(pair.slice(0, -1)));
    else add.push(parseAddition(pair, add));
  }
  return { add, remove };
}

function parseAddition(spec: string, before: readonly Taint[]): Taint {
  const taint = parseTaint(spec);
  const { key, value, effect } = taint;
  if (before.some((other) => other.key === key && other.effect === effect))
    throw usageError(`duplicated taints with the same key and effect: {${key} ${value} ${effect} <nil>}`);
  return taint;
}

function checkNoOverlap(add: readonly Taint[], remove: readonly Taint[]): void {
  const both = remove.filter(({ key, effect }) =>
    add.some((taint) => key === taint.key && (effect === "" || effect === taint.effect)),
  );
  const named = both.map(({ key, effect }) => `${key}=${effect}`).join(", ");
  if (both.length > 0)
    throw commandError(`can not both modify and remove the following taint(s) in the same command: ${named}`);
}

function usageError(message: string): Error {
  return commandUsageError("kubectl taint", message);
}

function parseRemoval(spec: string): Taint {
  const [pair, effect] = spec.split(":");
  if (effect !== undefined && !EFFECTS.includes(effect))
    throw usageError(`invalid taint effect: ${effect}, unsupported taint effect`);
  const key = effect === undefined ? pair : pair.split("=")[0];
  const keyProblems = labelKeyProblems(key);
  if (keyProblems.length > 0) throw usageError(`invalid taint spec: ${spec}, ${keyProblems.join("; ")}`);
  return { key, value: "", effect: effect ?? "" };
}

function parseTaint(spec: string): Taint {
  const [pair, effect, ...more] = spec.split(":");
  const [key, value = "", ...rest] = pair.split("=");
  const noEffect = effect === undefined;
  const keyProblems = labelKeyProblems(noEffect ? pair : key);
  if (keyProblems.length > 0) throw usageError(`invalid taint spec: ${spec}, ${keyProblems.join("; ")}`);
  if (noEffect || more.length > 0 || rest.length > 0) throw usageError(`invalid taint spec: ${spec}`);
  const valueProblems = labelValueProblems(value);
  if (valueProblems.length > 0) throw usageError(`invalid taint spec: ${spec}, ${valueProblems.join("; ")}`);
  if (!EFFECTS.includes(effect)) throw usageError(`invalid taint effect: ${effect}, unsupported taint effect`);
  return { key, value, effect };
}

function* taintNode(session: Session, info: Info, options: TaintOptions): CommandSteps<void> {
  const { operation, taints } = changedTaints(session, info, options);
  const changed = put(info.object, ["spec", "taints"], taints.length === 0 ? undefined : taints);
  const result =
    options.dryRun === "client"
      ? changed
      : yield* sendPatch(session, {
          info,
          patch: { spec: { taints: taints.length === 0 ? null : taints } },
          dialect: "merge",
          dryRun: options.dryRun,
        });
  // A client-side dry run prints an unstructured object, whose keys are sorted. Source: taint.go RunTaint.
  const choice = options.dryRun === "client" ? ({ operation, order: "sorted" } as const) : { operation };
  yield* print((yield* printerOf(session, choice)).print(result));
}

interface TaintUpdate {
  readonly operation: string;
  readonly taints: readonly Fields[];
}

function changedTaints(session: Session, info: Info, { add, remove }: TaintOptions): TaintUpdate {
  const before = rowsAt(info.object, "spec", "taints");
  const isSame = (taint: Taint, other: Fields): boolean =>
    taint.key === other["key"] && taint.effect === other["effect"];
  const overwrite = boolFlag(session.flags, "overwrite");
  const existing = add.filter((taint) => before.some((each) => isSame(taint, each)));
  if (existing.length > 0 && !overwrite) {
    throw commandError(
      `node ${info.name} already has ${[...new Set(existing.map((taint) => taint.key))].join(",")} taint(s) with same effect(s) and --overwrite is false`,
    );
  }
  const missing = remove.filter((taint) => !before.some((each) => matches(taint, each)));
  const failure = aggregateFailures(missing.map((taint): Failure => ({ kind: "text", message: missingText(taint) })));
  if (failure !== undefined) throw failureError(failure);
  const unchanged = before.filter(
    (each) => !remove.some((taint) => matches(taint, each)) && !add.some((taint) => isSame(taint, each)),
  );
  const taints = [
    ...add.map(({ key, value, effect }) => ({ effect, key, ...(value === "" ? {} : { value }) })),
    ...unchanged,
  ];
  // Source: taint/utils.go reorganizeTaints.
  return {
    operation:
      overwrite || (add.length > 0 && remove.length > 0) ? "modified" : add.length > 0 ? "tainted" : "untainted",
    taints,
  };
}

function matches(taint: Taint, other: Fields): boolean {
  return taint.key === text(other["key"]) && (taint.effect === "" || taint.effect === textAt(other, "effect"));
}

function missingText(taint: Taint): string {
  return taint.effect === "" ? `taint "${taint.key}" not found` : `taint "${taint.key}:${taint.effect}" not found`;
}
