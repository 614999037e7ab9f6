// After apimachinery pkg/api/meta/restmapper, client-go restmapper/discovery.go, category_expansion.go, shortcut.go and cli-runtime resource/builder.go mappingFor.
import type { ResourceMapping } from "./resource-mapping.ts";
import { discover, findInDiscovery } from "./discovery.ts";
import { exitError, failureOf, messageOf, commandError } from "../../library/failure.ts";
import { warn, type Session, type CommandSteps } from "../session.ts";

/** Resolves `po`, `pods`, `Pod`, `deployments.apps`, `deployments.v1.apps`. */
export function* mappingFor(session: Session, word: string): CommandSteps<ResourceMapping> {
  const mapping = yield* findInDiscovery(session, function* named(mappings) {
    return (yield* search(session, mappings, word)) ?? byKind(mappings, word);
  });
  if (mapping === undefined)
    throw commandError(`the server doesn't have a resource type ${JSON.stringify(word.split(".")[0])}`);
  return mapping;
}

/** Like `mappingFor`, for commands that call the RESTMapper directly. They print its error without `error:`. */
export function* mapperFor(session: Session, word: string): CommandSteps<ResourceMapping> {
  try {
    return yield* mappingFor(session, word);
  } catch (caught) {
    const message = messageOf(failureOf(caught));
    throw message.startsWith("the server doesn't have") ? exitError(message) : caught;
  }
}

function byKind(mappings: readonly ResourceMapping[], word: string): ResourceMapping | undefined {
  const [kind, ...rest] = word.split(".");
  const group = rest.join(".");
  return mappings.find(
    (candidate) =>
      candidate.kind === kind &&
      (rest.length === 0 || candidate.group === group || `${candidate.version}.${candidate.group}` === group),
  );
}

interface ResourceQuery {
  readonly name: string;
  readonly group: string | undefined;
  readonly version: string | undefined;
}

function parseResourceArgument(word: string): readonly ResourceQuery[] {
  const parts = word.split(".");
  const [name = "", second = ""] = parts;
  const plain: ResourceQuery = {
    name,
    group: parts.length > 1 ? parts.slice(1).join(".") : undefined,
    version: undefined,
  };
  if (parts.length < 3) return [plain];
  return [{ name, version: second, group: parts.slice(2).join(".") }, plain];
}

function* search(
  session: Session,
  mappings: readonly ResourceMapping[],
  word: string,
): CommandSteps<ResourceMapping | undefined> {
  for (const query of parseResourceArgument(word)) {
    const expanded = yield* expandShortName(session, mappings, query);
    const found = findByName(mappings, expanded);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Resource names are case-insensitive. Short names and groups are not. */
function findByName(mappings: readonly ResourceMapping[], query: ResourceQuery): ResourceMapping | undefined {
  const name = query.name.toLowerCase();
  const named = mappings.filter((candidate) => candidate.plural === name || candidate.singular === name);
  const { group, version } = query;
  if (group === undefined || group === "")
    return preferredOf(
      named.filter(
        (candidate) =>
          group === undefined || version === undefined || (candidate.group === "" && candidate.version === version),
      ),
    );
  const exact = named.filter(
    (candidate) => candidate.group === group && (version === undefined || candidate.version === version),
  );
  return (
    preferredOf(exact) ??
    preferredOf(named.filter((candidate) => version === undefined && candidate.group.startsWith(group)))
  );
}

function preferredOf(candidates: readonly ResourceMapping[]): ResourceMapping | undefined {
  const first = candidates[0];
  if (first === undefined) return undefined;
  return candidates.find((candidate) => candidate.group === first.group && candidate.preferred) ?? first;
}

function* expandShortName(
  session: Session,
  mappings: readonly ResourceMapping[],
  query: ResourceQuery,
): CommandSteps<ResourceQuery> {
  if (mappings.some((candidate) => candidate.plural === query.name || candidate.singular === query.name)) return query;
  const matches = mappings.filter(
    (candidate) =>
      candidate.preferred && candidate.shortNames.includes(query.name) && matchesGroup(candidate, query.group),
  );
  const [first, ...others] = matches;
  if (first === undefined) return query;
  for (const other of others) {
    if (other.group === first.group && other.plural === first.plural) continue;
    const text = `short name ${JSON.stringify(query.name)} could also match lower priority resource ${qualifiedName(other)}`;
    if (!session.memory.warnings.has(text)) yield* warn(text);
    session.memory.warnings.add(text);
  }
  // Expanding a short name drops the version.
  return { name: first.plural, group: first.group === "" ? query.group : first.group, version: undefined };
}

function matchesGroup(mapping: ResourceMapping, group: string | undefined): boolean {
  return group === undefined || group === "" || mapping.group.startsWith(group);
}

/** The mapping of an object read from a file; undefined where the server has no such kind. */
export function* mappingOfKind(
  session: Session,
  apiVersion: string,
  kind: string,
): CommandSteps<ResourceMapping | undefined> {
  return yield* findInDiscovery(session, function* ofKind(mappings) {
    // An empty apiVersion means the core group. The mapper also accepts lowercase kinds, so the server is what rejects
    // `kind: pod`.
    const mapping = mappings.find(
      (candidate) =>
        (candidate.kind === kind || candidate.kind.toLowerCase() === kind) &&
        (apiVersion === "" ? candidate.group === "" : apiVersionOf(candidate) === apiVersion),
    );
    return mapping === undefined || mapping.kind === kind ? mapping : { ...mapping, kind };
  });
}

export function apiVersionOf(mapping: { readonly group: string; readonly version: string }): string {
  return mapping.group === "" ? mapping.version : `${mapping.group}/${mapping.version}`;
}

/** `deployments.apps`, `pods`. */
export function qualifiedName(mapping: ResourceMapping): string {
  return mapping.group === "" ? mapping.plural : `${mapping.plural}.${mapping.group}`;
}

/** Replaces a category such as `all` by its resources, in each part of `a,b`. */
export function* expandCategories(session: Session, word: string): CommandSteps<string> {
  const mappings = yield* discover(session);
  return word
    .split(",")
    .map((part) => {
      const members = mappings.filter((candidate) => candidate.preferred && candidate.categories.includes(part));
      return members.length === 0 ? part : members.map(qualifiedName).join(",");
    })
    .join(",");
}

/** `/api/v1/namespaces/default/pods`. */
export function collectionPath(mapping: ResourceMapping, namespace: string): string {
  const root = mapping.group === "" ? `/api/${mapping.version}` : `/apis/${mapping.group}/${mapping.version}`;
  const inside = mapping.namespaced && namespace !== "" ? `/namespaces/${namespace}` : "";
  return `${root}${inside}/${mapping.plural}`;
}

export function objectPath(mapping: ResourceMapping, namespace: string, name: string): string {
  return `${collectionPath(mapping, namespace)}/${encodeURIComponent(name)}`;
}
