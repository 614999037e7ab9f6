// After kubectl pkg/cmd/diff/diff.go.
import { PATCH_MEDIA_TYPES } from "../../../api-client/requests.ts";
import { goQuote } from "../../../api/go/quote.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import {
  formatGoList,
  exitReportOf,
  exitError,
  failureOf,
  failureOfResponse,
  commandError,
  failureError,
  commandUsageError,
} from "../../library/failure.ts";
import { boolFlag, isGiven, textFlag } from "../flags/flag-set.ts";
import { fieldsAt, fields, put, sortedKeys, textAt, type Fields } from "../../library/json.ts";
import { readLastApplied, withLastApplied } from "../changes/last-applied.ts";
import { collectionPath } from "../resources/mapping.ts";
import { withoutManagedFields } from "../printers/printer.ts";
import { hasNoFiles, selectionOf } from "../flags/select-flags.ts";
import { printStderr, exchange, now, print, type Session, type CommandSteps } from "../session.ts";
import { strategicPatch, threeWayMergePatch } from "../changes/three-way.ts";
import { unifiedHunks } from "../../../foundations/formats/line-diff/line-edits.ts";
import { visit } from "../resources/visit.ts";
import { pathOf, type Info } from "../resources/info.ts";
import { fromYaml, toYaml } from "../../library/yaml-text.ts";
import { allowedKinds, eachPrunable, type VisitedObjects } from "./prune.ts";

/** Exit codes. Source: diff.go. */
const EXIT_DIFFERENT = 1;
const EXIT_ERROR = 2;

/** Exits with 1 if there are differences and with 2 on an error. */
export function* runDiff(session: Session): CommandSteps<number> {
  try {
    return yield* diffAll(session);
  } catch (caught) {
    throw exitError(exitReportOf(failureOf(caught)).message, EXIT_ERROR);
  }
}

function* diffAll(session: Session): CommandSteps<number> {
  const { args } = session;
  if (args.length > 0) throw commandUsageError("kubectl diff", `Unexpected args: ${formatGoList(args)}`);
  if (hasNoFiles(session)) throw commandError("must specify one of -f and -k");
  if (boolFlag(session.flags, "force-conflicts") && !boolFlag(session.flags, "server-side"))
    throw commandError("--force-conflicts only works with --server-side");
  const prunes = boolFlag(session.flags, "prune");
  if (prunes) yield* allowedKinds(session);
  const visited: VisitedObjects = { uids: new Set(), namespaces: new Set() };
  const files: FilePair[] = [];
  yield* visit(session, { ...selectionOf(session), continueOnError: false }, function* diffOne(info) {
    const { code, body } = yield* exchange(session, { method: "GET", path: pathOf(info) });
    if (code >= 400 && code !== 404) throw failureError(failureOfResponse(code, body));
    const live = code === 404 ? undefined : (body as Fields);
    visited.uids.add(textAt(live, "metadata", "uid"));
    if (info.namespace !== "") visited.namespaces.add(info.namespace);
    const merged = yield* dryRunApply(session, info, live);
    files.push({
      name: fileName(info),
      from: renderObject(session, live, merged),
      to: renderObject(session, merged, live),
    });
  });
  if (prunes)
    yield* eachPrunable(session, visited, function* addPruned(found) {
      files.push({ name: fileName(found), from: toYaml(found.object), to: undefined });
    });
  const [program, ...diffArgs] = (session.invocation.environment["KUBECTL_EXTERNAL_DIFF"] || "diff -u -N").split(" ");
  const options = diffArgs.filter((word) => /^[a-zA-Z0-9=-]+$/.test(word));
  const isBuiltIn = program === "diff" && options.every((word) => /^-(u\d*|N)$/.test(word));
  return isBuiltIn ? yield* printUnifiedDiff(files, options) : yield* runExternalDiff({ program, options }, files);
}

interface FilePair {
  readonly name: string;
  readonly from: string;
  /** Undefined where there is no file: the object would be pruned. */
  readonly to: string | undefined;
}

const LIVE_DIRECTORY = "/tmp/LIVE-1000000001";
const MERGED_DIRECTORY = "/tmp/MERGED-1000000002";

/** Prints what `diff -u` would print for the live and merged directories. */
function* printUnifiedDiff(files: readonly FilePair[], options: readonly string[]): CommandSteps<number> {
  const stamp = rfc3339(yield* now())
    .replace("T", " ")
    .replace("Z", ".000000000 +0000");
  const context = options.map((word) => word.slice(2)).find((word) => word !== "");
  const diffs = files.flatMap(({ name, from, to }) => {
    const hunks = unifiedHunks(from, to ?? "", Number(context ?? CONTEXT_LINES));
    const livePath = `${LIVE_DIRECTORY}/${name}`;
    const mergedPath = `${MERGED_DIRECTORY}/${name}`;
    const head = `diff ${options.join(" ")} ${livePath} ${mergedPath}\n--- ${livePath}\t${stamp}\n+++ ${mergedPath}\t${to === undefined ? MISSING_FILE_TIME : stamp}\n`;
    return hunks === "" ? [] : [`${head}${hunks}`];
  });
  yield* print(diffs.toSorted().join(""));
  return diffs.length === 0 ? 0 : EXIT_DIFFERENT;
}

const CONTEXT_LINES = 3;

/** The timestamp that diff prints for a missing file. */
const MISSING_FILE_TIME = "1970-01-01 00:00:00.000000000 +0000";

/** KUBECTL_EXTERNAL_DIFF names another program. */
function* runExternalDiff(
  { program, options }: { readonly program: string; readonly options: readonly string[] },
  files: readonly FilePair[],
): CommandSteps<number> {
  // The time keeps the directories of concurrent diffs apart.
  const started = yield* now();
  const live = `/tmp/LIVE-${started}`;
  const merged = `/tmp/MERGED-${started}`;
  const result = yield {
    kind: "launch",
    words: [program, live, merged, ...options],
    files: files.flatMap(({ name, from, to }) => [
      [`${live}/${name}`, from] as const,
      ...(to === undefined ? [] : [[`${merged}/${name}`, to] as const]),
    ]),
  };
  const failed = `failed to run ${goQuote(program)}`;
  if (result.kind === "denied") throw commandError(result.message);
  if (result.kind !== "ended") throw commandError(`${failed}: executable file not found in $PATH`);
  yield* print(result.stdout);
  yield* printStderr(result.stderr);
  if (result.exitCode > EXIT_DIFFERENT) throw commandError(`${failed}: exit status ${result.exitCode}`);
  return result.exitCode;
}

function fileName(info: Pick<Info, "mapping" | "namespace" | "name">): string {
  const { group, version, kind } = info.mapping;
  return `${group === "" ? "" : `${group}.`}${version}.${kind}.${info.namespace}.${info.name}`;
}

function renderObject(session: Session, object: Fields | undefined, other: Fields | undefined): string {
  const isMasked = (object ?? other)?.["kind"] === "Secret" && !boolFlag(session.flags, "show-secrets");
  // Upstream's masker renders a missing Secret as `null`.
  if (object === undefined) return isMasked ? "null\n" : "";
  const bare = boolFlag(session.flags, "show-managed-fields") ? object : withoutManagedFields(object);
  return toYaml(isMasked ? maskSecret(bare, other) : bare);
}

/** Secret values are not shown: only whether they differ. Source: diff.go Masker. */
function maskSecret(secret: Fields, other: Fields | undefined): Fields {
  const data = fieldsAt(secret, "data");
  const otherData = fieldsAt(other, "data");
  const values = sortedKeys(data).map(
    (key) => [key, otherData[key] === undefined || otherData[key] === data[key] ? "***" : "*** (different)"] as const,
  );
  return values.length === 0 ? secret : put(secret, ["data"], Object.fromEntries(values));
}

function* dryRunApply(session: Session, info: Info, live: Fields | undefined): CommandSteps<Fields> {
  const { flags } = session;
  const isServerSide = boolFlag(flags, "server-side");
  const fieldManager = isServerSide && !isGiven(flags, "field-manager") ? "kubectl" : textFlag(flags, "field-manager");
  const query = { dryRun: "All", fieldManager };
  if (isServerSide) {
    const body = info.object;
    const force = String(boolFlag(flags, "force-conflicts"));
    return yield* requestObject(session, {
      method: "PATCH",
      path: pathOf(info),
      query: { ...query, force },
      headers: { "content-type": PATCH_MEDIA_TYPES.apply },
      body,
    });
  }
  if (live === undefined)
    return yield* requestObject(session, {
      method: "POST",
      path: collectionPath(info.mapping, info.namespace),
      query,
      body: info.object,
    });
  const sides = {
    original: fields(fromYaml(readLastApplied(live) ?? "")),
    modified: withLastApplied(info.object),
    current: live,
  };
  const strategic = strategicPatch(info.mapping, sides);
  const type = strategic === undefined ? PATCH_MEDIA_TYPES.merge : PATCH_MEDIA_TYPES.strategic;
  const patch = strategic ?? threeWayMergePatch(sides);
  const annotations = { ...fieldsAt(patch, "metadata", "annotations") };
  delete (annotations as Record<string, unknown>)["kubectl.kubernetes.io/last-applied-configuration"];
  const body = fieldsAt(patch, "metadata", "annotations") === undefined ? patch : withoutAnnotation(patch, annotations);
  return yield* requestObject(session, {
    method: "PATCH",
    path: pathOf(info),
    query,
    headers: { "content-type": type },
    body,
  });
}

/**
 * Removes the last-applied annotation from the patch, so that it does not appear in the diff. `annotations` holds the
 * others.
 */
function withoutAnnotation(patch: Fields, annotations: Fields): Fields {
  if (Object.keys(fieldsAt(patch, "metadata", "annotations")).length === 0) return patch;
  const bare = put(patch, ["metadata", "annotations"], Object.keys(annotations).length > 0 ? annotations : undefined);
  return Object.keys(fieldsAt(bare, "metadata")).length > 0 ? bare : put(bare, ["metadata"], undefined);
}

function* requestObject(session: Session, request: Parameters<typeof exchange>[1]): CommandSteps<Fields> {
  const response = yield* exchange(session, request);
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
  return response.body as Fields;
}
