// How objects name each other. These functions accept objects that have not been validated.
import { fieldAt, type Fields, idIn, isFields, listAt, type Manifest, namespaceOf } from "./manifest.ts";
import { containersOf, podSpecOf } from "./surroundings.ts";

export interface DataReference {
  /** The id of a ConfigMap or a Secret. */
  readonly id: string;
  readonly key?: string | undefined;
  /** The fields of that object in which the kubelet finds the key. */
  readonly fields: readonly string[];
}

/** The ConfigMaps and Secrets without which the Pods cannot start. */
export function dataReferencesOf(owner: Manifest): readonly DataReference[] {
  const required = (kind: string, source: unknown, fields: readonly string[]): readonly DataReference[] => {
    const name = fieldAt(source, "name") ?? fieldAt(source, "secretName");
    if (typeof name !== "string" || name === "" || fieldAt(source, "optional") === true) return [];
    const keys = [source, ...listAt(source, "items")].map((holder) => fieldAt(holder, "key"));
    const id = idIn(namespaceOf(owner.object), kind, name);
    return keys.map((key) => ({ id, key: typeof key === "string" ? key : undefined, fields }));
  };
  const containers = containersOf(owner);
  // Source: the kubelet sets up only the volumes that a container mounts, and reads no variable from `binaryData`.
  const mounted = containers.flatMap((container) => listAt(container, "volumeMounts")).map(({ name }) => name);
  const volumes = listAt(podSpecOf(owner), "volumes").flatMap((volume) => {
    const references = [volume, ...listAt(volume, "projected", "sources")].flatMap(({ secret, configMap }) => [
      ...required("Secret", secret, SECRET_FIELDS),
      ...required("ConfigMap", configMap, ["data", "binaryData"]),
    ]);
    return references.filter(({ key }) => key === undefined || mounted.includes(volume["name"]));
  });
  const variables = containers.flatMap((container) => [
    ...listAt(container, "env").flatMap(({ valueFrom }) => [
      ...required("Secret", fieldAt(valueFrom, "secretKeyRef"), SECRET_FIELDS),
      ...required("ConfigMap", fieldAt(valueFrom, "configMapKeyRef"), ["data"]),
    ]),
    ...listAt(container, "envFrom").flatMap(({ secretRef, configMapRef }) => [
      ...required("Secret", secretRef, []),
      ...required("ConfigMap", configMapRef, []),
    ]),
  ]);
  return [...variables, ...volumes];
}

const SECRET_FIELDS = ["data", "stringData"];

export function lacksKey({ object }: Manifest, { key, fields }: DataReference): boolean {
  const has = (data: unknown): boolean => isFields(data) && Object.hasOwn(data, key ?? "");
  return key !== undefined && !fields.some((field) => has(object[field]));
}

/** The labels and annotations with which OpenShift, cert-manager and the common generators and replicators are asked for keys. */
const ASKS_FOR_KEYS = /inject.*(?:ca|bundle)|allow-direct-injection|autogenerate|replicate-from|\/reflects$/;

/** Whether a controller adds keys to this ConfigMap or Secret. */
export function isFilledLater({ object }: Manifest): boolean {
  const marks = ["labels", "annotations"].map((name) => fieldAt(object.metadata, name)).filter(isFields);
  const isMarked = marks.flatMap(Object.keys).some((name) => ASKS_FOR_KEYS.test(name));
  return isMarked || object["type"] === "kubernetes.io/service-account-token";
}

/** The ids of the objects that this one needs. */
export function objectsNamedBy(manifest: Manifest): readonly string[] {
  const claims = listAt(podSpecOf(manifest), "volumes").map((volume) =>
    fieldAt(volume, "persistentVolumeClaim", "claimName"),
  );
  return [
    ...dataReferencesOf(manifest).map(({ id }) => id),
    ...podReferencesOf(manifest),
    ...claims.flatMap((name) => idsOf(namespaceOf(manifest.object), "PersistentVolumeClaim", name)),
    ...storageClassesOf(manifest),
    ...backendsOf(manifest).map(({ id }) => id),
    ...[scaleTargetOf(manifest) ?? []].flat(),
  ];
}

/** The ids of the objects that the Pods need, besides their ConfigMaps, Secrets and volumes. */
export function podReferencesOf(owner: Manifest): readonly string[] {
  const pod = podSpecOf(owner);
  const namespace = namespaceOf(owner.object);
  const account = fieldAt(pod, "serviceAccountName") ?? fieldAt(pod, "serviceAccount");
  return [
    ...listAt(pod, "imagePullSecrets").flatMap(({ name }) => idsOf(namespace, "Secret", name)),
    ...(account === "default" ? [] : idsOf(namespace, "ServiceAccount", account)),
    ...classIdsOf("PriorityClass", fieldAt(pod, "priorityClassName")),
    ...classIdsOf("RuntimeClass", fieldAt(pod, "runtimeClassName")),
  ];
}

/** Of a claim, or of a StatefulSet's templates for claims. */
export function storageClassesOf({ object }: Manifest): readonly string[] {
  return [object, ...listAt(object.spec, "volumeClaimTemplates")].flatMap((claim) =>
    classIdsOf("StorageClass", fieldAt(claim, "spec", "storageClassName")),
  );
}

function idsOf(namespace: string, kind: string, name: unknown): readonly string[] {
  return typeof name === "string" && name !== "" ? [idIn(namespace, kind, name)] : [];
}

/** A class has no namespace, and Kubernetes supplies those whose names begin with `system-`. */
function classIdsOf(kind: string, name: unknown): readonly string[] {
  return String(name).startsWith("system-") ? [] : idsOf("default", kind, name);
}

export interface Backend {
  /** The id of a Service. */
  readonly id: string;
  /** A number or a name. */
  readonly port: unknown;
}

/** The Services to which an Ingress or a route of the Gateway API sends requests. */
export function backendsOf({ object }: Manifest): readonly Backend[] {
  const backend = (name: unknown, port: unknown, namespace: unknown = namespaceOf(object)): readonly Backend[] =>
    typeof name === "string" ? [{ id: idIn(String(namespace), "Service", name), port }] : [];
  const rules = listAt(object.spec, "rules");
  if (object.apiVersion.startsWith("gateway.networking.k8s.io/"))
    return rules
      .flatMap((rule) => listAt(rule, "backendRefs"))
      .filter(({ kind = "Service", group = "" }) => kind === "Service" && group === "")
      .flatMap(({ name, port, namespace }) => backend(name, port, namespace));
  if (object.kind !== "Ingress") return [];
  const paths = rules.flatMap((rule) => listAt(rule, "http", "paths"));
  return [fieldAt(object.spec, "defaultBackend"), ...paths.map((path) => path["backend"])].flatMap((target) => {
    const port = fieldAt(target, "service", "port", "name") ?? fieldAt(target, "service", "port", "number");
    // For the AWS Load Balancer Controller, this port makes the name that of an annotation, and not of a Service.
    return port === "use-annotation" ? [] : backend(fieldAt(target, "service", "name"), port);
  });
}

/** The id of the workload that a HorizontalPodAutoscaler scales. Undefined for any other object. */
export function scaleTargetOf({ object }: Manifest): string | undefined {
  const target = fieldAt(object.spec, "scaleTargetRef");
  if (object.kind !== "HorizontalPodAutoscaler" || !isFields(target)) return undefined;
  const { kind, name }: Fields = target;
  return idIn(namespaceOf(object), String(kind), String(name));
}
