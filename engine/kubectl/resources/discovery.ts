// After client-go discovery/cached/disk/cached_discovery.go and restmapper/discovery.go: the kinds of a server are asked for once, and kept in a file.
import type { ResourceMapping } from "./resource-mapping.ts";
import { remembering } from "../../kernel/remembering.ts";
import { thrown } from "../failure.ts";
import { textFlag } from "../flags/flag-set.ts";
import { list, rowsAt, text, textAt, type Fields } from "../json.ts";
import { complainOfDiscovery, discoveryQuery } from "./silent-server.ts";
import { exchange, now, readFile, type Session, sleep, type Talk, keepFile } from "../talk.ts";
import { hostOf, unreachableIn } from "../unreachable.ts";

const AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json";

/** Source: cli-runtime pkg/genericclioptions/config_flags.go ToDiscoveryClient. */
const KEPT_MILLIS = 6 * 3_600_000;

/** A new connection takes two round trips before its first request. */
const HANDSHAKE_MILLIS = 4;

type Kinds = readonly ResourceMapping[];

/** All collections of the server, in the order of discovery. They may be those of hours ago. */
export function* discover(session: Session): Talk<Kinds> {
  const known = session.memory.mappings ?? (yield* keptKinds(session));
  session.memory.mappings = known;
  return known ?? (yield* discoverAnew(session));
}

/** Looks for a kind; what is not among those that were kept may be a new one. */
export function* inKnownKinds<Found>(session: Session, find: (kinds: Kinds) => Talk<Found>): Talk<Found> {
  const found = yield* find(yield* discover(session));
  return found === undefined && !session.memory.isFresh ? yield* find(yield* discoverAnew(session)) : found;
}

export function* discoverAnew(session: Session): Talk<Kinds> {
  try {
    const kinds: ResourceMapping[] = [];
    for (const path of ["/api", "/apis"]) {
      const response = yield* discoveryAnswer(session, path);
      if (response["kind"] === "APIGroupDiscoveryList")
        kinds.push(...rowsAt(response, "items").flatMap(mappingsOfGroup));
    }
    session.memory.mappings = kinds;
    session.memory.isFresh = true;
    yield* keepFile(session, keptAt(session), JSON.stringify({ at: yield* now(), kinds }));
    return kinds;
  } catch (caught) {
    const unreachable = unreachableIn(caught);
    if (unreachable !== undefined) yield* complainOfDiscovery(session, unreachable);
    throw caught;
  }
}

/** A folder for each server: `127.0.0.1_8001`. */
function keptAt({ config, flags, invocation }: Session): string {
  const folder = textFlag(flags, "cache-dir") || invocation.environment["KUBECACHEDIR"] || "~/.kube/cache";
  return `${folder}/discovery/${hostOf(config.server).replaceAll(/[^\w.]/g, "_")}/kinds`;
}

/** Every command reads this file, which has 20,000 characters without custom resources. */
const readKept = remembering((kept) => JSON.parse(kept) as { readonly at: number; readonly kinds: Kinds }, 40_000);

function* keptKinds(session: Session): Talk<Kinds | undefined> {
  const file = yield* readFile(session, keptAt(session));
  if (file === undefined) return undefined;
  const { at, kinds } = readKept(file.text);
  const age = (yield* now()) - at;
  if (age < 0 || age >= KEPT_MILLIS) return undefined;
  yield* sleep(HANDSHAKE_MILLIS);
  return kinds;
}

function* discoveryAnswer(session: Session, path: string): Talk<Fields> {
  const query = discoveryQuery(session);
  // kubectl keeps the kinds of a server for six hours, whoever asked for them: whom the user impersonates does not matter.
  const isAnew = session.path === "api-resources" || session.path === "api-versions";
  const asUser = isAnew ? session : { ...session, config: { ...session.config, impersonation: undefined } };
  const response = yield* exchange(asUser, { method: "GET", path, query, headers: { accept: AGGREGATED } });
  if (response.code === 401) {
    throw thrown({ kind: "status", status: { reason: "Unauthorized", message: textAt(response.body, "message") } });
  }
  if (response.code === 403) {
    // What the Status says is not read here. Source: client-go rest/request.go newUnstructuredResponseError.
    yield* complainOfDiscovery(session, { message: "unknown" });
    throw thrown({ kind: "status", status: { reason: "Forbidden", message: "unknown" } });
  }
  return response.body as Fields;
}

function mappingsOfGroup(group: Fields): readonly ResourceMapping[] {
  const name = textAt(group, "metadata", "name");
  return rowsAt(group, "versions").flatMap((version, index) =>
    rowsAt(version, "resources").map((resource) => ({
      group: name,
      version: text(version["version"]),
      plural: text(resource["resource"]),
      singular: text(resource["singularResource"]),
      kind: textAt(resource, "responseKind", "kind"),
      namespaced: resource["scope"] === "Namespaced",
      shortNames: list(resource["shortNames"]).map(text),
      categories: list(resource["categories"]).map(text),
      verbs: list(resource["verbs"]).map(text),
      subresources: rowsAt(resource, "subresources").map((sub) => text(sub["subresource"])),
      preferred: index === 0,
    })),
  );
}
