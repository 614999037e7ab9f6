// One API object as YAML at two moments.
import type { StoredObject } from "../../api/object.ts";
import { printYaml } from "../../api/yaml/print.ts";
import type { ServerState } from "../../control-plane/apiserver/state.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { API_SERVER } from "../addresses.ts";
import { isSystemNamespace } from "./cluster-view.ts";
import { trace } from "../queries/trace.ts";
import type { World } from "../world.ts";

export interface ObjectView {
  /** `Deployment/web`, or `Pod/shop/web` outside the namespace `default`. */
  readonly choices: readonly string[];
  readonly chosen: string | undefined;
  /** Empty where the object does not exist at that moment. */
  readonly before: string;
  readonly after: string;
}

const CHOICES_MAX = 200;
const FIRST_KINDS: readonly string[] = [
  "Deployment",
  "StatefulSet",
  "DaemonSet",
  "Job",
  "Pod",
  "ReplicaSet",
  "Service",
];

interface ObjectViewOptions {
  /** An entry of `choices`, or a prefix of one. */
  readonly object?: string | undefined;
  /** A path such as `spec.template`, to leave out the rest. */
  readonly field?: string | undefined;
}

export function objectView(earlier: World, now: World, { object, field }: ObjectViewOptions): ObjectView {
  const before = objectsOf(earlier);
  const after = objectsOf(now);
  const written = new Set(
    trace(now, earlier.simulation.trace?.line.id).flatMap((line) =>
      line.object === undefined ? [] : [line.object.name],
    ),
  );
  // `>>> 0` turns -1 into the largest rank, so that other kinds sort last.
  const rank = (id: string): number => FIRST_KINDS.indexOf(id.split("/")[0]) >>> 0;
  const all = [...new Map([...before, ...after])];
  const isListed = ({ kind, metadata: { namespace, name } }: StoredObject): boolean =>
    namespace === undefined ? kind === "Node" || written.has(name) : !isSystemNamespace(namespace);
  const listed = all
    .filter(([, candidate]) => isListed(candidate))
    .map(([id]) => id)
    .toSorted((one, other) => rank(one) - rank(other))
    .slice(0, CHOICES_MAX);
  const ids = all.map(([id]) => id);
  const chosen =
    object === undefined ? listed[0] : (ids.find((id) => id === object) ?? ids.find((id) => id.startsWith(object)));
  const choices = chosen === undefined || listed.includes(chosen) ? listed : [chosen, ...listed];
  return {
    choices,
    chosen,
    before: textOf(before.get(chosen ?? ""), field),
    after: textOf(after.get(chosen ?? ""), field),
  };
}

function objectsOf(world: World): ReadonlyMap<string, StoredObject> {
  const state = get(world.simulation.residents, API_SERVER)?.state as ServerState | undefined;
  const objects = values(state?.collections ?? null).flatMap((collection) => values(collection.objects));
  return new Map(
    objects.flatMap((object) => {
      const { namespace = "default", name } = object.metadata;
      const id = `${object.kind}/${namespace === "default" ? "" : `${namespace}/`}${name}`;
      return object.kind === "Event" ? [] : [[id, object] as const];
    }),
  );
}

/** As `kubectl get -o yaml` prints it, which leaves out `managedFields`. */
function textOf(object: StoredObject | undefined, field: string | undefined): string {
  if (object === undefined) return "";
  const { managedFields: _, ...metadata } = object.metadata;
  const part = pickPath({ ...object, metadata }, field?.split(".") ?? []);
  return part === undefined ? "" : printYaml(part);
}

function pickPath(value: unknown, [key, ...rest]: readonly string[]): unknown {
  if (key === undefined || value === undefined) return value;
  const hasKey = typeof value === "object" && value !== null && Object.hasOwn(value, key);
  const inner = hasKey ? pickPath(Reflect.get(value, key), rest) : undefined;
  return inner === undefined ? undefined : { [key]: inner };
}
