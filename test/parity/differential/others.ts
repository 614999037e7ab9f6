/**
 * Generates the requests of `--others`: reads, deletes, server-side applies, patch directives and bodies with duplicate
 * fields.
 */
import type { KubernetesObject } from "../../../engine/api/object.ts";
import { resourceKindOf } from "../../../engine/api/resource-kind.ts";
import type { ApiRequest } from "../../../engine/api/wire.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { collectionOf } from "../api-world.ts";
import { mutateObject, type Vocabulary } from "./changes.ts";
import { objectPath } from "./requests.ts";

type RequestGenerator = (object: KubernetesObject, vocabulary: Vocabulary, random: FuzzRandom) => ApiRequest;

/** Returns a read or a dry-run request for an existing object. */
export function otherRequest(object: KubernetesObject, vocabulary: Vocabulary, random: FuzzRandom): ApiRequest {
  const make = random.pick<RequestGenerator>([
    list,
    list,
    get,
    remove,
    apply,
    apply,
    patchWithDirective,
    createFromText,
    writeSubresource,
    staleUpdate,
  ]);
  return make(object, vocabulary, random);
}

const media: readonly string[] = [
  "application/json",
  "application/json;as=Table;v=v1;g=meta.k8s.io,application/json",
  "application/json;as=Table;v=v1;g=meta.k8s.io",
  "application/json;as=Table;v=v1beta1;g=meta.k8s.io",
  "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io",
  "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io",
  "application/json;as=Table;v=v2;g=meta.k8s.io",
  "application/json;as=Foo;v=v1;g=meta.k8s.io",
  "application/json;as=Table;v=v1;g=x",
  "text/html",
  "text/html,application/json;q=0.9",
  "*/*",
  "application/*",
  "",
];

function headersOf(random: FuzzRandom): { readonly headers?: { readonly accept: string } } {
  return random.oneIn(2) ? {} : { headers: { accept: random.pick(media) } };
}

const readOptions: Readonly<Record<string, readonly string[]>> = {
  labelSelector: [
    "a=b",
    "app=web",
    "app!=web",
    "a in (b,c)",
    "a notin (b)",
    "a",
    "!a",
    "a>1",
    "a b",
    "=b",
    "a=b c",
    "a in b",
    "a==b,app",
    "a=b,",
    ",",
    "a in ()",
    "a in (b",
    "x/y/z=a",
    "a=-b",
    "A",
  ],
  fieldSelector: [
    "metadata.name=x",
    "metadata.name!=x",
    "metadata.namespace=default",
    "metadata.namespace=other",
    "spec.nodeName=",
    "status.phase=Pending",
    "status.phase!=Pending",
    "spec.x=a",
    "type=Opaque",
    "spec.type=ClusterIP",
    "metadata.uid=a",
    "involvedObject.name=p",
    "reason=Seen",
    "metadata.name",
    "a",
    "=",
    "metadata.name=a,metadata.name=b",
    "status.podIP=1",
    "spec.schedulerName=default-scheduler",
    "spec.unschedulable=false",
    "metadata.labels.a=b",
    "status.successful=0",
    "status.replicas=0",
    "spec.signerName=a",
    "spec.driver=gpu.example.com",
    "spec.clusterIP=None",
    "involvedObject.kind=Pod,type=Normal",
    "spec.hostNetwork=false",
    "spec.restartPolicy=Always",
  ],
  limit: ["1", "0", "-1", "a", "500", "9999999999999999999999"],
  continue: ["abc", "eyJ2IjoibWV0YS5rOHMuaW8vdjEiLCJydiI6MSwic3RhcnQiOiJhXHUwMDAwIn0", "eyJ2IjoieCJ9", "e30"],
  resourceVersion: ["0", "1", "abc", "-1", "999999999"],
  resourceVersionMatch: ["Exact", "NotOlderThan", "Foo", ""],
  timeoutSeconds: ["5", "a"],
  includeObject: ["None", "Metadata", "Object", "Foo"],
  sendInitialEvents: ["true", "false"],
  allowWatchBookmarks: ["true", "x"],
  pretty: ["true"],
  foo: ["bar"],
};

function queryOf(
  options: Readonly<Record<string, readonly string[]>>,
  random: FuzzRandom,
  most = 3,
): Readonly<Record<string, string>> {
  const names = Array.from({ length: random.below(most) + 1 }, () => random.pick(Object.keys(options)));
  return Object.fromEntries(names.map((name) => [name, random.pick(options[name] ?? [""])]));
}

function list(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  return { method: "GET", path: collectionOf(object), query: queryOf(readOptions, random), ...headersOf(random) };
}

function get(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  const kind = resourceKindOf(object.apiVersion ?? "", object.kind ?? "");
  const subpath = random.oneIn(3)
    ? `/${random.pick([...(kind?.subresources ?? []).map(({ name }) => name), "status", "scale", "nope"])}`
    : "";
  const query = random.oneIn(3) ? queryOf(readOptions, random, 1) : {};
  // Skips the subresources that need a kubelet.
  const path = `${objectPath(object)}${/log|exec|attach|portforward|proxy/.test(subpath) ? "" : subpath}`;
  return { method: "GET", path, query, ...headersOf(random) };
}

const deleteOptions: Readonly<Record<string, readonly unknown[]>> = {
  gracePeriodSeconds: [0, 1, 30, -1, "a"],
  propagationPolicy: ["Foreground", "Background", "Orphan", "Foo", ""],
  orphanDependents: [true, false, "a"],
  preconditions: [{ uid: "x" }, { resourceVersion: "1" }, {}, null],
  dryRun: [["All"], ["Foo"], []],
  kind: ["DeleteOptions", "Foo"],
  apiVersion: ["v1", "meta.k8s.io/v1", "x/y"],
  foo: ["bar"],
};

function remove(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  const names = Array.from({ length: random.below(4) }, () => random.pick(Object.keys(deleteOptions)));
  const body = Object.fromEntries(names.map((name) => [name, random.pick(deleteOptions[name] ?? [])]));
  const query = {
    dryRun: "All",
    ...(random.oneIn(4) ? { propagationPolicy: random.pick(["Foreground", "Foo"]) } : {}),
  };
  const isCollection = random.oneIn(6);
  const selected = isCollection ? { labelSelector: random.pick(["nobody=has", "a b"]) } : {};
  return {
    method: "DELETE",
    path: isCollection ? collectionOf(object) : objectPath(object),
    query: { ...query, ...selected },
    ...(names.length === 0 ? {} : { body: { ...body, dryRun: body["dryRun"] ?? ["All"] } }),
  };
}

const APPLY = { "content-type": "application/apply-patch+yaml" };

function apply(object: KubernetesObject, vocabulary: Vocabulary, random: FuzzRandom): ApiRequest {
  const query = {
    dryRun: "All",
    ...(random.oneIn(8) ? {} : { fieldManager: random.pick(["other", "other", "creator", "a".repeat(129)]) }),
    ...(random.oneIn(2) ? { force: random.pick(["true", "true", "false", "x"]) } : {}),
    ...(random.oneIn(3) ? { fieldValidation: random.pick(["Strict", "Warn", "Ignore", "Foo"]) } : {}),
  };
  const body: Record<string, unknown> = { ...mutateObject(object, vocabulary, random) };
  if (random.oneIn(8)) delete body[random.pick(["kind", "apiVersion", "metadata"])];
  if (random.oneIn(10))
    body["metadata"] = {
      ...object.metadata,
      ...random.pick([
        { name: "other" },
        { managedFields: [{}] },
        { resourceVersion: "1" },
        { uid: "x" },
        { namespace: "x" },
      ]),
    };
  return {
    method: "PATCH",
    path: objectPath(object),
    query,
    headers: APPLY,
    body: JSON.parse(JSON.stringify(body)) as unknown,
  };
}

/** A patch with a directive such as `$patch` at a random path. */
function patchWithDirective(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  const holders = holdersIn({
    spec: object["spec"],
    metadata: { labels: object.metadata.labels ?? { a: "b" }, finalizers: ["a.b/c"] },
  });
  const path = random.pick(holders);
  const body = JSON.parse(JSON.stringify(buildPatch(path, random))) as unknown;
  const headers = { "content-type": "application/strategic-merge-patch+json" };
  return {
    method: "PATCH",
    path: objectPath(object),
    query: { dryRun: "All", fieldManager: "differential" },
    headers,
    body,
  };
}

/** A field's name, or the keys of an item in a list. */
type FieldStep = string | Readonly<Record<string, unknown>>;

function holdersIn(value: unknown, path: readonly FieldStep[] = []): readonly (readonly FieldStep[])[] {
  if (Array.isArray(value)) {
    return value.flatMap((item: unknown) => {
      if (typeof item !== "object" || item === null) return [];
      const named = item as Readonly<Record<string, unknown>>;
      const key = ["name", "mountPath", "containerPort", "port", "key", "topologyKey", "type", "ip"].find(
        (field) => named[field] !== undefined,
      );
      return key === undefined ? [] : holdersIn(item, [...path, { [key]: named[key] }]);
    });
  }
  if (typeof value !== "object" || value === null) return [];
  return [path, ...Object.entries(value).flatMap(([key, part]) => holdersIn(part, [...path, key]))];
}

function buildPatch([step, ...rest]: readonly FieldStep[], random: FuzzRandom): unknown {
  if (step === undefined) return random.pick(leaves);
  if (typeof step === "string") return { [step]: inList(rest, random) };
  return { ...step, ...(buildPatch(rest, random) as object) };
}

function inList(rest: readonly FieldStep[], random: FuzzRandom): unknown {
  const inner = buildPatch(rest, random);
  return typeof rest[0] === "object" ? [inner, ...(random.oneIn(6) ? [{ $patch: "replace" }] : [])] : inner;
}

const leaves: readonly unknown[] = [
  { $patch: "delete" },
  { $patch: "replace" },
  { $patch: "merge" },
  { $patch: "explode" },
  { $patch: "replace", name: "z", image: "z", app: "z" },
  { $retainKeys: ["name"] },
  { $retainKeys: ["type"], type: "Recreate" },
  { $retainKeys: ["name", "image"], name: "z" },
  { $retainKeys: "name" },
  { "$setElementOrder/containers": [{ name: "z" }, { name: "c" }], containers: [{ name: "z", image: "z" }] },
  { "$setElementOrder/containers": [{ name: "c" }], containers: [{ name: "z", image: "z" }] },
  { "$setElementOrder/ports": [{ containerPort: 1 }] },
  { "$setElementOrder/finalizers": ["a.b/c", "d.e/f"], finalizers: ["d.e/f"] },
  { "$deleteFromPrimitiveList/finalizers": ["a.b/c"] },
  { "$deleteFromPrimitiveList/args": ["sleep 1"] },
  { containers: [{ image: "x" }] },
  { containers: [{ name: "c", $patch: "delete" }] },
  { containers: [{ $patch: "replace" }, { name: "z", image: "z" }] },
  {
    env: [
      { name: "A", $patch: "delete" },
      { name: "B", value: "2" },
    ],
  },
  { tolerations: [{ key: "a", operator: "Exists" }] },
  { ports: [{ port: 80, name: "x" }] },
  { volumes: [{ name: "data", emptyDir: null, hostPath: { path: "/" } }] },
  { foo: "bar" },
  null,
];

/** Manifests as text, with fields that are there twice or unknown. */
function createFromText(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  const text = JSON.stringify({ ...object, metadata: { ...object.metadata, name: "written" } });
  const fields = [...text.matchAll(/"(\w+)":(true|false|\d+|"[^"]*")/g)];
  const [whole = "", name = "", value = ""] = fields.length === 0 ? [] : random.pick(fields);
  const more = random.pick([
    `${whole},${whole}`,
    `"${name}":${value},"${name}":null`,
    `"extra":1,${whole}`,
    `"extra":1,"extra":2,${whole}`,
    `"${name.toUpperCase()}":${value},${whole}`,
    whole,
    `${whole},`,
    `${whole} x`,
    `# c\n${whole}`,
  ]);
  const query = {
    dryRun: "All",
    fieldManager: "differential",
    ...(random.oneIn(4) ? {} : { fieldValidation: random.pick(["Strict", "Warn", "Ignore"]) }),
  };
  const headers = {
    "content-type": random.oneIn(12)
      ? random.pick(["text/plain", "application/xml", "", "application/json; charset=utf-8"])
      : "application/json",
  };
  return { method: "POST", path: collectionOf(object), query, headers, text: text.replace(whole, () => more) };
}

/** A binding, eviction or scale request. For other kinds, a create with an invalid generateName. */
function writeSubresource(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  const { name = "" } = object.metadata;
  const query = { dryRun: "All", fieldManager: "differential" };
  if (object.kind === "Pod") {
    const target = random.pick([
      { kind: "Node", name: "n1" },
      { kind: "Node" },
      { kind: "Foo", name: "n1" },
      { name: "n1" },
      {},
      { kind: "Node", name: "n 1" },
    ]);
    const metadata = random.pick([{ name }, {}, { name: "other" }, { name, annotations: { a: "b" } }]);
    const binding = { apiVersion: "v1", kind: "Binding", metadata, target };
    const eviction = {
      apiVersion: random.pick(["policy/v1", "policy/v1", "policy/v1beta1"]),
      kind: "Eviction",
      metadata,
      ...(random.oneIn(2) ? {} : { deleteOptions: { dryRun: ["All"], gracePeriodSeconds: random.pick([0, 5, -1]) } }),
    };
    return random.oneIn(2)
      ? { method: "POST", path: `${objectPath(object)}/binding`, query, body: binding }
      : { method: "POST", path: `${objectPath(object)}/eviction`, query, body: eviction };
  }
  const kind = resourceKindOf(object.apiVersion ?? "", object.kind ?? "");
  if (kind?.subresources.some((subresource) => subresource.name === "scale") === true) {
    const spec = random.pick([{ replicas: 3 }, { replicas: -1 }, {}, { replicas: "a" }, { replicas: 2, foo: 1 }]);
    const metadata = random.pick([
      { name, namespace: object.metadata.namespace ?? "default" },
      { name },
      {},
      { name: "other" },
      { name, resourceVersion: "1" },
      { name, uid: "x" },
    ]);
    const body = { apiVersion: "autoscaling/v1", kind: random.pick(["Scale", "Scale", "Foo"]), metadata, spec };
    return { method: "PUT", path: `${objectPath(object)}/scale`, query, body };
  }
  const names = { generateName: random.pick(["A-", "-", "a b", "a/"]) };
  return {
    method: "POST",
    path: collectionOf(object),
    query,
    body: { ...object, metadata: { ...object.metadata, name: random.pick(["", "x"]), ...names } },
  };
}

/** An update with an outdated resourceVersion, or with another object's identity. */
function staleUpdate(object: KubernetesObject, _: Vocabulary, random: FuzzRandom): ApiRequest {
  const metadata = {
    ...object.metadata,
    ...random.pick([
      { resourceVersion: "1" },
      { resourceVersion: "a" },
      { resourceVersion: "0" },
      { uid: "x" },
      { name: "other" },
      { name: "" },
      { namespace: "x" },
      { generateName: "a" },
    ]),
  };
  const path = random.oneIn(5) ? `${collectionOf(object)}/absent` : objectPath(object);
  const query = {
    dryRun: random.oneIn(9) ? "Foo" : "All",
    fieldManager: random.oneIn(9) ? "a".repeat(129) : "differential",
  };
  if (random.oneIn(2)) return { method: "PUT", path, query, body: { ...object, metadata } };
  const headers = { "content-type": "application/merge-patch+json" };
  return { method: "PATCH", path, query, headers, body: { metadata } };
}
